#!/bin/bash -p
# hatui-fence: the nodes of a cluster fence each other over this libvirt host, and their key can do nothing else here.
#   hatui-fence serve NODE...           the forced command of their key: answers fence_virsh
#   hatui-fence allow CLUSTER NODE...   accepts the public key on standard input
#   hatui-fence forbid CLUSTER NODE...  removes the key
set -u
export LC_ALL=C
program=/usr/local/sbin/hatui-fence
# sshd starts a forced command in the home directory.
[[ $0 != */.local/bin/hatui-fence ]] || program=.local/bin/hatui-fence

# What comes from a node is only ever compared with the commands that are allowed.
serve() { # NODE...
  local line
  # A terminal limits lines to 4 KiB. Its keys must not stop this program.
  stty sane -isig || exit 1
  while printf '[EXPECT]# ' && IFS= read -r -t 300 line; do
    line=${line%$'\r'}
    case $line in
      '') ;;
      quit | exit) return ;;
      'virsh list --all') list "$@" ;;
      *) control "$line" "$@" ;;
    esac
  done
}
list() { # NODE...
  local id name state
  libvirt list --all | while read -r id name state; do
    case " Name $* " in *" $name "*) printf ' %-4s %-32s %s\n' "$id" "$name" "$state" ;; esac
  done
}
control() { # LINE NODE...
  local line=$1 name verb
  shift
  for name; do
    for verb in domstate start destroy; do
      [ "$line" = "virsh $verb $name" ] || continue
      [ $verb = domstate ] || note "$verb $name"
      $verb "$name"
      return
    done
  done
  line=${line:0:200}
  note "refused for the machines $*: ${line@Q}"
  sleep 1
  echo 'error: refused'
}
# fence_virsh takes each state that it does not know for off, and sends no `destroy` then.
# So a machine that can go on with its memory (saved, suspended, in shutdown) is reported as running.
domstate() { # NODE
  local answer
  if ! answer=$(libvirt domstate "$1") || { [[ $answer = *'shut off'* ]] && ! answer=$(libvirt dominfo "$1"); }; then
    echo "error: $answer"
  elif [[ $answer =~ State:\ +shut\ off && $answer =~ Managed\ save:\ +no ]]; then
    echo 'shut off'
  else
    echo running
  fi
}
destroy() { libvirt destroy "$1"; libvirt managedsave-remove "$1"; } # NODE
start() { libvirt start "$1" --force-boot; } # NODE
libvirt() { virsh -c qemu:///system "$@" </dev/null 2>&1; }
note() { logger -t hatui-fence -p auth.notice -- "$*" 2>/dev/null; }

allow() { # CLUSTER NODE...
  local cluster=$1 kind key
  shift
  read -r kind key _
  [[ "$kind $key" =~ ^ssh-ed25519\ [A-Za-z0-9+/=]+$ ]] || { echo 'no public key' >&2; exit 65; }
  edit "$cluster" "$*" "restrict,pty,command=\"$program serve $*\" $kind $key hatui:$cluster"
}
forbid() { edit "$1" "${*:2}" ''; } # CLUSTER NODE...
# Replaces the line of a cluster. All other lines stay as they are, also that of a cluster with the same name and other nodes.
edit() { # CLUSTER NODES LINE
  local keys new
  umask 077
  mkdir -p ~/.ssh && keys=$(readlink -f ~/.ssh/authorized_keys) && touch "$keys" || exit 73
  new=$keys.hatui-new
  cp -p "$keys" "$new" && awk -v start="restrict,pty,command=\"$program serve " -v end=" hatui:$1" \
    -v nodes=" $2 " -v line="$3" '
    index($0, start) == 1 && substr($0, length($0) - length(end) + 1) == end {
      for (at = 3; at <= NF; at++) { name = $at; sub(/"$/, "", name); if (index(nodes, " " name " ")) next }
    }
    { print }
    END { if (line != "") print line }' "$keys" >"$new" && mv -f "$new" "$keys" || { rm -f "$new"; exit 73; }
  [ -s "$keys" ] || rm -f "$keys"
}

case ${1:-} in serve | allow | forbid) "$@" ;; *) exit 64 ;; esac
