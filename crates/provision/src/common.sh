# The common part of the programs on a machine, facts.sh and step.sh. They need bash 4.2, Linux, coreutils, util-linux 2.37.
# The folder of the running step, and the checksums of the files that hatui wrote, in the format of sha256sum.
folder=/run/hatui record=/etc/hatui/files
[ "$UID" = 0 ] || folder=${XDG_RUNTIME_DIR:-$HOME/.cache}/hatui-step record=$HOME/.config/hatui/files
# The secret for DRBD, and what stands for it in the text of a resource file outside its node.
secret_file=/etc/hatui/drbd-secret secret_mark='(in /etc/hatui/drbd-secret)'

# block DEVICE NUMBER: the first 96 bytes of a block of 4 KiB, in hexadecimal, from the disk itself. Fails if it cannot be read.
block() {
  local bytes direct
  for direct in iflag=direct ''; do
    # Not each dd can read past the cache.
    [ -n "$direct" ] || timeout -k 1 10 blockdev --flushbufs "$1" || return
    bytes=$(timeout -k 1 10 dd if="$1" iflag=fullblock $direct bs=4096 skip="$2" count=1 | od -An -v -w96 -tx1 -N96)
    bytes=${bytes// /}
    [ ${#bytes} != 192 ] || { echo "$bytes"; return; }
  done 2>/dev/null
  return 1
}

# disks [DEVICE]: a line for each disk, partition and volume, or only for DEVICE, and at the end the line `end`:
#   NAME PATH KIND SIZE SERIAL SIGNATURES USERS CONTENT
# Lists are joined with commas; `-`: empty. A device that cannot be read has the signature `unreadable`.
# CONTENT is SIGNATURES with the UUID of each one that has one: `ext4=UUID,gpt`.
disks() {
  local list name parent path kind size locked serial type mounts file signature uuid content names=() files=() held=()
  declare -A rows users signatures contents
  # It runs beside all other questions, which on a busy machine take many seconds.
  list=$(timeout -k 1 30 lsblk -Pbo KNAME,PKNAME,PATH,TYPE,SIZE,RO,SERIAL,PARTTYPE,MOUNTPOINTS "$@") || return
  while IFS='"' read -r _ name _ parent _ path _ kind _ size _ locked _ serial _ type _ mounts _; do
    [ -z "$parent" ] || users[$parent]+=,$path
    if [ $# = 0 ]; then
      case $name in loop*|ram*|zram*|fd*|sr*|nbd*|drbd*) continue ;; esac
      [ "$size" != 0 ] && [ -z "${rows[$name]-}" ] || continue
    elif [ ${#names[@]} != 0 ]; then continue
    fi
    names+=("$name") files+=("/dev/${name//!//}")
    rows[$name]="$path $kind $size ${serial//[^!-~]/_}"
    [ -n "$serial" ] || rows[$name]+=-
    [ -z "$mounts" ] || users[$name]+=,${mounts//\\x0a/,}
    [ "$locked" = 0 ] || users[$name]+=,read-only
    # They have no signature: BIOS boot and PReP.
    case $type in 21686148-*|9e1a2d38-*|0x41) users[$name]+=,boot-loader ;; esac
  done < <(printf '%s\n' "$list")
  [ ${#names[@]} != 0 ] || { echo end; return; }
  # DRBD writes past the cache of the disk below it.
  for name in "${names[@]}"; do [[ ${users[$name]-} != *,/dev/drbd* ]] || held+=("/dev/$name"); done
  [ ${#held[@]} = 0 ] || timeout -k 1 10 blockdev --flushbufs "${held[@]}" 2>/dev/null
  list=$(timeout -k 1 10 wipefs --noheadings -O DEVICE,TYPE,UUID "${files[@]}" 2>/dev/null) || list=$(
    for file in "${files[@]}"; do
      timeout -k 1 10 wipefs --noheadings -O DEVICE,TYPE,UUID "$file" 2>/dev/null || echo "${file##*/} unreadable"
    done
  )
  while read -r name signature uuid; do
    [ -n "$name" ] && [[ ${signatures[$name]-}, != *,$signature,* ]] || continue
    signatures[$name]+=,$signature contents[$name]+=,$signature${uuid:+=${uuid//[^0-9A-Za-z-]/_}}
  done < <(printf '%s\n' "$list")
  for name in "${names[@]}"; do
    signature=${signatures[${name##*!}]-,-} mounts=${users[$name]-,-}
    # wipefs does not find the header of SBD, which another node may have written past the cache here.
    if [ "$signature$mounts" = ,-,- ]; then
      type=$(block "/dev/${name//!//}" 0) || signature=,unreadable
      [[ $type != 5342445f5342445f* ]] || signature=,sbd
    fi
    mounts=${mounts//[^!-~]/_}
    content=${contents[${name##*!}]-$signature}
    printf '%s %s %s %s %s\n' "$name" "${rows[$name]}" "${signature#,}" "${mounts#,}" "${content#,}"
  done
  echo end
}

# corosync_settings PATTERN: the values of the keys of corosync.conf that match.
corosync_settings() { sed -nE "s/^\s*$1\s*:\s*(.*\S)\s*$/\1/p" /etc/corosync/corosync.conf; }

# The checksum of the key that Corosync would read now: from the file that corosync.conf names, from corosync.conf, or from authkey.
corosync_key_sum() {
  local file key sum
  file=$(corosync_settings keyfile | tail -n 1) key=$(corosync_settings key | tail -n 1)
  if [ -z "$file" ] && [ -n "$key" ]; then
    sum=$(printf %s "$key" | sha256sum)
  else
    sum=$(timeout -k 1 10 sha256sum <"${file:-/etc/corosync/authkey}")
  fi && printf %s "${sum%% *}"
}
