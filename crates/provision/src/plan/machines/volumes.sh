# Changes the volumes of a pool through libvirt, for a user who cannot open their files.
#   copy-image IMAGE FORMAT PATH BYTES POOL
#   set-aside PATH NEW-PATH POOL
#   delete PATH POOL
# libvirt cannot rename. While a copy is incomplete, an empty volume has its name with the suffix .hatui-new.
set -euo pipefail

virsh() { command virsh -q -c qemu:///system "$@"; }
die() { echo "$*" >&2; exit 1; }
exists() { # PATH POOL
  local list
  list=$(virsh vol-list "$2") || exit
  [[ $list = *" ${1##*/} "* ]]
}
delete() { ! exists "$1" "$2" || virsh vol-delete --pool "$2" "${1##*/}"; } # PATH POOL

begin() { # PATH POOL
  target=$1 pool=$2 converted=
  if exists "$target.hatui-new" "$pool"; then discard; fi
  ! exists "$target" "$pool" || die "$target exists"
  virsh vol-create-as "$pool" "${target##*/}.hatui-new" 0 --format raw
  trap discard EXIT
}
discard() {
  rm -f "$converted"
  delete "$target" "$pool"
  delete "$target.hatui-new" "$pool"
}
finish() {
  sync
  trap - EXIT
  delete "$target.hatui-new" "$pool"
  sync
}

# The copy needs no backing file, unlike that of vol-clone.
copy() { # PATH
  echo "<volume><name>${target##*/}</name><capacity>0</capacity><target><format type='qcow2'/></target></volume>" |
    virsh vol-create-from "$pool" /dev/stdin "$1"
}

copy-image() {
  begin "$3" "$5"
  if virsh vol-pool "$1" >/dev/null 2>&1; then
    copy "$1"
    virsh vol-resize --pool "$pool" "${target##*/}" "$4"
  else
    converted=$(mktemp -p /var/tmp hatui-image.XXXXXX)
    qemu-img convert -f "$2" -O qcow2 "$1" "$converted"
    qemu-img resize -q -f qcow2 "$converted" "$4"
    virsh vol-create-as "$pool" "${target##*/}" "$4" --format qcow2
    virsh vol-upload --pool "$pool" "${target##*/}" "$converted"
    rm "$converted"
  fi
  finish
}

set-aside() {
  exists "$1" "$3" || die "$1 does not exist"
  if exists "$2" "$3" && ! exists "$2.hatui-new" "$3"; then
    die "$2 exists, and $1 is intact. If it is the copy of an interrupted run: virsh vol-delete --pool $3 ${2##*/}"
  fi
  begin "$2" "$3"
  copy "$1"
  finish
  delete "$1" "$pool"
}

case $1 in copy-image | set-aside | delete) "$@" </dev/null ;; *) exit 64 ;; esac
