# Makes a cloud image with the installer of Debian, without a question. Written by hatui.
#   install-image ISO POOL IMAGE BYTES NETWORK kvm|qemu, with the answers for the installer on standard input
# The image gets its name last: one with that name is complete.
set -euo pipefail
iso=$1 pool=$2 image=$3 size=$4 network=$5 kind=$6
export LIBVIRT_DEFAULT_URI=qemu:///system
name=${image%.*} new=$image.new
log=/var/log/libvirt/qemu/$name-console.log
[ -r "$iso" ] || { echo "cannot read the installer $iso" >&2; exit 66; }

work=$(mktemp -d)
clean() {
  virsh -q destroy "$name" 2>/dev/null || true
  virsh -q vol-delete --pool "$pool" "$new" 2>/dev/null || true
}
trap 'clean >/dev/null; rm -rf "$work"' EXIT
clean
cat >"$work/preseed.cfg"
virsh -q vol-create-as "$pool" "$new" "$size" --format qcow2
disk=$(virsh -q vol-path --pool "$pool" "$new")
: >"$log"
pools=$(virsh -q pool-list --all --name)
code=0
virt-install --name "$name" --transient --virt-type "$kind" --machine pc --memory 2048 --vcpus 1 --osinfo debian11 \
  --disk "path=$disk,format=qcow2,bus=virtio,cache=unsafe" --network "network=$network,model=virtio" \
  --location "$iso,kernel=install.amd/vmlinuz,initrd=install.amd/initrd.gz" --initrd-inject "$work/preseed.cfg" \
  --extra-args 'auto=true priority=critical DEBIAN_FRONTEND=text mitigations=off console=ttyS0 --- console=ttyS0' \
  --graphics none --serial "pty,log.file=$log" --noautoconsole --noreboot --quiet 2>"$work/said" || code=$?
# virt-install defines a pool for the folder of the ISO. Its files stay.
for one in $(virsh -q pool-list --all --name | grep -vxF "$pools"); do
  [[ $(virsh pool-dumpxml "$one") != *"<path>${iso%/*}</path>"* ]] || virsh -q "pool-destroy $one; pool-undefine $one"
done
[ $code = 0 ] || { cat "$work/said"; grep -m 1 ERROR "$work/said"; exit 1; }

# The last words on the console, without control sequences.
last() { tail -c 4000 "$log" | sed 's/\x1b[[(][0-9;?]*[A-Za-z]//g' | tr -d '\r' | grep -a '[a-z]' | tail -n "$1" || true; }
before=
while virsh -q domstate "$name" >/dev/null 2>&1; do
  line=$(last 1)
  [ "$line" = "$before" ] || printf '%s\n' "$line"
  if [[ $line = "$before" && $line =~ Prompt:|Press\ enter ]] || [ $SECONDS -gt 5400 ]; then break; fi
  before=$line
  sleep 5
done
if virsh -q domstate "$name" >/dev/null 2>&1 || ! grep -aq 'reboot: Power down' "$log"; then
  last 20
  echo "the installation did not finish: see $log" >&2
  exit 1
fi
sync "$disk"
mv "$disk" "${disk%.new}"
virsh -q pool-refresh "$pool"
rm "$log"
