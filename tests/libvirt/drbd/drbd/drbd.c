/* Stands in for DRBD 9 in the tests of its installation. It does nothing. */
#include <linux/module.h>

static int begin(void)
{
	return only_in_later_kernels();
}

static void end(void)
{
}

module_init(begin);
module_exit(end);
MODULE_LICENSE("Dual MIT/GPL");
MODULE_VERSION("9.99.0");
