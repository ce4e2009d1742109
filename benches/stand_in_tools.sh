#!/bin/bash
# The tools of stand_in_node.sh that would need a daemon or a disk. It answers as the tool by whose name it is called.
own=${HOSTNAME#node-}
case ${0##*/},${CIB_file:+running} in
  crm_node,running) echo "$HOSTNAME" ;;
  corosync-quorumtool,running)
    printf '%s\n' 'Quorum information' ------------------ "Date:             $(date '+%a %b %e %T %Y')" \
      'Quorum provider:  corosync_votequorum' "Nodes:            $MEMBERS" "Node ID:          $own" 'Ring ID:          1.9' \
      'Quorate:          Yes' '' 'Votequorum information' ---------------------- "Expected votes:   $NODES" \
      "Highest expected: $NODES" "Total votes:      $MEMBERS"
    if [ "$NODES" = 2 ]; then
      printf '%s\n' 'Quorum:           1' 'Flags:            2Node Quorate WaitForAll'
    else
      printf '%s\n' "Quorum:           $((NODES / 2 + 1))" 'Flags:            Quorate'
    fi
    printf '%s\n' '' 'Membership information' ---------------------- '    Nodeid      Votes Name'
    for node in $(seq "$MEMBERS"); do echo "         $node          1 node-$node"; done | sed "s/node-$own\$/& (local)/"
    ;;
  corosync-cfgtool,running)
    echo "Local node ID $own, transport knet"
    [ "$1" = -n ] || printf 'LINK ID 0 udp\n\taddr\t= 10.0.0.%s\n\tstatus:\n' "$own"
    for node in $(seq "$NODES"); do
      case $1,$node,$((node <= MEMBERS)) in
        -n,"$own",1 | -n,*,0) ;;
        -n,*) printf 'nodeid: %s reachable\n   LINK: 0 udp (10.0.0.%s->10.0.0.%s) enabled connected mtu: 1446\n\n' "$node" "$own" "$node" ;;
        *,"$own",1) printf '\t\tnodeid:          %s:\tlocalhost\n' "$node" ;;
        *,0) printf '\t\tnodeid:          %s:\tdisconnected\n' "$node" ;;
        *) printf '\t\tnodeid:          %s:\tconnected\n' "$node" ;;
      esac
    done
    ;;
  corosync-*,) echo 'Cannot initialize CMAP service' >&2; exit 1 ;;
  cibadmin,) [ "$1" = --version ] || exit 102; crm_mon --version ;;
  stonith_admin,running) [ "$1" != --list ] || echo fence ;;
  systemctl,running)
    [ "$1" != show ] || printf 'Names=%s.service\nLoadState=loaded\nActiveState=active\nUnitFileState=enabled\n\n' corosync pacemaker
    ;;
  modinfo,) echo 8.4.11 ;;
  lsblk,)
    for disk in $(seq "$DISKS"); do
      printf 'KNAME="disk%s" PKNAME="" PATH="/dev/disk%s" TYPE="disk" SIZE="%s" RO="0" SERIAL="%s" PARTTYPE="" MOUNTPOINTS=""\n' \
        "$disk" "$disk" $((8 << 30)) "$own-$disk"
    done
    ;;
  # Any bytes without a signature are a blank disk.
  dd,*) exec /bin/dd "${@/#if=\/dev\/disk*/if=$0}" ;;
esac
