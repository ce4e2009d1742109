/* As in DRBD's own build, a helper program runs on the host. It needs the headers and the start files of libc. */
#include <stdio.h>
#include "drbd-headers/version.h"

int main(void)
{
	return puts("#define STAND_IN_VERSION \"" VERSION "\"") < 0;
}
