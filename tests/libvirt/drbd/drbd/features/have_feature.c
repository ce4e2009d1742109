/* One of the compilations by which DRBD finds the features of a kernel. */
#include <linux/types.h>

sector_t feature;
