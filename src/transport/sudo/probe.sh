# shellcheck shell=sh
# Calls sudo once without a password. The argument is `tools` if the rules of `hatui sudoers` are enough, and else `everything`.
# Exit code 3: the login is root. 127: there is no sudo. 1: sudo or the tool has failed.
[ "$(id -u)" != 0 ] || exit 3
command -v sudo >/dev/null || exit 127
if [ "$1" = everything ]; then set -- true
elif [ -x /usr/sbin/corosync-cfgtool ]; then set -- /usr/sbin/corosync-cfgtool -s
elif [ -x /usr/sbin/cibadmin ]; then set -- /usr/sbin/cibadmin -Q -n
elif [ -e /proc/drbd ]; then set -- /usr/sbin/drbdsetup events2 --now --statistics
else set -- true
fi
# With `-k`, a password that the user has just typed in another terminal does not count.
LC_ALL=C sudo -k -n "$@" >/dev/null || exit 1
