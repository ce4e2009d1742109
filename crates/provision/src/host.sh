# The facts of a libvirt host, besides those of every machine. Its arguments are those of facts.sh.
# What belongs to this cluster is asked for in one call, and the disks of other machines in a second one: a host can have hundreds.
# virsh goes on after a failed question, so each missing answer is compared with its lists.
pool=$7 network=$8 volumes=${9//,/ }
host() {
  local line about= value state= cluster= key= version= id= address= disks= bridge= kvm=no connected= made= active= folder= name
  local questions snapshots= failed= error= uuids= listed=' ' answered=' ' used=() qemu=
  local user groups release=${HATUI_RELEASE-}
  user=$(id -un) groups=$(id -nG "$user")
  [[ " $groups " = *' libvirt '* ]] && value=yes || value=no
  [ "$UID" = 0 ] || tell "$HOME" user name="$user" libvirt=$value
  keys
  [ -n "$pool" ] || { guests; return; }
  case $names$pool$network$volumes in *[!A-Za-z0-9\ /._+:@=-]*) unread libvirt 'unusual names'; return ;; esac
  questions="echo @libvirt; uri; capabilities; domcapabilities --virttype kvm; echo @network; net-info $network;"
  questions+=" echo @pool; pool-info $pool; pool-dumpxml $pool; echo @volumes; vol-list $pool;"
  questions+=" echo @names; list --all --name; echo @uuids; list --all --uuid;"
  questions+=" echo @saved; list --all --with-managed-save --name;"
  for name in $volumes; do questions+=" echo @volume $name; vol-info --bytes $name --pool $pool;"; done
  for name in $names; do
    questions+=" echo @snapshots; snapshot-list --name $name;"
    questions+=" echo @domain $name; domstate $name; domblklist $name; metadata $name https://hatui.dev/provision;"
  done
  ask virsh -c qemu:///system "$questions echo @end"
  while read -r line; do
    case $about,$line in
      domain*,@*)
        if [ -n "$state" ]; then
          case $state in 'shut off'|crashed) value=no ;; *) value=yes ;; esac
          tell "$key" domain name="${about#* }" running=$value cluster="$cluster" version="$version" id="$id" \
            address="$address" snapshots="${snapshots#,}" disks="${disks#,}"
          answered+="domain:${about#* } " failed=${failed:-$error}
        fi
        state= cluster= key= version= id= address= disks= snapshots= error= ;;
    esac
    case $about,$line in
      *,@*) about=${line#@} ;;
      domain*,'error: metadata not found'*|*,) ;;
      domain*,error:*|snapshots,error:*) error=$line ;;
      names,error:*|uuids,error:*|saved,error:*) failed=$line ;;
      volumes,error:*) [ -z "$active" ] || failed=$line ;;
      libvirt,qemu*) connected=yes ;;
      libvirt,*'<domain>kvm</domain>'*) kvm=yes ;;
      libvirt,'<baselabel '*'>+'[0-9]*) qemu=${line#*>+} qemu=${qemu%%:*} ;;
      network,Bridge:*) bridge=${line##* } ;;
      network,Autostart:*no) say manual-network ;;
      pool,State:*running) active=yes ;;
      pool,'<path>'*) folder=${line#<path>} folder=${folder%</path>*} ;;
      volumes,*)
        name=${line%% *}
        [[ " $volumes " != *" $name "* ]] || listed+="volume:$name "
        [[ " $volumes " != *" ${name%.*} "* || ! $name =~ \.hatui-new$|^hatui_.*\.(new|console|seed|iso|kernel|initrd)$ ]] ||
          say unfinished name="$name" ;;
      names,*) [[ " $names " != *" $line "* ]] || listed+="domain:$line " ;;
      saved,*) [[ " $names " != *" $line "* ]] || say saved name="$line" ;;
      uuids,*) [[ $line = *[!0-9a-f-]* ]] || uuids+=" $line" ;;
      volume*,Capacity:*)
        value=${line#*: } value=${value// /} answered+="volume:${about#* } "
        say volume name="${about#* }" size="${value%bytes}" ;;
      snapshots,*) snapshots+=,$line ;;
      domain*,'<machine '*)
        [[ $line =~ \ cluster=[\"\']([^\"\']*) ]] && cluster=${BASH_REMATCH[1]} made=yes
        [[ $line =~ \ version=[\"\']([0-9]+) ]] && version=${BASH_REMATCH[1]}
        [[ $line =~ \ host-key=[\"\']([^\"\']*) ]] && key=${BASH_REMATCH[1]}
        [[ $line =~ \ id=[\"\']([^\"\']*) ]] && id=${BASH_REMATCH[1]}
        [[ $line =~ \ address=[\"\']([^\"\']*) ]] && address=${BASH_REMATCH[1]} ;;
      domain*,vd?\ *) disks+=,${line%% *}:${line##*/} used+=("${about#* }" "$line") ;;
      domain*,*\ /*) used+=("${about#* }" "$line") ;;
      domain*,*) [ -n "$state" ] || state=$line ;;
    esac
  done < <(printf '%s\n' "$said")
  if [ -z "$connected" ] || [ "$about" != end ]; then
    [ -n "$connected" ] || ask virsh -c qemu:///system uri
    unread libvirt "$said"
    return
  fi
  # Without their disks, machines would look unfinished, and be made again.
  if [ -n "$made" ] && [ -z "$active" ]; then
    unread libvirt "the storage pool $pool is off or missing: virsh pool-start $pool"
    return
  fi
  for name in $volumes; do [ -z "$made" ] || [ ! -e "$folder/$name" ] || listed+="volume:$name "; done
  for name in $listed; do
    case $answered,$name in
      *" $name "*,*) ;;
      *,volume:*) failed="no answer about the volume ${name#*:}: virsh pool-refresh $pool" ;;
      *) failed="no answer about the machine ${name#*:}" ;;
    esac
  done
  [ -z "$failed" ] || { unread libvirt "$failed"; return; }
  other_disks
  set -- "${used[@]}"
  while [ $# != 0 ]; do
    [[ $2 != *\ /* ]] || layers "$1" "${2%% *}" "/${2#*/}"
    shift 2
  done
  if [ -n "$active" ]; then
    ask stat -f -c '%a * %S' -- "$folder"
    [[ $said =~ ^[0-9]+\ \*\ [0-9]+$ ]] && value=$((said)) || value=
    tell "$folder" pool free="$value"
  else
    usual_pool
  fi
  # Without these features of the processor, /dev/kvm is paravirtual, and boots no stock kernel.
  [ "$HOSTTYPE" != x86_64 ] || grep -qwE 'vmx|svm' /proc/cpuinfo || kvm=no
  say kvm works=$kvm architecture="$HOSTTYPE"
  logins
  [ -z "$active" ] || reachable "$qemu" "$folder"
  # The image from an installer has this prefix. Once it exists, the ISO is not needed.
  if [[ " $volumes" = *' hatui_'* && $answered != *' volume:hatui_'* ]]; then
    source_file "${probed[0]}" && installer "$qemu" "${probed[0]}"
  else
    [[ " $volumes" = *' hatui_'* ]] && value= || value=${probed[0]-}
    source_file "${value:-$folder/${volumes##* }}" volume
  fi
  # Once all machines have their system disks, they report their system and ask the mirror themselves.
  for name in $names; do
    [[ $answered != *" volume:$name.qcow2 "* || $answered = *" volume:$name-seed.iso "* ]] || continue
    [[ " $volumes" != *' hatui_'* ]] || iso_release "${probed[0]}"
    ask_mirror "$release" 8
    break
  done
  # The addresses of the bridge itself: an inactive network has none.
  [ -n "$bridge" ] || return
  ask ip -o addr show dev "$bridge"
  while read -r _ _ _ value _; do
    case $value in fe80:*) ;; */*) say network net="$value" ;; esac
  done < <(printf '%s\n' "$said")
}
# The pool that has libvirt's usual folder. virt-install names it `images`, and no second pool may have that folder.
usual_pool() {
  local name line questions='echo @libvirt;'
  ask virsh -c qemu:///system pool-list --all --name
  [ $code = 0 ] || return
  for name in $said; do [[ $name = *[!A-Za-z0-9._-]* ]] || questions+=" echo @pool $name; pool-dumpxml $name;"; done
  ask virsh -c qemu:///system "$questions echo @end"
  while read -r line; do
    case $line in
      '@pool '*) name=${line#* } ;;
      '<path>/var/lib/libvirt/images</path>') say usual-pool name="$name" ;;
    esac
  done < <(printf '%s\n' "$said")
}
# For machines that someone else has made: those that run, and each address at which they may reach this host.
guests() {
  local uuid name net
  ask virsh -c qemu:///system list --uuid --name
  [ $code = 0 ] || { unread libvirt "$said"; return; }
  while read -r uuid name; do [ -z "$uuid" ] || tell "$name" guest uuid="$uuid"; done < <(printf '%s\n' "$said")
  logins
  ask ip -o addr show scope global
  while read -r _ _ _ net _; do say network net="$net"; done < <(printf '%s\n' "$said")
}
# Whether the nodes can log in for fencing: where programs listen, and the options of sshd that keep this user out.
logins() {
  local address key value list= allowed= group_allowed= group
  ask ss -Hltn
  if [ $code = 0 ]; then
    while read -r _ _ _ address _; do list+=,$address; done < <(printf '%s\n' "$said")
    say listeners at="${list#,}"
  fi
  list=
  sshd_options
  # A block for some addresses may allow more.
  [ $code = 0 ] && ! grep -Rqsi '^\s*Match\s' /etc/ssh/sshd_config /etc/ssh/sshd_config.d || return
  while read -r key value; do
    case "$key $value" in
      'permitrootlogin no') [ "$UID" != 0 ] || list+=,$key ;;
      'pubkeyauthentication no'|"denyusers $user") list+=,$key ;;
      'strictmodes yes') [ -z "$(find -H ~ ~/.ssh -maxdepth 0 '(' -perm -002 -o -perm -020 ! -gid "$(id -g)" ')')" ] || list+=,$key ;;
      allowgroups*)
        for group in $groups; do
          if [[ $group = $value ]]; then group_allowed=yes; else group_allowed=${group_allowed:-no}; fi
        done ;;
      authorizedkeysfile*) [[ "$value " = *'.ssh/authorized_keys '* ]] || list+=,$key ;;
      allowusers*) if [[ $user = ${value%@*} ]]; then allowed=yes; else allowed=${allowed:-no}; fi ;;
    esac
  done < <(printf '%s\n' "$said")
  [ "$allowed" != no ] || list+=,allowusers
  [ "$group_allowed" != no ] || list+=,allowgroups
  say sshd obstacles="${list#,}"
}
# sshd prints its options only if it can read a host key. Any key will do.
sshd_options() {
  local work
  ask sshd -T
  [ $code != 0 ] && [ "$UID" != 0 ] && work=$(mktemp -d) || return
  ssh-keygen -q -t ed25519 -N '' -f "$work/key" </dev/null >&2 && ask sshd -T -h "$work/key"
  rm -r "$work"
}
# The room that the image or the ISO takes, and whether it can be read. A volume is read by libvirt.
source_file() { # PATH [volume]
  local size readable=yes capacity='' header
  ask stat -L -c '%b * %B' -- "$1"
  [[ $said =~ ^[0-9]+\ \*\ [0-9]+$ ]] && size=$((said)) || size=
  if is_hidden "$1"; then
    ask virsh -c qemu:///system vol-pool "$1"
    [ "$code${2-}" = 0volume ] || readable=no
  fi
  if [ -f "$1" ] && [ -r "$1" ]; then
    # The header of qcow2 begins with its magic number. Its seventh and eighth number are the size of the disk.
    header=($(timeout -k 1 $limit od -An -v -w32 -tu4 --endian=big -N32 "$1"))
    [ "${header[0]-}" != 1363560955 ] || capacity=$(((${header[6]:-0} << 32) + ${header[7]:-0}))
  fi
  tell "$1" source size="$size" capacity="$capacity" readable=$readable
  [ $readable = yes ]
}
# Whether a file is there, or may be, and only root can read it.
is_hidden() { # PATH
  [ "$UID" != 0 ] && [ ! -r "$1" ] && { [ -f "$1" ] || [[ $(stat -L -- "$1" 2>&1) = *'Permission denied' ]]; }
}
# Reports the first folder on the way that QEMU may not enter. libvirt changes the owner of a disk, but not of its folder.
reachable() { # UID FOLDER
  local user path= rest=${2#/}/
  [ "${1:-0}" != 0 ] && user=$(id -nu "$1") || return
  while [ -n "$rest" ]; do
    path+=/${rest%%/*} rest=${rest#*/}
    ! is_closed "$1" "$path" || { tell "$path" closed user="$user"; return; }
  done
}
is_closed() { # UID FOLDER
  local mode owner group
  if [ "$UID" = 0 ]; then
    ask setpriv --reuid "$1" --regid "$(id -g "$1")" --init-groups test -x "$2"
    [ "$code$said" = 1 ]
  else
    # With `+`, an access control list may allow more.
    read -r mode _ owner group _ < <(ls -dnL -- "$2")
    [[ $mode = d????????[-T]* && $mode != *+ && $owner != "$1" && ($mode != d?????[xs]* || " $(id -G "$1") " != *" $group "*) ]]
  fi
}
# The kind of an ISO, by the folders in its root.
installer() { # UID PATH
  local kind=other names
  [ -f "$2" ] && [ "$(timeout -k 1 $limit dd if="$2" bs=1 skip=32769 count=5 | tr -cd A-Z0-9)" = CD001 ] || { say installer kind=$kind; return; }
  names=$(dd if="$2" bs=2048 skip=$(($(od -An -tu4 --endian=little -j32926 -N4 "$2"))) count=8 | tr -cd 'A-Za-z._')
  case ${names,,} in *casper*) kind=ubuntu ;; *install[._]amd*) kind=debian ;; esac
  say installer kind=$kind
  # That of Ubuntu is copied to the pool.
  [ $kind != debian ] || reachable "$1" "${2%/*}"
}
# Reports the label of an ISO, and sets `release` if the ISO names its release: Ubuntu-Server 24.10 "Oracular Oriole".
iso_release() { # PATH
  local form='(Ubuntu|Debian)[^"]* [0-9][^"]*"([A-Za-z]+)'
  [ -f "$1" ] && [ -r "$1" ] || return
  say iso label="$(timeout -k 1 $limit dd if="$1" bs=1 skip=32808 count=32 | tr -cd ' -~')"
  said=$(timeout -k 1 $limit xorriso -no_rc -osirrox on -indev "stdio:$1" -concat append - /.disk/info </dev/null | head -c 200)
  [[ ! $said =~ $form ]] || release=${BASH_REMATCH[1],,}/${BASH_REMATCH[2],,}
}
# Adds the disks of the machines of others to `used`.
other_disks() {
  local uuid line name= questions=
  for uuid in $uuids; do questions+=" echo @domain; domname $uuid; domblklist $uuid;"; done
  [ -n "$questions" ] || return
  ask virsh -c qemu:///system "$questions echo @end"
  [[ $said = *@end ]] || unread libvirt "$said"
  while read -r line; do
    case $name,$line in
      *,@*) name= ;;
      # It was deleted meanwhile.
      *,'error: failed to get domain'*|*,) ;;
      *,error:*) unread libvirt "$line" ;;
      ,*) name=$line ;;
      *,*\ /*) [[ " $names " = *" $name "* ]] || used+=("$name" "$line") ;;
    esac
  done < <(printf '%s\n' "$said")
}
# The file of a disk, and its backing files. Of the machines of others, only those that this cluster could have.
layers() { # DOMAIN DEVICE PATH
  local path=$3 exists header below
  for _ in {1..200}; do
    [ ! "$path" -ef "$folder/${path##*/}" ] || path=$folder/${path##*/}
    if [ -e "$path" ] || is_hidden "$path"; then exists=yes; else exists=no; fi
    [[ " $names " != *" $1 "* && " $volumes " != *" ${path##*/} "* && $path != *.replaced-* ]] ||
      tell "$path" layer domain="$1" device="$2" exists=$exists
    if is_hidden "$path"; then
      backing_file "$1" "$2" "$path" || tell "$path" unreadable-layer domain="$1" device="$2" exists=yes
      [ -n "$below" ] || return
      path=$below
      continue
    fi
    [ -f "$path" ] && [ -r "$path" ] || return
    # The header of qcow2: magic number, version, the place of the name of the backing file in two halves, and its length.
    header=$(timeout -k 1 $limit od -An -v -w20 -tu4 --endian=big -N20 "$path") || unread libvirt "$path: unreadable"
    header=($header)
    [ "${header[0]-}" = 1363560955 ] && [ "${header[4]:-0}" -gt 0 ] && [ "${header[4]}" -lt 1024 ] || return
    below=$(timeout -k 1 $limit dd if="$path" bs=1 skip="${header[3]}" count="${header[4]}" 2>/dev/null)
    case $below in /*) path=$below ;; *) path=${path%/*}/$below ;; esac
  done
}
# Sets `below` to the backing file of a file, as libvirt reports it; to nothing if it has none. Fails if that is unknown.
backing_file() { # DOMAIN DEVICE PATH
  local line device= above= is_known=
  below=
  ask virsh -c qemu:///system domstats --state --block --backing "$1"
  while read -r line; do
    case $line in
      # QEMU has opened the whole chain of a machine that runs or is paused.
      state.state=[13]) is_known=yes ;;
      block.*.name=*) device=${line#*=} ;;
      block.*.path=*)
        [ "$device" = "$2" ] || continue
        [ "$above" != "$3" ] && [ ! "$above" -ef "$3" ] || { below=${line#*=}; return 0; }
        above=${line#*=} ;;
    esac
  done < <(printf '%s\n' "$said")
  [ -z "$is_known" ] || return 0
  ask virsh -c qemu:///system vol-dumpxml "$3"
  [ $code = 0 ] || return
  [[ $said != *'<backingStore>'* ]] || { below=${said#*<backingStore>*<path>} below=${below%%</path>*}; }
}
# The keys of nodes, with the forced command that hatui gives them.
keys() {
  local line name key form='^restrict,pty,command="[a-z./]*/hatui-fence serve ([^"]*)" (ssh-ed25519 [A-Za-z0-9+/=]+) '
  [ -r ~/.ssh/authorized_keys ] || return
  while read -r line; do
    [[ $line =~ $form ]] || continue
    key=${BASH_REMATCH[2]}
    for name in ${BASH_REMATCH[1]}; do tell "$key" key node="$name"; done
  done <~/.ssh/authorized_keys
}
