# shellcheck shell=bash
# Prints who this machine is, and which nodes its corosync.conf lists. It needs no root. The first word of a line is its kind.
conf=/etc/corosync/corosync.conf
echo "host $(uname -n)"
echo "uid $UID"
ip -o addr show | awk '{ sub("/.*", "", $4); print "address", $4 }'
[ -r $conf ] || exit 0
awk '{ print "conf", $0 }' $conf
# A ring address is a name or a number, and the node's own tables give the other.
awk '$1 ~ /^ring[0-7]_addr:/ { sub(/\r$/, ""); sub(/^[^:]*:[ \t]*/, ""); print $1 }' $conf | while read -r ring; do
  { timeout 2 getent hosts -- "$ring" | awk -v ring="$ring" '{ print "ring", ring, $1, $2 }'; } &
done
wait
