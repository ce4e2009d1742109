# Prints how the copies of a DRBD resource on this node are used, and their generation identifiers. Changes nothing. Needs POSIX sh,
# coreutils, sed. Contains only constants; its arguments are the nonce, `sudo` or `-`, and the name of the resource.
#   @hatui NONCE hello v=1
#   @hatui NONCE events rc=… bytes=N                    output of `drbdsetup events2`, or its error output
#   @hatui NONCE policies bytes=N                       policies after a split brain in force, as `drbdadm dump` prints them
#   @hatui NONCE gi peer=ID volume=N set=…              generation identifiers for a peer (0 in DRBD 8.4)
#   @hatui NONCE mount|holder|program volume=N of=…     mount point, device on top, program with open files
#   @hatui NONCE lvm volume=N is=VG/LV/SIZE/FREE/POOL   the logical volume below, sizes in KiB; POOL: of a thin volume
#   @hatui NONCE writes volume=N sectors=…              sectors written within one second
#   @hatui NONCE bye
LC_ALL=C
export LC_ALL
set -f
refuse() { echo "hatui-copies: $1" >&2; exit 64; }
sudo=$2 name=$3
case $1 in *[!0-9a-f]*|'') refuse nonce ;; esac
case $sudo in -|sudo) ;; *) refuse sudo ;; esac
case $name in ''|-*|all|*/*) refuse name ;; esac
root() {
  tool=$1
  shift
  if [ "$sudo" = sudo ]; then by_sudo "/usr/sbin/$tool" "$@"; else "$tool" "$@"; fi
}
say 'hello v=1'
events=$(root drbdsetup events2 --now --statistics 2>&1 </dev/null)
frame "events rc=$?" "$events"
# The rest of the output contains secrets.
if shown=$(root drbdsetup show "$name" 2>/dev/null </dev/null); then
  frame policies "resource $name {
$(printf '%s\n' "$shown" | sed -n '/^[[:space:]]*after-sb-[0-2]pri[[:space:]]/p')"
fi
# devices: prints volume and minor number of each device.
devices() {
  printf '%s\n' "$events" | while read -r _ kind of number minor _; do
    case $minor in minor:*) [ "$kind $of" != "device name:$name" ] || echo "${number#volume:} ${minor#minor:}" ;; esac
  done
}
# mounts MINOR: prints the mount points of a device, with spaces as \040. 147: the block devices of DRBD.
mounts() {
  while read -r _ _ device _ at _; do [ "$device" != "147:$1" ] || printf '%s\n' "$at"; done </proc/self/mountinfo
}
gi() {
  set=$(root drbdsetup get-gi "$@" 2>/dev/null </dev/null) && [ -n "$set" ] && say "gi peer=$peer volume=$volume set=${set%%[!0-9A-Fa-f:]*}"
}
version=
[ ! -r /proc/drbd ] || read -r version </proc/drbd
case $version in
  'version: 8'*) devices | while read -r volume minor; do peer=0; gi "$minor"; done ;;
  *)
    printf '%s\n' "$events" | while read -r _ kind of peer rest; do
      [ "$kind $of" = "peer-device name:$name" ] || continue
      peer=${peer#peer-node-id:} volume=${rest##*volume:}
      volume=${volume%% *}
      gi "$name" "$peer" "$volume"
    done ;;
esac
devices | while read -r volume minor; do
  disk=$(drbdadm sh-ll-dev "$name/$volume" 2>/dev/null </dev/null)
  case $disk in
    /dev/*)
      lv=$(root lvs --noheadings --nosuffix --units k --separator / -o vg_name,lv_name,lv_size,vg_free,pool_lv "$disk" 2>/dev/null </dev/null)
      # It begins with spaces.
      for lv in $lv; do say "lvm volume=$volume is=$lv"; break; done ;;
  esac
  set +f
  for holder in "/sys/block/drbd$minor/holders"/*; do [ ! -e "$holder" ] || say "holder volume=$volume of=${holder##*/}"; done
  set -f
  mounts "$minor" | while read -r at; do say "mount volume=$volume of=$at"; done
done
written() {
  devices | while read -r volume minor; do
    read -r _ _ _ _ _ _ sectors _ <"/sys/block/drbd$minor/stat" && echo "$volume $sectors"
  done 2>/dev/null
}
before=$(written)
sleep 1
written | while read -r volume sectors; do
  earlier=$(printf '%s\n' "$before" | sed -n "s/^$volume //p")
  [ -z "$earlier" ] || say "writes volume=$volume sectors=$((sectors - earlier))"
done
# Last: it waits for a device that hangs.
devices | while read -r volume minor; do
  mounts "$minor" | while read -r at; do
    for pid in $(fuser -m "$(printf '%b' "$at")" 2>/dev/null </dev/null | head -c 2000); do
      cat "/proc/$pid/comm" 2>/dev/null </dev/null
    done
  done | sort -u | head -n 8 | tr ' ' _ | while read -r program; do say "program volume=$volume of=$program"; done
done
say bye
