# The steps of the units of the NFS share: sh nfs-share.sh start|stop.
# shellcheck shell=sh disable=SC2154 # The line before this one sets `address`.
case $1 in
  start)
    # Clients reclaim their locks only from a server with the same host name. This process has a name of its own.
    echo "$address" >/proc/sys/kernel/hostname || exit
    # The address arrives after the server, which must listen on it before that.
    case $address in *:*) family=ipv6 ;; *) family=ipv4 ;; esac
    setting=/proc/sys/net/$family/ip_nonlocal_bind
    before=$(cat $setting) && echo 1 >$setting || exit
    trap 'echo "$before" >$setting' EXIT
    /usr/sbin/rpc.nfsd --host "$address"
    ;;
  stop)
    # An upgrade restarts the server, and with it the share. A stop would cancel that start.
    ! systemctl list-jobs --no-legend hatui-nfs.service | grep -qw restart || exit 0
    # While Pacemaker itself stops, systemd holds back each job that is ordered before it.
    systemctl stop --job-mode=ignore-dependencies nfs-server.service &&
      systemctl stop --job-mode=ignore-dependencies nfs-mountd.service nfsdcld.service
    ;;
  *) exit 64 ;;
esac
