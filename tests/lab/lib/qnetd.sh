# shellcheck shell=bash
# The arbiter of the quorum device: a real corosync-qnetd on the switch's address in the management network.

has_qdevice() { [ -e "$RUN/qdevice" ]; }

# With the default timeouts, each change of the membership waits 30 s for a qnetd that is off.
qdevice_conf() {
  cat <<END
  device {
    model: net
    votes: 1
    timeout: $((${TOKEN:-1000} * 3))
    sync_timeout: $((${TOKEN:-1000} * 6))
    net {
      host: 10.77.0.1
      algorithm: ffsplit
      tls: off
    }
  }
END
}

qnetd_listens() { [ -n "$(in_switch_net ss -Hltn 'sport = 5403')" ]; }

qnetd_on() {
  ! pid_lives qnetd || return 0
  # Below the switch, so that it ends with the lab. /proc is still the host's, and so is the pid in it.
  # shellcheck disable=SC2016
  setsid env --default-signal nsenter -t "$(switch_pid)" -n -p -- bash -c 'cd "$1" && read -r -a stat </proc/self/stat &&
    echo "${stat[0]} ${stat[21]}" >qnetd.pid &&
    exec corosync-qnetd -f -4 -l 10.77.0.1 -s off -S lock_file=./qnetd.lock,local_socket_file=./qnetd.sock' \
    bash "$RUN" </dev/null >>"$LAB_DIR/log/qnetd.log" 2>&1 &
  wait_for 10 "qnetd to listen" qnetd_listens
}

qnetd_off() {
  local pid
  pid=$(pid_of qnetd) || return 0
  kill -KILL "$pid"
  wait_for 10 "qnetd to end" gone qnetd
}
