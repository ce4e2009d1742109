# shellcheck shell=bash
# Prints what a node has on its disks, also while no daemon runs: hatui-stored NONCE [peers]. Changes nothing. Needs root.
#   @hatui NONCE cib written=SECONDS bytes=N         the CIB, else its file
#   @hatui NONCE corosync [at_boot=UNIT,…] [sum=…] bytes=N   corosync.conf, without a key; the enabled units; the checksum of the authkey
#   @hatui NONCE drbd bytes=N                        the options for fencing and quorum of each resource
#   @hatui NONCE layout resource=… own=… disk=yes|no bytes=N   its XML, without options; the name of this node; whether it has a disk
#   @hatui NONCE file resource=… suspended=… bytes=N the path of its file, if the quorum options there can be edited
#   @hatui NONCE gi resource=… volume=N [peer=…] bytes=N   the answer of `drbdadm get-gi`, also an error
#   @hatui NONCE unread resource=all bytes=N         why the resources are unknown
#   @hatui NONCE mounted resource=…
# With `peers`, also the signs of life of other nodes:
#   @hatui NONCE own address=…                       an address of Corosync on this node
#   @hatui NONCE answers address=…                   another one, which answers a ping
#   @hatui NONCE minor resource=… number=N           the device by which DRBD 8.4 names it in the log
#   @hatui NONCE boot ended=SECONDS bytes=N          the last changes of DRBD's connections in the kernel's log; newest boot first
#   @hatui NONCE bye
set -f
conf=/etc/corosync/corosync.conf
exec </dev/null
[ "$UID" = 0 ] || { echo 'needs root' >&2; exit 77; }

corosync_conf() {
  local at_boot='' sum unit
  sum=$(sha256sum /etc/corosync/authkey)
  for unit in corosync corosync-qdevice pacemaker; do
    ! systemctl is-enabled $unit >/dev/null 2>&1 || at_boot+=${at_boot:+,}$unit
  done
  frame "corosync${at_boot:+ at_boot=$at_boot}${sum:+ sum=${sum:0:16}}" "$(grep -avE '^[[:space:]]*key[[:space:]]*:' $conf)"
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

words_after() { grep -o "$1[^\" ]*\"" | cut -d '"' -f 2 | sort -u; } # PREFIX

# Asks for each volume and each peer that may exist. Which answers count, and whether one is missing, follows from the layout.
generations() { # RESOURCE XML
  local volume peer
  for volume in $(printf '%s\n' "$2" | words_after 'vnr="'); do
    for peer in '' $(printf '%s\n' "$2" | words_after 'host name="'); do
      [ "$peer" = "$HOSTNAME" ] ||
        frame "gi resource=$1 volume=$volume${peer:+ peer=$peer}" "$(drbdadm get-gi "$1${peer:+:$peer}/$volume" 2>&1)"
    done
  done
}

metadata() { # RESOURCE
  local xml disk=no device
  # One of the options is the shared secret. drbdadm never closes the element of a `template-file`.
  xml=$(drbdadm dump-xml "$1" | grep -avF -e '<option ' -e '<template ')
  [[ $(drbdadm sh-ll-dev "$1") != */* ]] || disk=yes
  frame "layout resource=$1 own=$HOSTNAME disk=$disk" "$xml"
  resource_file "$1" "$xml"
  [ $disk = no ] || generations "$1" "$xml"
  for device in $(drbdadm sh-dev "$1"); do
    ! grep -q "^$device " /proc/mounts || say "mounted resource=$1"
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
  done < <(sed -n 's/[[:space:]]*$//; s/^[[:space:]]*ring[0-7]_addr:[[:space:]]*//p' $conf)
}

exec 2>/dev/null
cib=$(timeout -k 1 15 cibadmin -Q) || cib=$(cat /var/lib/pacemaker/cib/cib.xml)
written=
# Pacemaker writes this time in the zone of the node, so only the node can convert it.
[[ ! $cib =~ cib-last-written=\"([^\"]*) ]] || written=$(unset TZ; date -d "${BASH_REMATCH[1]}" +%s)
[ -z "$cib" ] || frame "cib${written:+ written=$written}" "$cib"
corosync_conf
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
