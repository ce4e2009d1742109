"""A stand-in for the kernel module of DRBD 8.4, for all nodes of a lab. See ../../README.md."""
