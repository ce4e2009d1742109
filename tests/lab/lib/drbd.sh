# shellcheck shell=bash
# DRBD without its kernel module, for the set `records`: the resource `store` on plain files of the first two nodes.

STORE_DISK=/var/lib/store.img

layer_drbd() {
  local root name
  root=$(disks)/common
  mkdir -p "$root/etc/drbd.d" "$root/srv/store" "$root/usr/lib/drbd"
  for name in $(node_names); do
    install -D "$(system_of "$name")/usr/sbin/drbdmeta" "$(disks)/$name/upper/usr/lib/drbd/real/drbdmeta"
  done
  install "$LAB_HOME"/drbd/{drbdsetup,drbdmeta,logger,mount.tmpfs} "$root/usr/sbin/"
  install "$LAB_HOME/drbd/drbdsetup" "$root/usr/lib/drbd/drbdsetup-84"
  # Without the versions of this host's symbols, so that an older C library loads it too.
  cc -D_GNU_SOURCE -fno-builtin -shared -fPIC -nostdlib -o "$root/usr/lib/drbd/proc-drbd.so" "$LAB_HOME/drbd/proc-drbd.c" \
    -Wl,--no-as-needed -l:libdl.so.2
  printf '/usr/lib/drbd/proc-drbd.so\n' >"$root/etc/ld.so.preload"
  # Nothing of the host's own configuration is included.
  printf 'global { usage-count no; }\ninclude "drbd.d/store.res";\n' >"$root/etc/drbd.conf"
  # As on a provisioned cluster: the packaged handler does not understand Pacemaker 2.1.7 and later.
  install -D "$LAB_HOME/../../crates/provision/src/plan/fence-peer.sh" "$root/usr/local/lib/crm-fence-peer.sh"
  sed "s|/dev/lab/store|$STORE_DISK|; s|/usr/lib/drbd/crm-fence-peer|/usr/local/lib/crm-fence-peer|" \
    "$LAB_HOME/../vm/store.res" >"$root/etc/drbd.d/store.res"
}

# Below the switch, so that it ends with the lab.
drbd_kernel_start() {
  setsid env -i --default-signal -C "$LAB_DIR" PATH="$NODE_PATH" PYTHONPATH="$LAB_HOME/drbd" \
    nsenter -t "$(switch_pid)" -n -p -- python3 -B -m drbd_kernel </dev/null >>"$LAB_DIR/log/drbd.log" 2>&1 &
  wait_for 30 "the stand-in for DRBD to listen" test -S "$LAB_DIR/power/drbd.sock"
}

# Both copies begin in the same generation, which skips the initial sync.
prepare_records() {
  local name
  for name in ha-node-1 ha-node-2; do
    in_node "$name" sh -ec "truncate -s 4M $STORE_DISK
      drbdmeta 0 v08 $STORE_DISK internal create-md
      drbdmeta 0 v08 $STORE_DISK internal set-gi 5EED5EED5EED5EE0:0:0:0:1:1" >>"$LAB_DIR/log/$name/drbd.log" 2>&1 || return 1
  done
}

write_record() { in_node "$1" drbdsetup lab-write 0 "$2"; }
# From the disk, so also of a node that is off.
print_records() { head -c 65536 "$(disks)/$1/upper$STORE_DISK" | tr -d '\0'; }
