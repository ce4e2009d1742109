# Prints the facts of a machine: hatui-facts NONCE NAMES ADDRESSES UNITS PACKAGES AGENTS POOL NETWORK VOLUMES PATH..., lists
# with commas. A PATH with `local=` or `volume=` before it is a directory of a service, `setting=` asks for a line of a
# file, `holders=` for the users of a mount, and `carried=` for a file that a rebuild copies. It changes nothing.
# Each group of facts is read by a function. All run at the same time, each tool has a time limit, and what cannot be read is
# reported as `unread`. Frames are described in ../observe/watch/PROTOCOL.md; the kinds are those of `read_machine`.
# The files before this one share variables with it, and `name=` is an empty value.
# shellcheck shell=bash disable=SC1007,SC2034,SC2154
set -f
nonce=$1 names=${2//,/ } addresses=${3//,/ } units=${4//,/ } packages=${5//,/|} agents=${6//,/ } probed=("${@:10}")

# say KIND KEY=VALUE...: prints a frame. No value can break it.
say() {
  local line= word
  for word; do line+=" ${word//[^!-~]/_}"; done
  printf '@hatui %s%s\n' "$nonce" "$line"
}
# tell TEXT KIND KEY=VALUE...: the same, with a payload.
tell() { say "${@:2}" bytes=${#1}; printf '%s\n' "$1"; }
unread() { tell "${2:0:300}" unread what="$1"; }
# ask TOOL...: runs a tool, and sets said and code. A busy machine can need seconds for it.
limit=${HATUI_LIMIT:-45}
ask() {
  said=$(timeout -k 1 "$limit" "$@" 2>&1 </dev/null)
  code=$?
  case $code in 124|125|137) said="$1: no answer within $limit s" ;; esac
}
has() { type -P "$1" >/dev/null; }
first() { # FILE: its first line
  said=
  ! [ -r "$1" ] || IFS= read -r said <"$1"
}
now() {
  now=${EPOCHREALTIME-}
  now=${now/[.,]/}
  # Before bash 5.
  [ -n "$now" ] || printf -v now '%(%s)T000000' -1
}

system() {
  local id= version= kernel machine boot key value root=no
  while IFS='=' read -r key value; do
    value=${value//[\"\']/}
    case $key in ID) id=$value ;; VERSION_ID) version=$value ;; esac
  done 2>/dev/null </etc/os-release
  first /proc/sys/kernel/osrelease; kernel=$said
  first /etc/machine-id; machine=$said
  first /proc/sys/kernel/random/boot_id; boot=$said
  first /proc/sys/kernel/hostname
  [ "$UID" != 0 ] || root=yes
  now
  say system id="$id" version="$version" kernel="$kernel" name="$said" machine="$machine" boot="$boot" root=$root now="$now"
  ! grep -qsm 1 '^model name.*QEMU TCG' /proc/cpuinfo || say emulated
  first /sys/class/dmi/id/product_uuid
  [ -z "$said" ] || say smbios uuid="$said"
  first /sys/class/dmi/id/sys_vendor; value=$said
  first /sys/class/dmi/id/bios_vendor
  say vendors names="$value $said"
  while read -r value; do [[ $value != /dev/* ]] || tell "$value" mount; done 2>/dev/null </proc/self/mounts
  # Opening the device would start it.
  first /sys/class/watchdog/watchdog0/identity
  [ ! -c /dev/watchdog ] || { tell "$said" watchdog; watchdog_driver "$said"; }
}
watchdog_driver() { # IDENTITY
  local module
  module=$(readlink /sys/class/watchdog/watchdog0/device/driver/module)
  # These two have no device, and that of IPMI is not in the class of watchdogs.
  [ "$1" != 'Software Watchdog' ] || module=softdog
  [ -n "$1$module" ] || [ ! -d /sys/module/ipmi_watchdog ] || module=ipmi_watchdog
  say watchdog-driver name="${module##*/}"
}
# The cards from which systemd-networkd removes foreign addresses when it starts, each with the file that configures it.
networkd() {
  local card key file
  set +f
  for card in /sys/class/net/*; do
    first "$card/ifindex"
    [ -f "/run/systemd/netif/links/$said" ] || continue
    while IFS='=' read -r key file; do
      [ "$key" != NETWORK_FILE ] || grep -qsE '^(KeepConfiguration|CriticalConnection)=' "$file" ||
        say networkd device="${card##*/}" file="${file##*/}"
    done <"/run/systemd/netif/links/$said"
  done
}
# The programs, agents and kernel headers that a plan can need and that are missing. Their names are those of os/parts.rs.
parts() {
  local name agent
  for name in corosync pacemakerd cibadmin fuser drbdadm mkfs.xfs corosync-qdevice corosync-qnetd bc arping sbd ipmitool snmpget \
    sg_persist dkms gcc make patch git spatch curl tar fence_ipmilan fence_sbd fence_virsh $agents virt-install cpio xorriso \
    qemu-img apt-get; do
    has "$name" || say missing name="$name"
  done
  for agent in heartbeat/Filesystem heartbeat/IPaddr2 linbit/drbd; do
    [ -x /usr/lib/ocf/resource.d/$agent ] || say missing name="ocf:${agent/\//:}"
  done
  # Before 0.12, the dd of Rust coreutils fails with oflag=direct. GNU's has no version 0.
  [[ ! $(dd --version) =~ ^dd\ (\(uutils\ coreutils\)\ )?0\.([0-9]|1[01])\. ]] || say missing name=direct-dd
  set +f
  for name in /lib/modules/*; do [ -e "$name/build/Makefile" ] || say missing name="$name/build"; done
}
# Instead of `packages`: what the programs tell, under the names of Debian's packages.
versions() {
  local name
  for name in sbd corosync-qnetd lvm:lvm2 linstor:linstor-client; do
    ! has "${name%:*}" || say package name="${name#*:}" version=
  done
  version corosync "version '" corosync -v
  version pacemaker 'Pacemaker ' cibadmin --version
  version drbd-utils DRBDADM_VERSION= drbdadm --version
}
version() { # NAME PREFIX COMMAND...
  has "$3" || return
  ask "${@:3}"
  if [[ $said =~ "$2"([0-9]+(\.[0-9]+)*) ]]; then say package name="$1" version="${BASH_REMATCH[1]}"; else unread packages "$3: $said"; fi
}
# Whether SELinux enforces, and whether its policy was changed for DRBD: a permissive domain, or the module of LINBIT.
selinux() {
  local drbd=no
  has getenforce && [ "$(getenforce)" = Enforcing ] || return
  set +f
  ! compgen -G '/var/lib/selinux/*/active/modules/*/permissive_drbd_t' >/dev/null || drbd=yes
  ! compgen -G '/var/lib/selinux/*/active/modules/[2-9]*/drbd' >/dev/null || drbd=yes
  say selinux drbd=$drbd
}
# The zones of firewalld.
firewall() {
  has firewall-cmd || return
  ask firewall-cmd --list-all-zones
  [ $code != 0 ] || tell "$said" firewalld default="$(sed -n 's/^DefaultZone=//p' /etc/firewalld/firewalld.conf)"
}
clock() {
  # systemd-timesyncd runs. timedatectl would start another service.
  if [ -d /run/systemd/timesync ]; then
    if [ -e /run/systemd/timesync/synchronized ]; then said=yes; else said=no; fi
    say clock synchronised=$said
    return
  fi
  if has chronyc; then
    ask chronyc -c tracking
    if [ $code = 0 ]; then
      case $said in *,Normal) say clock synchronised=yes ;; *) say clock synchronised=no ;; esac
      return
    fi
  fi
  ask timedatectl show --property NTPSynchronized --value
  case $said in yes|no) say clock synchronised="$said" ;; *) unread clock "$said" ;; esac
}
addresses() {
  local device family net mac
  ask ip -o addr show
  [ $code = 0 ] || { unread addresses "$said"; return; }
  while read -r _ device family net _; do
    device=${device%@*}
    case $device,$family,$net in lo,*|*,fe80:*) continue ;; *,inet,*|*,inet6,*) ;; *) continue ;; esac
    first "/sys/class/net/$device/address"; mac=$said
    case $net in */*) ;; *:*) net+=/128 ;; *) net+=/32 ;; esac
    say address device="$device" mac="$mac" net="$net"
  done < <(printf '%s\n' "$said")
}
resolve() { # NAME
  local address found=
  limit=5 ask getent ahosts "$1"
  # 2: there is no such name.
  case $code in 0|2) ;; *) unread "name-$1" "$said"; return ;; esac
  while read -r address _; do
    [ -z "$address" ] || [[ $found, = *,$address,* ]] || found+=,$address
  done < <(printf '%s\n' "$said")
  say name of="$1" is="${found#,}"
}
# Whether another machine answers for an address.
taken() { # ADDRESS
  local device
  has ip || return
  ask ip -o route get "$1"
  # Its own address, or no way there.
  case $code$said in 0local\ *) return ;; 0*) ;; *) return ;; esac
  device=${said#* dev } device=${device%% *}
  # Another program with this name, in /usr/sbin, has other options. A machine answers at once.
  if [ -x /usr/bin/arping ] && [[ $said != *' via '* && $1 != *:* ]]; then
    limit=0.8 ask /usr/bin/arping -D -f -c 2 -w 2 -I "$device" "$1"
    case $said in
      *'reply from'*) say taken address="$1"; return ;;
      *'no answer'*|*'Received 0 '*) return ;;
    esac
  fi
  has ping || { unread "taken-$1" 'no ping'; return; }
  ask ping -n -q -c 1 -W 1 "$1"
  if [ $code = 0 ]; then say taken address="$1"; return; fi
  # A firewall may drop pings, but no machine can hide its hardware address. An old entry needs some seconds.
  for _ in {1..20}; do
    ask ip neigh show to "$1"
    case $said in
      *REACHABLE*|*PERMANENT*) say taken address="$1"; return ;;
      *STALE*|*DELAY*|*PROBE*) sleep 0.5 ;;
      *) return ;;
    esac
  done
  unread "taken-$1" 'its last answer is old'
}
# Disks, and DRBD on them.
storage() {
  local name path kind size serial signatures used content link links aliases
  declare -A sizes found
  set +f
  links=(/dev/disk/by-id/* /dev/disk/by-{path,partuuid,partlabel}/* /dev/*/*)
  set -f
  # With a dead disk even a killed tool does not end.
  while read -r -t $((limit + 5)) name path kind size serial signatures used content; do
    [ "$name" != end ] || break
    sizes[$path]=$size found[$path]=${signatures#-}
    # The first by name: `ata-`, `scsi-`, `virtio-`; `wwn-` is the last. That of LVM changes with the content.
    aliases=
    for link in "${links[@]}"; do
      case $link in */lvm-pv-*|/dev/char/*|/dev/block/*|*,*) ;; *) [ ! "$link" -ef "$path" ] || aliases+=$link, ;; esac
    done
    link=${aliases%%,*} said=
    [[ $link = /dev/disk/by-id/* ]] || link=
    [ "$used" != - ] || filled "$path" "$signatures"
    say disk path="$path" link="$link" serial="${serial#-}" size="$size" kind="$kind" \
      signatures="${signatures#-}" content="${content#-}" used="${used#-}" aliases="$aliases" filled="$said"
  done < <(disks 2>/dev/null)
  [ "$name" = end ] || unread disks 'lsblk or wipefs: failed, or no answer'
  drbd
}
# The size of a file system in bytes, from its superblock.
# shellcheck disable=SC2046
filled() { # DISK SIGNATURES
  case $2 in
    ext4)
      set -- $(timeout -k 1 "$limit" od -An -v -tu4 --endian=little -j1024 -N340 "$1")
      [ $# != 85 ] || said=$((($2 + (${85} << 32)) * (1024 << $7))) ;;
    xfs)
      set -- $(timeout -k 1 "$limit" od -An -v -tu4 --endian=big -N16 "$1")
      [ $# != 4 ] || said=$(($2 * (($3 << 32) + $4))) ;;
  esac
}
# The modules that the running kernel and the newest one would load, if any module was added.
modules() {
  local kernel
  set +f
  compgen -G '/lib/modules/*/[ue]*/' >/dev/null || return
  first /proc/sys/kernel/osrelease
  # With `~`, the release 570.el9 comes before 570.12.el9.
  for kernel in "$said" $(printf '%s\n' /boot/vmlinuz-[1-9]* | grep -vF '*' | sed 's/\.el[0-9]/~&/' | sort -V | tail -n 1 | sed 's/~\.el/.el/'); do
    kernel=${kernel#/boot/vmlinuz-}
    ask modinfo -k "$kernel" -F version drbd
    case $code in 0) ;; 1) said= ;; *) unread module "$said" ;; esac
    say module kernel="$kernel" version="$said"
  done
}
# A line for each resource of this machine, about its first volume: NAME, DISK and META-DISK, with tabs.
lower_disks() { # COMMAND...: drbdadm
  local resources name lower meta
  resources=$("$@" sh-resources) || return
  for name in $resources; do
    lower=$("$@" sh-ll-dev "$name") || return
    lower=${lower%%$'\n'*} meta=internal
    if [ "${lower:-none}" != none ]; then
      meta=$("$@" sh-md-idx "$name") || return
      [[ $meta = internal* ]] || meta=$("$@" sh-md-dev "$name") || return
    fi
    [ -z "$lower" ] || printf '%s\t%s\t%s\n' "$name" "$lower" "${meta%%$'\n'*}"
  done
}
drbdadm_on() { # FILE VERSION ARGUMENT...
  { echo 'global { disable-ip-verification; }'; cat "$1"; } |
    DRBD_DRIVER_VERSION_OVERRIDE=$2 timeout -k 1 "$limit" drbdadm -c - "${@:3}"
}
# During a change, resource files can be for another module, or have an address that is gone.
one_by_one() { # FILE...
  local file version
  for file; do
    for version in 8.4.11 9.0.0 ''; do
      [ -n "$version" ] || return
      ! drbdadm_on "$file" $version dump-xml >/dev/null || break
    done
    lower_disks drbdadm_on "$file" "$version" || return
  done
}
# The files with a resource that drbdadm does not read, such as a copy with another ending.
unused_files() { # DUMP
  local file source sources
  mapfile -t sources < <(sed -n 's/.* conf-file-line="\(.*\):[0-9]*".*/\1/p' <<<"$1")
  [ ${#sources[@]} != 0 ] || return
  set +f
  for file in /etc/drbd.d/*.{res,conf}; do
    for source in "${sources[@]}"; do [ ! "$file" -ef "$source" ] || continue 2; done
    ! grep -qs '^\s*resource\s' "$file" || tell "$file" unused-drbd-file
  done
  set -f
}
drbd() {
  local line name lower meta states=
  first /sys/module/drbd/version
  [ -n "$said" ] || [ ! -r /proc/drbd ] || read -r _ said _ </proc/drbd
  if [ -z "$said" ]; then
    ask modinfo -F version drbd
    case $code in 0) ;; 124|125|137) unread module "$said"; said= ;; *) said= ;; esac
  fi
  say drbd module="$said"
  set +f
  set -- /etc/drbd.d/*.res
  [ -e "$1" ] || ! grep -qs '^\s*resource\s' /etc/drbd.conf /etc/drbd.d/*.conf || set -- /etc/drbd.conf
  set -f
  [ -e "$1" ] && has drbdadm || return
  # Without the module, drbdsetup would load it.
  if [ -e /proc/drbd ]; then
    ask drbdsetup events2 --now
    [ $code = 0 ] || { unread drbd "$said"; return; }
    states=$said
  fi
  # Only the exit code counts: this command checks the whole configuration.
  ask drbdadm dump-xml
  if [ "$code" = 0 ]; then
    unused_files "$said"
    said=$(lower_disks timeout -k 1 "$limit" drbdadm </dev/null) || { unread drbd 'drbdadm: no list of the disks'; return; }
  else
    line=$said
    said=$(one_by_one "$@") || { unread drbd "$line"; return; }
    unread configuration-of-DRBD "$line"
  fi
  while IFS=$'\t' read -r name lower meta; do
    [ -z "$name" ] || replica "$name" "$lower" "$meta"
  done < <(printf '%s\n' "$said")
}
# The first volume of a resource.
replica() { # NAME DISK META-DISK
  local line minor= role= disk= connection= lower size signatures format= peers= new=no id filesystem clean=no generation=
  while read -r line; do
    case "$line " in
      "exists resource name:$1 "*) role=${line#* role:} ;;
      "exists device name:$1 volume:0 "*) disk=${line#* disk:} minor=${line#* minor:} ;;
      "exists connection name:$1 "*) [[ ${connection:-Connected} != Connected* ]] || connection=${line#* connection:} ;;
    esac
  done < <(printf '%s\n' "$states")
  set -- "$@" name="$1" role="${role%% *}" disk="${disk%% *}" connection="${connection%% *}"
  [ "$2" != none ] || { say replica "${@:4}"; return; }
  lower=$(readlink -f "$2") size=${sizes[$lower]-} signatures=${found[$lower]-}
  # A volume of LVM has another name in the list of disks.
  if [ -z "$size" ]; then
    read -r -t $((limit + 5)) _ lower _ size _ signatures _ < <(disks "$2" 2>/dev/null)
    [ -n "$size" ] || { unread "replica-$1" "$2: unreadable"; [ -z "$disk" ] || say replica "${@:4}"; return; }
  fi
  signatures=,${signatures#-},
  filesystem=${signatures/,drbd,/,} filesystem=${filesystem#,}
  if [[ $signatures = *,drbd,* && $3 = internal ]]; then
    # The metadata is in the last 4 KiB. Its current generation identifier is 4 if it was just created.
    id=$(block "$lower" $((size / 4096 - 1))) || { unread "replica-$1" "$lower: metadata unreadable"; return; }
    generation=${id:16:16}
    [ "$generation" != 0000000000000004 ] || new=yes
    case ${id:120:8} in 8374026[bc]) format=8 peers=1 ;; 8374026d) format=9 peers=$((16#${id:182:2})) ;; esac
    # DRBD 8.4: no changes wait for the peer, the copy is consistent, and it is not or was not Primary at a crash.
    [[ $format != 8 || ${id:32:16} = *[1-9a-f]* || $((16#${id:119:1} & 3)) != 1 ]] || clean=yes
  elif [ "$3" != internal ]; then
    unread "replica-$1" "metadata on another disk: $3"
  fi
  first "/sys/block/drbd${minor%% *}/size"
  say replica "${@:4}" format=$format peers=$peers new=$new generation="$generation" clean=$clean \
    filesystem="${filesystem%%,*}" size=$((${said:-0} * 512))
}
units() {
  local line name file= state= wanted= aliases= parts= is_idle= enabled active asked=
  for name in corosync pacemaker drbd chrony systemd-timesyncd multipathd ufw firewalld nftables netfilter-persistent \
    linstor-satellite linstor-controller ssh sbd corosync-qdevice corosync-qnetd $units; do
    asked+=" ${name%.service}.service"
  done
  # shellcheck disable=SC2086
  ask systemctl show --property Names,LoadState,ActiveState,UnitFileState,WantedBy,ConsistsOf,ExecStart $asked
  [ $code = 0 ] || { unread units "$said"; return; }
  # An empty line is between two units.
  while read -r line; do
    case $line in
      Names=*) aliases=${line#*=} ;;
      LoadState=*) [ "${line#*=}" != not-found ] || file=none ;;
      ActiveState=*) state=${line#*=} ;;
      UnitFileState=*) [ "$file" = none ] || file=${line#*=} ;;
      WantedBy=*) wanted=${line#*=} ;;
      ConsistsOf=*) parts=${line#*=} ;;
      ExecStart=*) [[ $line =~ path=(/usr)?/bin/true\  ]] && is_idle=${is_idle:-yes} || is_idle=no ;;
      '')
        enabled=no active=no
        # `generated`: from a script in /etc/init.d.
        case $file,$wanted in enabled*|generated,?*) enabled=yes ;; esac
        # SBD delays its own start.
        case $state,$aliases in active,*|reloading,*|activating,sbd.service) active=yes ;; esac
        # The unit of ufw is active also while the firewall is off.
        [ "$aliases" != ufw.service ] || ! grep -qsix 'ENABLED=no' /etc/ufw/ufw.conf || active=no
        [ "$file" = none ] || for name in $aliases; do
          [[ "$asked " = *" $name "* ]] || continue
          say unit name="$name" enabled=$enabled active=$active
          [ "$file" != enabled-runtime ] || say generated name="$name"
          [ "$is_idle" != yes ] || [ -z "$parts" ] || say umbrella name="$name" of="${parts// /,}"
        done
        file= state= wanted= aliases= parts= is_idle= ;;
    esac
  done < <(printf '%s\n\n' "$said")
}
files() {
  local sum path mode size text paths=()
  declare -A written sums
  set +f
  for path in /etc/hosts /etc/fstab /etc/corosync/corosync.conf /etc/corosync/authkey /etc/hatui/cluster.json \
    /etc/hatui/crm-fence-peer{,.9}.sh \
    /etc/dkms/drbd.conf /etc/drbd.conf /etc/drbd.d/*.{res,conf} /etc/{default,sysconfig}/sbd /etc/corosync/qnetd/nssdb/qnetd-cacert.crt; do
    [ ! -e "$path" ] || { written[$path]=; paths+=("$path"); }
  done
  set -f
  if [ -e "$record" ]; then
    [ -r "$record" ] || unread "$record" 'permission denied'
    while read -r sum path; do
      [ -n "${written[$path]+known}" ] || [ ! -e "$path" ] || paths+=("$path")
      written[$path]+=" $sum"
    done < <(cat "$record" 2>/dev/null)
  fi
  [ ${#paths[@]} != 0 ] || return
  ask sha256sum -- "${paths[@]}"
  while read -r sum path; do [ ${#sum} != 64 ] || sums[$path]=$sum; done < <(printf '%s\n' "$said")
  ask stat -L -c '%a %s %n' -- "${paths[@]}"
  while read -r mode size path; do
    sum=${sums[$path]-}
    [ -n "$sum" ] || { unread "$path" 'unreadable'; continue; }
    # An interrupted step can leave two sums: before and after.
    text=${written[$path]}
    case $text in *" $sum"*) text=$sum ;; esac
    set -- file path="$path" sum="$sum" written="${text##* }"
    [ $((${mode: -1} & 4)) = 0 ] || set -- "$@" public=yes
    # A part of the CIB has only what the CIB has, which this program prints too.
    if [[ ($((${mode: -1} & 4)) != 0 || $path = /etc/hatui/cib-*.xml) && $size -lt 1000000 ]]; then
      IFS= read -r -d '' text <"$path"
      tell "$text" "$@"
    elif [[ ($path = /etc/drbd.* || $path = /etc/fstab || $path = */corosync.conf) && $size -lt 1000000 ]]; then
      IFS= read -r -d '' text < <(without_secret "$path")
      tell "$text" "$@"
    else
      say "$@"
    fi
  done < <(printf '%s\n' "$said")
}
# A configuration that only root may read, with a mark in place of each secret.
without_secret() { # PATH
  local text
  case $1 in
    # The line of a share can have a password in many forms, so only those of disks are shown.
    /etc/fstab) sed -E '\%^\s*(/dev/|(PART)?(UUID|LABEL)=)%!s/.*/# ***/' "$1"; return ;;
    */corosync.conf) sed -E 's/(\bkey\s*:).*/\1 ***/' "$1"; return ;;
  esac
  IFS= read -r -d '' text <"$1"
  first "$secret_file"
  [ -z "$said" ] || text=${text//"\"$said\""/"\"$secret_mark\""}
  printf %s "$text" | sed -zE 's/(shared-secret\s+)("[^"(][^"]*"|[^"; ][^;]*)/\1"***"/g'
}
# The small files at a path, or below one that ends with a slash.
carried() { # PATH
  local mode owner path sum package depth=(-maxdepth 0)
  [ -e "$1" ] || return
  [[ $1 != */ ]] || depth=()
  ask find -L "$1" "${depth[@]}" -type f -size -1025k -printf '%m %u:%g %p\n'
  [ $code = 0 ] || { unread path "$said"; return; }
  while read -r mode owner path; do
    [ -n "$path" ] || continue
    sum=$(sha256sum <"$path") || { unread path "$path: unreadable"; continue; }
    package=
    # A package can still know a file of /usr by its path from before the merge of /usr.
    [[ $path = /etc/* && $path != /etc/init.d/* ]] ||
      package=$({ dpkg-query -S "$path" "${path#/usr}"; ! has rpm || rpm -qf --qf '%{NAME}:\n' "$path"; } | grep -m 1 -oE '^[^ :,]+[:,]')
    tell "$path" carried folder="$(stat -Lc %a:%U:%G -- "${path%/*}/")" rights="$mode:$owner" sum="${sum%% *}" package="${package%?}"
  done < <(printf '%s\n' "$said")
}
# What is at a path.
probe() { # PATH
  local kind=missing
  ask stat -L -c %F -- "$1"
  case $code,$said in
    0,directory)
      ask find -H "$1" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit
      [ $code = 0 ] || { unread path "$said"; return; }
      if [ -n "$said" ]; then kind=used; else kind=empty; fi
      if mountpoint -q -- "$1"; then
        ask stat -f -c %f -- "$1"
        if [[ -w $1 && $said = [0-9][0-9][0-9]* ]]; then kind=mounted; else kind=unwritable; fi
      fi ;;
    0,*) if [ -x "$1" ]; then kind=program; else kind='file'; fi ;;
    *'No such file'*|*'Not a directory'*) ;;
    *) unread path "$said"; return ;;
  esac
  tell "$1" path kind=$kind
}
# What has a file open below a directory: the units, the names of other processes, and the parts of the kernel.
holders() { # DIRECTORY
  local pid names
  set +f
  # Not find, which can give up when a process ends below it.
  said=$(printf '%s\0' /proc/[0-9]*/{cwd,exe,fd/*} | timeout -k 1 "$limit" xargs -0 stat -c %N/ | tr -d "'\"" | grep -aF " -> $1/"
    exit "${PIPESTATUS[1]}")
  [ $? -le 123 ] || { unread path "the open files below $1 cannot be listed"; return; }
  names=$(sed -n 's|^/proc/\([0-9]*\)/.*|\1|p' <<<"$said" | sort -u | while read -r pid; do
    grep -m 1 -oE '[^/]+\.service$' "/proc/$pid/cgroup" || cat "/proc/$pid/comm"
  done | sort -u)
  ! grep -qsE "^$1[/[:space:]]" /var/lib/nfs/etab || names+=,nfs-server.service
  ! grep -qs "^$1/" /sys/block/loop*/loop/backing_file || names+=,/dev/loop
  ! grep -qs "^\S* $1/" /proc/self/mounts || names+=,/proc/mounts
  tell "$1" holders names="${names//$'\n'/,}"
}
corosync() {
  local line id votes members= quorate=no vote=no added=no
  has corosync-quorumtool || return
  ask corosync-quorumtool -s
  # 2: no quorum.
  case $code,$said in
    0,*|2,*) ;;
    *'Cannot initialize'*) return ;;
    *) unread corosync "$said"; return ;;
  esac
  while read -r id votes line; do
    case $id$votes in Quorate:Yes) quorate=yes ;; esac
    case $line in A,V,*'(local)') vote=yes ;; esac
    case $line in *'(local)') [ "$votes" = 1 ] || added=yes ;; esac
    [[ $id.$votes =~ ^[1-9][0-9]*\.[0-9]+$ ]] && members+=,$id
  done < <(printf '%s\n' "${said}")
  say corosync members="${members#,}" quorate=$quorate vote=$vote added=$added
  # The key of the cluster stays here.
  ask corosync-cmapctl totem. nodelist. quorum. logging. runtime.config.totem.
  [ $code != 0 ] || tell "$(grep -v '^totem\.key ' <<<"$said")" corosync-values
}
# What a reload of Corosync reads beside its file: the key, and the addresses of the names.
reloaded() {
  local name sum
  ! sum=$(corosync_key_sum) || say corosync-key sum="$sum"
  for name in $(corosync_settings 'ring[0-9]+_addr' | sort -u); do
    [[ $name =~ ^[0-9.]+$ || ! $name =~ ^[[:alnum:]][[:alnum:]._-]*$ ]] || resolve "$name"
  done
}
pacemaker() {
  local line name node= online= unclean= standby= unfenced= active=, failed= cib=/var/lib/pacemaker/cib/cib.xml
  has cibadmin || return
  if [ -r "$cib" ] && read -r line <"$cib" && [[ $line =~ admin_epoch=\"([0-9]+) ]]; then
    name=${line#*validate-with=\"pacemaker-}
    say revision admin_epoch="${BASH_REMATCH[1]}" schema="${name%%\"*}"
  fi
  ask cibadmin -Q -o configuration
  if [ $code != 0 ]; then
    # 102: Pacemaker does not run. The file belongs to the cluster that did.
    [ $code = 102 ] || { unread cib "$said"; return; }
    [ -e "$cib" ] || return
    [ -r "$cib" ] || { unread cib "$cib: permission denied"; return; }
    said=$(cat "$cib")
    case $said in *'<configuration>'*'</configuration>'*) ;; *) unread cib "$cib: no configuration"; return ;; esac
    said="<configuration>${said#*<configuration>}" said="${said%</configuration>*}</configuration>"
    tell "$said" cib
    return
  fi
  tell "<${said#*<}" cib
  ask crm_mon -1 --output-as=xml --fence-history=3
  [ $code = 0 ] || { unread pacemaker "$said"; return; }
  while read -r line; do
    case $line in
      # A node that is joining counts as in standby.
      '<node '*' standby="true"'*' pending="false"'*) name=${line#*name=\"} standby+=,${name%%\"*} ;;&
      '<resource '*' active="true"'*) name=${line#* id=\"} active+=${name%%[\":]*}, ;;
      # The failures come after the resources.
      '<failure '*'_start_0" '*)
        name=${line#*op_key=\"} name=${name%%_start_0\"*}
        [[ $active = *,"$name",* ]] || failed+=,$name ;;
      '<node name="'*'">') node=${line#*\"} node=${node%%\"*} ;;&
      '<resource_history '*' fail-count="'*)
        name=${line#* id=\"} line=${line#* fail-count=\"}
        say failures node="$node" resource="${name%%\"*}" count="${line%%\"*}" ;;
      # An unfencing has the action `on`.
      '<fence_event '*'action="on"'*'status="success"'*) ;;
      '<fence_event '*'status="success"'*)
        name=${line#*target=\"} line=${line#*completed=\"}
        say fenced target="${name%%\"*}" at="${line%%\"*}" ;;
      '<fence_event '*'status="failed"'*) name=${line#*target=\"} unfenced+=,${name%%\"*} ;;
      '<node '*' online="true"'*' pending="false"'*' unclean="false"'*) line=${line#*name=\"} online+=,${line%%\"*} ;;
      '<node '*' unclean="true"'*) line=${line#*name=\"} unclean+=,${line%%\"*} ;;
    esac
  done < <(printf '%s\n' "$said")
  say pacemaker online="${online#,}" unclean="${unclean#,}" standby="${standby#,}" unfenced="${unfenced#,}" \
    failed="${failed#,}"
}
# The parameters of a fence agent, if it is installed.
agent() { # NAME
  local line name old required agent=$1
  has "$agent" || return
  said=$(echo action=metadata | timeout -k 1 "$limit" "$agent" 2>&1)
  case $? in
    0) ;;
    124|125|137) unread agent "$agent: no answer within $limit s"; return ;;
    *) unread agent "$agent: ${said:-no metadata}"; return ;;
  esac
  while read -r line; do
    [[ $line =~ \<parameter\ .*name=\"([^\"]*) ]] || continue
    name=${BASH_REMATCH[1]} old= required=no
    [[ $line =~ obsoletes=\"([^\"]*) ]] && old=${BASH_REMATCH[1]}
    [[ $line = *'required="1"'* && $line != *'deprecated="1"'* ]] && required=yes
    say parameter agent="$agent" name="$name" old="$old" required=$required
  done < <(printf '%s\n' "$said")
}
# The address of the management board, which shows whose board a fence device names.
bmc() {
  [ -c /dev/ipmi0 ] && has ipmitool || return
  limit=10 ask ipmitool lan print
  [[ ! $said =~ IP\ Address\ +:\ ([0-9.]+) ]] || say bmc address="${BASH_REMATCH[1]}"
}
# The step of an earlier run, if it still runs.
busy() {
  [ -e "$folder/step" ] && [ -e "$folder/lock" ] || return
  flock -ns "$folder/lock" true || tell "$(cat "$folder/step")" busy
}

outputs=()
# A tool that cannot be killed must not keep the connection open.
begin() { exec {output}< <(exec 2>/dev/null; "$@"); outputs+=("/dev/fd/$output"); }
system
for name in $addresses; do begin taken "$name"; done
for name in $names; do begin resolve "$name"; done
for name in storage units packages files pacemaker corosync reloaded clock addresses modules parts selinux firewall bmc busy; do begin $name; done
for name in "${probed[@]}"; do
  case $name in
    local=* | volume=*) begin directory "${name%%=*}" "${name#*=}" ;;
    setting=*) begin setting "${name#*=}" ;;
    carried=*) begin carried "${name#*=}" ;;
    holders=*) begin holders "${name#*=}" ;;
    *) begin probe "$name" ;;
  esac
done
[[ " ${probed[*]}" != *' volume='* ]] || begin servers
for name in $agents; do begin agent "$name"; done
# Also the program of a libvirt host (host.sh).
if declare -F host >/dev/null; then begin host; else begin apt_sources; begin networkd; fi
cat "${outputs[@]}"
now
say bye now="$now"
