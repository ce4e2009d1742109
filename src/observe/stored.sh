# Prints what a node has on its disks, also while no daemon runs: hatui-stored NONCE [peers]. Changes nothing. Needs root.
#   @hatui NONCE cib written=SECONDS bytes=N         the CIB, else its file
#   @hatui NONCE corosync qdevice=… two_node=… wait_for_all=… tie_breaker=… weighted=… at_boot=… device_votes=N     yes or no, but for the last
#   @hatui NONCE drbd bytes=N                        the options for fencing and quorum of each resource
#   @hatui NONCE host resource=… node=… disk=yes|no  a node of the resource
#   @hatui NONCE file resource=… suspended=… bytes=N the path of its file, if the quorum options there can be edited
#   @hatui NONCE gi resource=… volume=N [peer=…] set=…   generation identifiers and flags; with DRBD 9 one set for each peer
#   @hatui NONCE unread resource=… bytes=N           why its metadata cannot be read
#   @hatui NONCE mounted resource=…
#   @hatui NONCE mount resource=… bytes=N            a mount point of the whole file system; a bound subfolder is none
# With `peers`, also the signs of life of other nodes:
#   @hatui NONCE own address=…                       an address of Corosync on this node
#   @hatui NONCE answers address=…                   another one, which answers a ping
#   @hatui NONCE minor resource=… number=N           the device by which DRBD 8.4 names it in the log
#   @hatui NONCE boot ended=SECONDS bytes=N          the last changes of DRBD's connections in the kernel's log; newest boot first
#   @hatui NONCE bye
set -f
conf=/etc/corosync/corosync.conf
is_configured() { if grep -qsE "^[[:space:]]*$1" $conf; then echo yes; else echo no; fi; }
exec </dev/null
[ "$UID" = 0 ] || { echo 'needs root' >&2; exit 77; }

votes() {
  local two_node waits device at_boot=no
  two_node=$(is_configured 'two_node:[[:space:]]*1') waits=$(is_configured 'wait_for_all:[[:space:]]*1')
  [ "$(is_configured wait_for_all:)" = yes ] || waits=$two_node
  device=$(sed -n 's/^[[:space:]]*votes:[[:space:]]*\([0-9]*\).*/\1/p' $conf | head -n 1)
  [[ -n $device || $(is_configured 'algorithm:[[:space:]]*lms') = no ]] || device=$(($(grep -c '^[[:space:]]*ring0_addr:' $conf) - 1))
  ! systemctl is-enabled pacemaker >/dev/null || at_boot=yes
  say "corosync qdevice=$(is_configured 'device[[:space:]]*\{') two_node=$two_node wait_for_all=$waits \
tie_breaker=$(is_configured 'auto_tie_breaker:[[:space:]]*1') \
weighted=$(is_configured 'quorum_votes:[[:space:]]*([02-9]|1[0-9])') at_boot=$at_boot device_votes=${device:-1}"
}

