/* Stands in for DRBD 9 in the tests of its installation. It does nothing. */
#include <linux/module.h>
#include "stand_in_version.h"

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
MODULE_VERSION(STAND_IN_VERSION);
