# The part of a drill that runs on a node, as root: hatui-drill VERB ARGUMENT…
#   report UNIT…             prints what the faults need to know; changes nothing
#   cut SECONDS SELECTOR…    drops that traffic for that time. The kernel ends the cut, whatever happens to hatui
#   lift SELECTOR…           ends such a cut early
set -f
verb=$2
shift 2

report() {
  local unit
  echo "boot $(</proc/sys/kernel/random/boot_id)"
  [ ! -r /etc/machine-id ] || echo "machine $(</etc/machine-id)"
  systemctl -q is-enabled pacemaker && echo starts-at-boot
  [ ! -e /var/lib/hatui-rolling/order ] || echo in-rolling-run
  ip xfrm policy count >/dev/null && echo can-cut
  ss -Hanup | awk '/\(\("corosync",/ { print "corosync", $4 }'
  drbdsetup show | sed 's/^/drbd /'
  for unit; do echo "unit $(systemctl show --value --property MainPID -- "$unit") $unit"; done
}

policy() { # VERB SELECTOR WORD…
  local selector
  read -ra selector <<<"$2"
  ip xfrm policy "$1" "${selector[@]}" "${@:3}"
}

lift() {
  local selector
  for selector; do
    if policy get "$selector" 2>/dev/null | grep -q 'action block'; then policy delete "$selector"; fi
  done
}

# All or nothing: half a cut is another fault than the announced one.
cut() {
  local seconds=$1 selector added=()
  shift
  for selector; do
    if policy get "$selector" >/dev/null 2>&1; then
      echo "an IPsec policy exists already: $selector" >&2
      return 73
    fi
  done
  trap '' HUP PIPE
  for selector; do
    policy add "$selector" action block limit time-hard "$seconds" || { lift "${added[@]}"; return 73; }
    added+=("$selector")
  done
}

[ "$EUID" = 0 ] || { echo "a drill needs root" >&2; exit 77; }
case $verb in
  report) report "$@" 2>/dev/null ;;
  cut) cut "$@" ;;
  lift) lift "$@" ;;
  *) exit 64 ;;
esac
