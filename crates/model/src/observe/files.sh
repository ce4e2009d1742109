# Prints the newest files on the logical volumes below a DRBD resource. Each is read from a temporary snapshot, never from the disk in
# use. Needs root, bash, LVM, util-linux, findutils, iconv. Contains only constants; its arguments are the nonce, then GROUP/VOLUME for each volume.
#   @hatui NONCE files bytes=N     the ten newest files of a volume, a line each: SECONDS BYTES PATH
# A failure ends it, with the reason as error output.
set -f
nonce=$1
shift
exec </dev/null
fail() { echo "$1" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail 'snapshots need root'
# Two sessions would remove each other's snapshots.
exec 9</etc/lvm && flock -n 9 || fail 'another session reads the files'
export LVM_SUPPRESS_FD_WARNINGS=1
# Only snapshots with the tag are removed: also the one of a run that a power cut has ended.
remove() {
  trap '' HUP INT TERM PIPE
  lvremove -qq -y --select "lv_tags=hatui-files && lv_name=$snapshot" "$group" >/dev/null 2>&1 ||
    fail "snapshot not removed: lvremove $group/$snapshot"
  trap 'exit 1' HUP INT TERM PIPE
}
# In a subshell: it cleans up even if this shell is killed.
(for volume; do
  group=${volume%/*} snapshot=${volume#*/}-hatui-files
  remove
  trap remove EXIT
  # The size is for what is written meanwhile. If it is too small, only the snapshot fails.
  size='--extents 50%FREE'
  case $(lvs --noheadings -o segtype "$volume") in *thin*) size='--setactivationskip n' ;; esac
  lvcreate -qq --snapshot --addtag hatui-files --name "$snapshot" $size "$volume" >/dev/null || exit
  device=/dev/$group/$snapshot
  # Without `-u`, it finds the metadata of DRBD.
  type=$(blkid -p -u filesystem -o value -s TYPE "$device") || fail "no file system on $volume"
  # The journal is replayed, on the snapshot. XFS refuses a second mount with the same UUID.
  case $type in
    ext[234]) options=errors=continue ;;
    xfs) options=nouuid ;;
    *) fail "$volume has $type: only ext4 and XFS are read" ;;
  esac
  # In a mount namespace: nobody else sees the mount, and it ends with this command.
  files=$(timeout 60 unshare --mount bash -o pipefail -c '
    mount -t "$1" -o "ro,nodev,nosuid,noexec,$2" "$3" /mnt || exit
    # The sort of Rust coreutils refuses names that are not UTF-8. iconv can exit with 1 after it has dropped a byte.
    find /mnt -xdev -type f -printf "%Ts %s %P\0" | { iconv -c -f UTF-8 -t UTF-8 || [ $? = 1 ]; } |
      sort -z -n -r | sed -z -n 1,10p | tr "\n\0" "?\n" || exit
    # A full snapshot cannot be read.
    umount /mnt && head -c 1 "$3" >/dev/null' hatui-files "$type" "$options" "$device")
  case $? in 0) ;; 124) fail "$volume: too many files for 60 s" ;; *) exit 1 ;; esac
  trap - EXIT
  remove
  printf '@hatui %s files bytes=%d\n%s\n' "$nonce" "${#files}" "$files"
done) &
wait $!
