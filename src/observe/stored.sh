# Prints what a node has on its disks, also while no daemon runs: hatui-stored NONCE [peers]. Changes nothing. Needs root.
#   @hatui NONCE cib bytes=N                         the CIB, else its file
#   @hatui NONCE corosync qdevice=yes|no two_node=yes|no
#   @hatui NONCE drbd bytes=N                        the options fencing and quorum of each resource
#   @hatui NONCE gi resource=… volume=N set=…        generation identifiers and flags; with DRBD 9 one set for each peer
#   @hatui NONCE unread resource=… bytes=N           why its metadata cannot be read
# With `peers`, also the signs of life of other nodes:
#   @hatui NONCE answers address=…                   an address of Corosync that answers a ping
#   @hatui NONCE power node=… device=… rc=N          the exit code of the action `status` of a fence device
#   @hatui NONCE replicated resource=… until=SECONDS the last moment at which DRBD is known to have been connected
#   @hatui NONCE bye
set -f
nonce=$1 conf=/etc/corosync/corosync.conf
say() { printf '@hatui %s %s\n' "$nonce" "$1"; }
frame() { printf '@hatui %s %s bytes=%d\n%s\n' "$nonce" "$1" "${#2}" "$2"; }
is_configured() { if grep -qsE "^[[:space:]]*$1" $conf; then echo yes; else echo no; fi; }
exec </dev/null
[ "$UID" = 0 ] || { echo 'needs root' >&2; exit 77; }

metadata() { # RESOURCE
  local volume sets set volumes xml
  xml=$(drbdadm dump-xml "$1")
  # A node without a disk for it has none.
  volumes=$(printf '%s\n' "$xml" | awk -F '"' -v own="$HOSTNAME" '
    /<host name=/ { is_own = $2 == own } /<\/host>/ { is_own = 0 } /<volume vnr=/ { number = $2 }
    is_own && /<disk>\// { print number }')
  # A resource with `floating` names no host.
  [ -n "$volumes" ] || [[ $(drbdadm sh-ll-dev "$1") != /* ]] ||
    volumes=$(printf '%s\n' "$xml" | awk -F '"' '/<volume vnr=/ && !seen[$2]++ { print $2 }')
  for volume in $volumes; do
    sets=$(drbdadm get-gi "$1/$volume" 2>&1)
    [[ $sets =~ [0-9A-F]{16}: ]] || frame "unread resource=$1" "$sets"
    for set in $sets; do
      [[ ! $set =~ ^[0-9A-F]{16}:[0-9A-F:]+$ ]] || say "gi resource=$1 volume=$volume set=$set"
    done
  done
}

# The last change of the connection in the kernel's log. If that established it, it lasted to the end of that boot.
last_replication() { # RESOURCE
  local boot line minor states='(Connected|SyncSource|Verify[ST])'
  minor=$(drbdadm sh-minor "$1" | head -n 1)
  for boot in 0 -1 -2 -3 -4 -5 -6 -7 -8 -9; do
    line=$(journalctl -qk -b $boot -o short-unix | grep -E "(drbd $1|block drbd$minor)[: ].*conn\( ($states -> |[A-Za-z]+ -> $states )" | tail -n 1)
    [ -n "$line" ] || continue
    [[ ! $line =~ conn\(\ [A-Za-z]+\ -\>\ $states ]] || line=$(journalctl -q -b $boot -o short-unix -n 1)
    say "replicated resource=$1 until=${line%%.*}"
    return
  done
}

# Sets `value` to an attribute of the element in a line.
attribute() { # LINE NAME
  value=
  [[ $1 =~ \ $2=\"([^\"]*) ]] || return
  value=${BASH_REMATCH[1]//&quot;/\"}
  value=${value//&lt;/<} value=${value//&gt;/>} value=${value//&apos;/\'} value=${value//&amp;/\&}
}

# Asks a device for the power of each other node that it names. Its parameters stay on this node, and out of `ps`.
ask_device() {
  local entry node plug plugs
  # These cut a node off its disks or network, or wait for it: their status is not its power.
  case $agent in */* | fence_scsi | fence_mpath | fence_sbd | fence_kdump | fence_watchdog | fence_ifmib | fence_brocade | fence_heur*) return ;; esac
  # Like Pacemaker, ask a device that names no node for its list.
  if [ -z "$host_map$host_list$own_plug" ]; then
    for node in $(printf '%saction=list\n' "$parameters" | timeout -k 1 10 "$agent" | cut -d, -f1); do
      [[ $cib != *" uname=\"$node\""* ]] || host_list+=" $node"
    done
  fi
  for entry in ${host_map:-${host_list//,/ }}; do
    node=${entry%%[:=]*} plugs=${entry#*[:=]}
    [ "$node" != "$HOSTNAME" ] || continue
    [ -n "$host_map" ] || plugs=${own_plug:-$node}
    for plug in ${plugs//,/ }; do
      {
        printf '%splug=%s\nport=%s\naction=status\n' "$parameters" "$plug" "$plug" | timeout -k 1 25 "$agent" >/dev/null
        say "power node=$node device=$device rc=$?"
      } &
    done
  done
}
ask_devices() {
  local line name device=''
  while IFS= read -r line; do
    case $device,$line in
      *'<primitive '*'class="stonith"'*)
        attribute "$line" id && device=$value
        attribute "$line" type
        agent=$value parameters='' host_list='' host_map='' own_plug='' ;;
      *'<primitive '*) device='' ;;
      ?*,*'<nvpair '*)
        attribute "$line" name && name=$value
        attribute "$line" value
        [ "$value" != lrm:// ] || value=$(<"/var/lib/pacemaker/lrm/secrets/$device/$name")
        case $name in
          pcmk_host_list) host_list=$value ;;
          pcmk_host_map) host_map=${value//;/ } ;;
          plug | port) own_plug=$value ;;
          pcmk_* | action | option | delay) ;;
          *) parameters+=$name=$value$'\n' ;;
        esac ;;
      *'</primitive>'*)
        [[ -z $device || $agent != fence_* ]] || ask_device
        device='' ;;
    esac
  done < <(printf '%s\n' "$cib")
}
ping_peers() {
  local address
  while read -r address; do
    address=$(getent ahosts "$address" | awk '{ print $1; exit }')
    [[ -z $address || $(ip -o route get "$address") = local\ * ]] ||
      { ping -n -q -c 1 -W 2 -- "$address" >/dev/null && say "answers address=$address"; } &
  done < <(sed -n 's/^[[:space:]]*ring[0-7]_addr:[[:space:]]*//p' $conf)
}

exec 2>/dev/null
cib=$(timeout -k 1 15 cibadmin -Q) || cib=$(cat /var/lib/pacemaker/cib/cib.xml)
[ -z "$cib" ] || frame cib "$cib"
say "corosync qdevice=$(is_configured 'device[[:space:]]*\{') two_node=$(is_configured 'two_node:[[:space:]]*1')"
resources=
# Also without a CIB: the node that has lost its own can have the newest copy.
if type -P drbdadm >/dev/null; then
  resources=$(drbdadm sh-resources) || frame 'unread resource=all' 'drbdadm cannot read its configuration'
  frame drbd "$(drbdadm dump | grep -E '^(common|resource) |^[[:space:]]*(fencing|quorum)[[:space:]]')"
fi
for resource in $resources; do metadata "$resource"; done
if [ "${2-}" = peers ]; then
  ask_devices
  ping_peers
  for resource in $resources; do last_replication "$resource"; done
  wait
fi
say bye
