/* As in DRBD's own build, a helper program runs on the host. It needs the headers and the start files of libc. */
#include <stdio.h>

int main(void)
{
	return puts("#define STAND_IN_VERSION \"9.99.0\"") < 0;
}
