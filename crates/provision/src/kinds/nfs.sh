# The NFS share: its directories, and a client that writes each record to a file on which it has a lock.
# shellcheck disable=SC2034,SC2154 # client.sh reads and sets variables.

# Like /tmp, the share lets each user make files, and delete only their own.
initialise() { mkdir -m 1777 "$1/share" && mkdir -m 700 "$1/state"; }

reload_server() { exportfs -r; }
restart_server() { systemctl try-restart nfs-server.service; }

open_records() {
  local records
  point=$(mktemp -d /run/hatui-client.XXXXXX) || return
  trap 'exec 3>&-; umount -l "$point" 2>/dev/null; rmdir "$point"' EXIT
  # A hard mount waits for the server, as that of an application does. Without the shared cache, all is read from the server.
  timeout 60 mount -t nfs4 -o hard,timeo=50,retry=0,nosharecache "$host:/" "$point" || return
  records=$point/.hatui-test
  [ "$last" != 0 ] || rm -rf "$records" || return
  mkdir -p "$records" && exec 3>>"$(mktemp "$records/XXXXXX")" && flock 3 || return
  found=$(cat "$records"/* | sort -nu | awk '$1 == NR { last = NR } END { print last + 0 }')
}
# A server that has forgotten the lock refuses the write.
add_record() { # NUMBER
  local error
  error=$(echo "$1" | dd conv=fsync status=none 2>&1 >&3) || lost "the client got an error: ${error##*: }"
}
remove_records() { rm -rf "$1/share/.hatui-test"; }