# The file can be edited if it has this resource alone, and all its quorum options on lines of their own.
resource_file() { # RESOURCE XML
  local file count suspended=no option='^[[:space:]]*quorum(-minimum-redundancy)?[[:space:]]+[a-z0-9]+;'
  [[ $options = *quorum* && $2 =~ conf-file-line=\"(/[^\"]*):[0-9]+\" ]] || return
  file=${BASH_REMATCH[1]}
  count=$(drbdadm -d dump "$1" | grep -cE "$option")
  [[ $count != 0 && $(grep -cE "$option" "$file") = "$count" ]] || return
  [ "$(grep -cE '^[[:space:]]*(resource|common)[[:space:]{]' "$file")" = 1 ] || return
  ! grep -qF '# hatui-survive: was' "$file" || suspended=yes
  frame "file resource=$1 suspended=$suspended" "$file"
}

generations() { # RESOURCE VOLUME [PEER]
  local sets set
  sets=$(drbdadm get-gi "$1${3:+:$3}/$2" 2>&1)
  [[ $sets =~ [0-9A-F]{16}: ]] || frame "unread resource=$1" "$sets"
  for set in $sets; do
    [[ ! $set =~ ^[0-9A-F]{16}:[0-9A-F:]+$ ]] || say "gi resource=$1 volume=$2${3:+ peer=$3} set=$set"
  done
}

metadata() { # RESOURCE
  local volume volumes xml host disk device root directory details peers=()
  xml=$(drbdadm dump-xml "$1")
  while read -r host disk; do
    say "host resource=$1 node=$host disk=$disk"
    [[ $host = "$HOSTNAME" || $disk = no ]] || peers+=("$host")
  done < <(printf '%s\n' "$xml" | awk -F '"' '
    /<host name="[^" ]*">$/ { host = $2; disk = "no" } /<disk>\// { disk = "yes" }
    /<\/host>/ && host != "" { if (!seen[host]++) print host, disk; host = "" }')
  # Only DRBD 9 has more than two hosts, and can be asked for one peer.
  [[ ${#peers[@]} -gt 0 && $xml = *'<connection>'*'<connection>'* ]] || peers=('')
  resource_file "$1" "$xml"
  # A node without a disk for it has none.
  volumes=$(printf '%s\n' "$xml" | awk -F '"' -v own="$HOSTNAME" '
    /<host name=/ { is_own = $2 == own } /<\/host>/ { is_own = 0 } /<volume vnr=/ { number = $2 }
    is_own && /<disk>\// { print number }')
  # A resource with `floating` names no host.
  [ -n "$volumes" ] || [[ $(drbdadm sh-ll-dev "$1") != /* ]] ||
    volumes=$(printf '%s\n' "$xml" | awk -F '"' '/<volume vnr=/ && !seen[$2]++ { print $2 }')
  for volume in $volumes; do
    for host in "${peers[@]}"; do generations "$1" "$volume" "$host"; done
  done
  for device in $(drbdadm sh-dev "$1"); do
    grep -q "^$device " /proc/mounts || continue
    say "mounted resource=$1"
    while read -r _ _ _ root directory details; do
      [[ $root != / || $details != *" - "*" $device "* ]] || frame "mount resource=$1" "${directory//\\040/ }"
    done </proc/self/mountinfo
  done
}

connection_log() {
  local boot last resource
  for resource in $resources; do say "minor resource=$resource number=$(drbdadm sh-minor "$resource" | head -n 1)"; done
  for boot in 0 -1 -2 -3 -4 -5 -6 -7 -8 -9; do
    last=$(journalctl -q -b $boot -o short-unix -n 1)
    [[ $last =~ ^[0-9]+ ]] || return
    frame "boot ended=${BASH_REMATCH[0]}" "$(timeout 5 journalctl -qk -b $boot -o short-unix | grep -F 'conn( ' | tail -n 500)"
  done
}

ping_peers() {
  local address
  while read -r address; do
    address=$(getent ahosts "$address" | awk '{ print $1; exit }')
    [ -n "$address" ] || continue
    if [[ $(ip -o route get "$address") = local\ * ]]; then
      say "own address=$address"
    else
      { ping -n -q -c 1 -W 2 -- "$address" >/dev/null && say "answers address=$address"; } &
    fi
  done < <(sed -n 's/^[[:space:]]*ring[0-7]_addr:[[:space:]]*//p' $conf)
}

exec 2>/dev/null
cib=$(timeout -k 1 15 cibadmin -Q) || cib=$(cat /var/lib/pacemaker/cib/cib.xml)
written=
# Pacemaker writes this time in the zone of the node, so only the node can convert it.
[[ ! $cib =~ cib-last-written=\"([^\"]*) ]] || written=$(unset TZ; date -d "${BASH_REMATCH[1]}" +%s)
[ -z "$cib" ] || frame "cib${written:+ written=$written}" "$cib"
votes
resources=
# Also without a CIB: the node that has lost its own can have the newest copy.
if type -P drbdadm >/dev/null; then
  resources=$(drbdadm sh-resources) || frame 'unread resource=all' 'drbdadm cannot read its configuration'
  # With -d, each resource has the options of `common` too.
  options=$(drbdadm -d dump | grep -E '^(common|resource) |^[[:space:]]*(fencing|quorum|quorum-minimum-redundancy)[[:space:]]')
  frame drbd "$options"
fi
for resource in $resources; do metadata "$resource"; done
if [ "${2-}" = peers ]; then
  ping_peers
  # The answers to the pings must not end up inside a frame.
  log=$([ -z "$resources" ] || connection_log)
  wait
  [ -z "$log" ] || printf '%s\n\n' "$log"
fi
say bye
