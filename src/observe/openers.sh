# shellcheck shell=bash
# Prints the mounts of DRBD devices as lines of mountinfo, and the devices on top of them as FILE:NAME. Needs no root.
grep -aE ' 147:| /dev/drbd' /proc/self/mountinfo
[ $? -le 1 ] || exit 1
grep -saH . /sys/block/drbd*/holders/*/dm/name
exit 0
