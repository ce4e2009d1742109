#!/bin/bash
# Serves one login of stand_in_nodes.py on its standard streams, in new namespaces: stand_in_node.sh node-N|10.0.0.N KEY
set -eu
number=${1##*[-.]} key=$2 tools=$(dirname "$0")/stand_in_tools.sh
[ "$number" -le "$MEMBERS" ]
hostname "node-$number"
ip link set lo up
ip link add eth0 address "02:00:00:00:00:$(printf %02x "$number")" type veth peer name switch
ip address add "10.0.0.$number/16" dev eth0
ip link set eth0 up
ip link set switch up

mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /run
mkdir -p /run/{sshd,sbin,etc,systemd/system,systemd/timesync}
touch /run/systemd/timesync/synchronized
printf '%032d\n' "$number" >/run/etc/machine-id
printf '00000000-0000-0000-0000-%012d\n' "$number" >/run/boot_id
mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
for node in $(seq "$NODES"); do echo "10.0.0.$node node-$node"; done >/run/etc/hosts
cp "$tools" /run/tools
stand_ins=(corosync-{cfgtool,cmapctl,quorumtool} crm_node dd drbdadm fence_xvm journalctl lsblk modinfo stonith_admin systemctl wipefs)
[ -n "${CIB_file-}" ] || stand_ins+=(cibadmin)
for tool in "${stand_ins[@]}"; do ln -s /run/tools "/run/sbin/$tool"; done
mount -t overlay overlay -o lowerdir=/run/sbin:/usr/sbin /usr/sbin
mount -t overlay overlay -o lowerdir=/run/etc:/etc /etc
for folder in /dev/shm /etc/corosync /etc/drbd.d /var/lib/pacemaker /var/log; do [ ! -d $folder ] || mount -t tmpfs tmpfs $folder; done

exec /usr/sbin/sshd -i -f /dev/null -h "$key" -o "AuthorizedKeysFile $key.pub" -o 'StrictModes no' -o 'MaxSessions 30' \
  -o "SetEnv HOME=/run NODES=$NODES MEMBERS=$MEMBERS DISKS=$DISKS CIB_file=${CIB_file-}"
