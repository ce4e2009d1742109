# shellcheck shell=bash
# Virtual machines as nodes: replaces functions of tests/lab/lib in a lab started with --machines.
VM_HOME=$LAB_HOME/../vm
PATIENCE=10 # factor for all timeouts: the processors are emulated
PAUSE=2 # s between two looks: each costs an emulated node a second of its time
OP_TIMEOUT=90s
MONITOR=60s # each monitor costs an emulated node seconds
TOKEN=5000 # ms; with a shorter token a busy host loses nodes
POWER_PORT=7700

check_machines() {
  local tool missing=()
  for tool in qemu-system-x86_64 qemu-img mmdebstrap mkfs.ext4; do command -v "$tool" >/dev/null || missing+=("$tool"); done
  [ ${#missing[@]} = 0 ] || skip "not installed: ${missing[*]} (Debian: qemu-system-x86 qemu-utils mmdebstrap e2fsprogs)"
  [ -c /dev/net/tun ] || skip "virtual machines need /dev/net/tun"
}

# Starts the qemu process of a node below the switch, so that it ends with the lab.
boot_node() {
  setsid env -i --default-signal PATH="$NODE_PATH" HATUI_VM_ACCEL="${HATUI_VM_ACCEL:-tcg}" \
    nsenter -t "$(switch_pid)" -m -n -p -- /bin/bash "$VM_HOME/machine-init" "$(number_of "$1")" "$LAB_DIR" \
    </dev/null >>"$LAB_DIR/log/$1/boot.log" 2>&1 9>&- &
}
booted() { ask_node "$1" true; }

# The lab keeps one ssh connection per node: a login on an emulated machine takes a second.
machine_ssh() {
  ${become:-} nsenter --net="/proc/$(switch_pid)/ns/net" -- ssh -F "$LAB_DIR/ssh/config" -o ControlMaster=auto -o ControlPersist=30 \
    -o "ControlPath=$RUN/ssh-%n" -o ServerAliveInterval=3 -o ServerAliveCountMax=2 -o ConnectTimeout=5 -o LogLevel=ERROR "$@"
}
in_node() {
  local name=$1 terminal=-T
  pid_lives "$name" || die "$name is off"
  shift
  if [ -t 0 ]; then terminal=-t; fi
  machine_ssh $terminal "$name" "$(printf '%q ' env LC_ALL=C.UTF-8 "$@")"
}
ask_node() {
  pid_lives "$1" && [ ! -e "$RUN/$1.frozen" ] || return 1
  local name=$1
  shift
  become=timeout_of_a_question machine_ssh -n "$name" "$(printf '%q ' env LC_ALL=C "$@")"
}
timeout_of_a_question() { timeout -k 1 20 "$@"; }

# Stops the whole machine, including its kernel.
node_freeze() { touch "$RUN/$1.frozen"; kill -STOP "$(node_pid "$1")"; }
node_thaw() { kill -CONT "$(node_pid "$1")"; rm -f "$RUN/$1.frozen"; }
node_strays() {
  # shellcheck disable=SC2016
  in_node "$1" sh -c 'ls -d /dev/shm/hatui-* /tmp/hatui-* 2>/dev/null; ps -eo pid=,args= | grep -E "hatui-(watch|preview)|drbdsetup events2|[c]rm_mon|tee /proc/self" | grep -v grep' || true
}
signal_sshd() { die "not with virtual machines"; }
kill_resource() { die "not with virtual machines"; }

power_listen() {
  # shellcheck disable=SC2016
  HATUI_LAB_DIR=$LAB_DIR LAB_HOME=$LAB_HOME setsid env --default-signal nsenter --net="/proc/$(switch_pid)/ns/net" -- \
    bash -c 'cd "$1/run" && . "$2/lib/common.sh" && use_dir "$1" && record_pid power $$ &&
      exec socat -t 600 "TCP-LISTEN:$3,bind=10.77.0.1,reuseaddr,fork" EXEC:./power-controller' \
    sh "$LAB_DIR" "$LAB_HOME" "$POWER_PORT" </dev/null >>"$LAB_DIR/log/power.log" 2>&1 &
  wait_for 2 "the power controller to listen" in_switch_net bash -c "exec 3<>/dev/tcp/10.77.0.1/$POWER_PORT"
}

# The image already has the users.
accounts() { :; }

# Creates the disks of a node. The second one is a tar file with its configuration; owners are stored by name.
layer_machine() {
  local name=$1 number upper network index=0 image
  number=$(number_of "$name")
  upper=$(disks)/$name/upper
  image=$(cat "$RUN/machines")
  mkdir -p "$upper"/etc/systemd/network "$upper/etc/drbd.d" "$upper/usr/local/sbin"
  for network in mgmt ring0 ring1; do
    printf '[Match]\nMACAddress=02:77:00:00:0%d:1%d\n[Link]\nName=%s\n' "$index" "$number" "$network" >"$upper/etc/systemd/network/10-$network.link"
    printf '[Match]\nName=%s\n[Network]\nAddress=10.77.%d.1%d/24\nLinkLocalAddressing=no\n' "$network" "$index" "$number" >"$upper/etc/systemd/network/10-$network.network"
    index=$((index + 1))
  done
  printf '%s' "$name" | md5sum | cut -c1-32 >"$upper/etc/machine-id"
  install -m 755 "$VM_HOME/lab-stack" "$upper/usr/local/sbin/lab-stack"
  install -m 644 "$VM_HOME/store.res" "$upper/etc/drbd.d/store.res"
  touch "$upper/etc/lab-seeded"
  (cd "$(disks)/common" && tar -cf "../$name/seed.tar" -- *)
  (cd "$upper" && tar -rf ../seed.tar -- *)
  qemu-img create -q -f qcow2 -F raw -b "$image/root.img" "$(disks)/$name/root.qcow2"
  truncate -s 1G "$(disks)/$name/store.img"
}

# Creates the replicated file system. Both copies are marked as equal before the first write, which skips the initial sync.
prepare_store() {
  local name job jobs=()
  for name in $(node_names); do
    in_node "$name" sh -ec 'vgcreate lab /dev/disk/by-id/virtio-store; lvcreate -L 256M -n store lab; drbdadm create-md --force store; drbdadm up store' \
      >>"$LAB_DIR/log/$name/drbd.log" 2>&1 &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do wait "$job" || { warn "the DRBD resource store was not made"; return 1; }; done
  wait_for 20 "DRBD to be connected" store_connected
  in_node ha-node-1 sh -ec 'drbdadm new-current-uuid --clear-bitmap store/0; drbdadm primary store; mkfs.ext4 -q -E nodiscard /dev/drbd0; drbdadm secondary store' \
    >>"$LAB_DIR/log/ha-node-1/drbd.log" 2>&1 || { warn "the file system of store was not made"; return 1; }
}
store_connected() { [[ $(ask_node ha-node-1 drbdadm cstate store) == Connected ]]; }
