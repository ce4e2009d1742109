# shellcheck shell=bash
# Calls sudo once, with its prompt. Arguments: the token of the call; `tools` if the rules of `hatui sudoers` are enough, and else
# `everything`. Prints the commands that must run without a password, and runs the first one.
if [ "$UID" = 0 ]; then echo root; exit; fi
command -v sudo >/dev/null || { echo no-sudo; exit; }
needed=()
if [ "$2" = tools ]; then
  [ ! -x /usr/sbin/corosync-cfgtool ] || needed+=('/usr/sbin/corosync-cfgtool -s' '/usr/sbin/corosync-quorumtool -s')
  [ ! -x /usr/sbin/cibadmin ] || needed+=('/usr/sbin/cibadmin -Q -n' '/usr/sbin/crm_mon -1 --output-as=xml -r -R --fence-history=3')
  [ ! -e /proc/drbd ] || needed+=('/usr/sbin/drbdsetup events2 --now --statistics')
fi
[ ${#needed[@]} != 0 ] || needed=(true env)
printf 'needs %s\n' "${needed[@]}"
# With `-k`, a password that the user has just typed in another terminal does not count. sudo would count the end of its input as a
# wrong password, so it is killed before it sees that.
# shellcheck disable=SC2086
LC_ALL=C exec sudo -k -S -p "hatui%%$1:%p:" ${needed[0]} >/dev/null < <(exec 2>/dev/null; cat; kill -KILL $$)
