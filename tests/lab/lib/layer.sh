# shellcheck shell=bash
# What the nodes' disks hold besides the host's own files: one layer for all, and a little for each.

# token: corosync 3.1's own default is 3000; this one makes a dead node noticed in 3.5 s, not 8.
corosync_conf() {
  local i
  cat <<END
totem {
  version: 2
  cluster_name: hatui-lab
  transport: knet
  crypto_cipher: aes256
  crypto_hash: sha256
  token: ${TOKEN:-1000}
}
system {
  move_to_root_cgroup: no
}
logging {
  to_stderr: no
  to_syslog: no
  to_logfile: yes
  logfile: /var/log/corosync/corosync.log
  timestamp: hires
  debug: off
}
quorum {
  provider: corosync_votequorum
END
  if has_qdevice; then qdevice_conf; elif [ "$(member_count)" = 2 ]; then printf '  two_node: 1\n'; fi
  printf '}\nnodelist {\n'
  for ((i = 1; i <= $(member_count); i++)); do
    printf '  node {\n    name: ha-node-%d\n    nodeid: %d\n    ring0_addr: 10.77.1.1%d\n    ring1_addr: 10.77.2.1%d\n  }\n' \
      "$i" "$i" "$i" "$i"
  done
  printf '}\n'
}

sshd_config() {
  cat <<'END'
Port 22
AddressFamily inet
HostKey /etc/ssh/ssh_host_ed25519_key
AuthorizedKeysFile /etc/ssh/lab_authorized_keys
PermitRootLogin prohibit-password
PasswordAuthentication no
KbdInteractiveAuthentication no
UsePAM no
UseDNS no
PrintMotd no
AcceptEnv LANG LC_*
Match User typist
  PubkeyAuthentication no
  PasswordAuthentication yes
  PermitRootLogin yes
Match User admin
  PubkeyAuthentication no
  PasswordAuthentication yes
END
}

# Three users beside root: in haclient, in no group, and in no group but with some rights to sudo.
# Their password is "*", which no password matches: accounts locked with "!" are refused by sshd without PAM.
# The user `typist` is root by another name, and logs in only with the password `lab-password`.
# The user `admin` is as Ubuntu's installer makes it: ssh and sudo ask for its password, `admin-s3cret`.
accounts() {
  local etc=$1 system=$2 user uid=4101 gid
  gid=$(getent group users | cut -d: -f3)
  for user in passwd shadow group; do
    grep -v -E '^(operator|plain|sudoer|admin):' "$system/etc/$user" >"$etc/$user" || true
  done
  for user in operator plain sudoer; do
    printf '%s:x:%d:%d:lab user:/home/%s:/bin/bash\n' "$user" "$uid" "$gid" "$user" >>"$etc/passwd"
    printf '%s:*:19000:0:99999:7:::\n' "$user" >>"$etc/shadow"
    uid=$((uid + 1))
  done
  printf 'typist:x:0:0:lab user:/root:/bin/bash\n' >>"$etc/passwd"
  printf 'typist:%s:19000:0:99999:7:::\n' "$(perl -e 'print crypt("lab-password", q($5$hatuilab))')" >>"$etc/shadow"
  printf 'admin:x:%d:%d:lab user:/home/admin:/bin/bash\n' "$uid" "$gid" >>"$etc/passwd"
  printf 'admin:%s:19000:0:99999:7:::\n' "$(perl -e 'print crypt("admin-s3cret", q($5$hatuilab))')" >>"$etc/shadow"
  sed -i -E '/^haclient:/ { s/:[^:]*$/:operator/ }' "$etc/group"
  chmod 644 "$etc/passwd" "$etc/group"
  chmod 640 "$etc/shadow"
  chown root:shadow "$etc/shadow"
}

layer_common() {
  local root i
  root=$(disks)/common
  umask 022
  mkdir -p "$root"/etc/{corosync,ssh,sudoers.d,default,pacemaker,lab-enabled} "$root"/usr/sbin "$root"/usr/local/sbin "$root"/usr/lib/ocf/resource.d/lab
  corosync_conf >"$root/etc/corosync/corosync.conf"
  head -c 256 /dev/urandom | install -m 400 /dev/stdin "$root/etc/corosync/authkey"
  sshd_config >"$root/etc/ssh/sshd_config"
  install -m 644 "$LAB_DIR/ssh/id.pub" "$root/etc/ssh/lab_authorized_keys"
  install -m 440 "$LAB_HOME/sudoers" "$root/etc/sudoers.d/hatui-lab"
  echo 'admin ALL=(ALL:ALL) ALL' | install -m 440 /dev/stdin "$root/etc/sudoers.d/admin"
  printf 'PCMK_logfile=/var/log/pacemaker/pacemaker.log\nPCMK_logfacility=none\n' >"$root/etc/default/pacemaker"
  install -m 755 "$LAB_HOME/node/fence_hatuilab" "$root/usr/sbin/fence_hatuilab"
  install -m 755 "$LAB_HOME/node/Stubborn" "$root/usr/lib/ocf/resource.d/lab/Stubborn"
  install -m 755 "$LAB_HOME/node/Faulty" "$root/usr/lib/ocf/resource.d/lab/Faulty"
  install -m 755 "$LAB_HOME/node/Guest" "$root/usr/lib/ocf/resource.d/lab/Guest"
  head -c 256 /dev/urandom | install -m 600 /dev/stdin "$RUN/authkey"
  install -m 755 "$LAB_HOME/node/lab-stack" "$root/usr/local/sbin/lab-stack"
  install -m 755 "$LAB_HOME/node/systemctl" "$root/usr/local/sbin/systemctl"
  touch "$root"/etc/lab-enabled/{corosync,pacemaker}
  ! has_qdevice || touch "$root/etc/lab-enabled/corosync-qdevice"
  printf '127.0.0.1 localhost\n' >"$root/etc/hosts"
  for ((i = 1; i <= $(node_count); i++)); do printf '10.77.0.1%d ha-node-%d\n' "$i" "$i"; done >>"$root/etc/hosts"
}

layer_node() {
  local name=$1 upper system owner
  upper=$(disks)/$name/upper
  system=$(system_of "$name")
  owner=$(cluster_owner "$name")
  umask 022
  mkdir -p "$(disks)/$name/work" "$upper/etc/ssh" "$upper/var/lib/pacemaker/cib" "$upper/var/lib/corosync"
  printf '%s\n' "$name" >"$upper/etc/hostname"
  accounts "$upper/etc" "$system"
  install -D -m 640 -g "${owner#*:}" "$RUN/authkey" "$upper/etc/pacemaker/authkey"
  [ "$(number_of "$name")" -le "$(member_count)" ] || install -D -m 755 "$system$REMOTED" "$upper/usr/sbin/pacemaker-remoted"
  install -m 600 "$LAB_DIR/ssh/host_$name" "$upper/etc/ssh/ssh_host_ed25519_key"
  install -m 644 "$LAB_DIR/ssh/host_$name.pub" "$upper/etc/ssh/ssh_host_ed25519_key.pub"
  chown -R "$owner" "$upper/var/lib/pacemaker"
  chmod 750 "$upper/var/lib/pacemaker" "$upper/var/lib/pacemaker/cib"
  # Without a small dc-deadtime the first election waits 20 s. No signature beside it: pacemaker takes it as it is.
  cib_seed >"$upper/var/lib/pacemaker/cib/cib.xml"
  chown "$owner" "$upper/var/lib/pacemaker/cib/cib.xml"
  chmod 600 "$upper/var/lib/pacemaker/cib/cib.xml"
  mkdir -p -m 755 "$LAB_DIR/log/$name/corosync"
  install -d -o "${owner%:*}" -g "${owner#*:}" -m 770 "$LAB_DIR/log/$name/pacemaker"
}

# One key pair a run for all users; host keys are made here, so they are known before the first connection.
ssh_files() {
  local name number user ssh=$LAB_DIR/ssh
  mkdir -p -m 700 "$ssh"
  ssh-keygen -q -t ed25519 -N '' -C hatui-lab -f "$ssh/id"
  : >"$ssh/known_hosts"
  : >"$ssh/config"
  for name in $(node_names); do
    number=$(number_of "$name")
    ssh-keygen -q -t ed25519 -N '' -C "$name" -f "$ssh/host_$name"
    printf '%s,10.77.0.1%d %s\n' "$name" "$number" "$(cut -d' ' -f1,2 "$ssh/host_$name.pub")" >>"$ssh/known_hosts"
    for user in root operator plain sudoer typist admin; do
      printf 'Host %s\n  User %s\n  HostName 10.77.0.1%d\n  HostKeyAlias %s\n' \
        "$name$([ $user = root ] || printf '.%s' $user)" "$user" "$number" "$name"
    done >>"$ssh/config"
  done
  cat >>"$ssh/config" <<END
Host ha-node-*.typist ha-node-*.admin
  BatchMode no
Host ha-node-*
  IdentityFile $ssh/id
  IdentitiesOnly yes
  IdentityAgent none
  UserKnownHostsFile $ssh/known_hosts
  GlobalKnownHostsFile /dev/null
  BatchMode yes
END
}
