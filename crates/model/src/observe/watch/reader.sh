# shellcheck shell=bash disable=SC2034,SC2119,SC2120,SC2154
# The reader: all three feeds once, and further questions, on one channel. See PROTOCOL.md.
# It follows common.sh, whose variables it shares. The file of each feed follows it as a function, which runs in a subshell.

# The frames of a feed are collected, so that hatui gets a round as a whole.
say() { collected+="@hatui $nonce $1$nl"; }
frame_out() { collected+="@hatui $nonce $1 bytes=${#out}$nl$out$nl"; }
# send HEAD PAYLOAD. Four shells share the output. The one that has taken the byte from pipe 6 may write.
send() {
  read -r -N 1 -u 6 _
  printf '@hatui %s %s bytes=%d\n%s\n' "$nonce" "$1" ${#2} "$2" >&5 || end
  printf . >&6
}
flush() {
  send "part feed=$feed" "$collected"
  collected='' beat_at=$((now + 90))
}
beat() { [ "$now" -lt "$beat_at" ] || { say "beat${1+ $1}"; flush; }; }

round_pacemaker() {
  ! is_left_alone || return 0
  if [ "$pace" = document ]; then
    ask_status
    ! give "ms=${took}0" || confirm
    # One query replaces four, if sudo and ACLs cannot refuse it, and the status in it is small.
    if [ "$rc $UID $sudo" = '0 0 -' ] && [ ${#out} -lt 100000 ]; then
      run configuration cibadmin -Q
      [ "$rc" != 0 ] || { give; return; }
    fi
  fi
  run_root cib cibadmin -Q -n
  give && [ -n "$changed" ] && [ "$pace" = document ] || return 0
  send_sections
}
round_corosync() {
  [ "$round" != 1 ] || start
  links
  [ -z "$well" ] || votes
  [ "$round" = 1 ] || return 0
  [ -z "$well" ] || latency
  policies
  snapshots
  next_kernel
  machine
  tell_time
}
round_drbd() {
  # Without the module, the version of the tools decides nothing.
  [ -e /proc/drbd ] || { mode_is absent; return; }
  [ "$round" != 1 ] || tools_at=0 tries=0
  decide
  case $mode in poll | events) mode_is now ;; esac
  look
  [ "$mode$no_json" != status1 ] || { mode_is now; look; }
}

# Replaces the main loop of a watcher: one round, and another one only on request.
watch() {
  exec 7< <(:)
  greet
  beat_at=$now
  for ((round = 1; ; round++)); do
    round_began=$now
    "round_$feed"
    # A round without a change has no frame, and the node would count as silent.
    [ -n "$collected" ] || say beat
    flush
    clock
    # A slow node rests for as long as it has worked.
    rested_at=$((2 * now - round_began)) wake='' dirty=''
    while [ -z "$dirty" ] && [ -z "$wake" ]; do
      if read -r -t 2 -N 1 ev; then handle; elif [ $? -le 128 ]; then end; fi
      clock
      beat
      [ "$now" -ge $rested_at ] || wake=''
    done
  done
}

# Runs the commands that hatui sends, one after the other, because many fence devices allow only one login.
answer() {
  exec 7< <(:)
  feed=none beat_at=0 refusal=''
  while read -r -a request; do
    limit=${request[1]}
    # Each refusal adds a line to the logs of the node, and all lists have the same rule.
    if [[ -n $refusal && ${request[*]} = *'stonith_admin --list '* ]]; then
      rc=1 out='' err=$refusal
    else
      run answer "${request[@]:2}"
      if [[ ${request[*]} = *'stonith_admin --list '* ]] && denied; then refusal=$err; fi
    fi
    send "answer id=${request[0]} rc=$rc errors=${#err}" "$err$out"
  done
  end
}

serve() {
  make_folder
  exec 5>&1 >/dev/null 2>&1 6<> <(:)
  trap end PIPE TERM INT HUP
  printf '@hatui %s hello v=1\n' "$nonce" >&5
  printf . >&6
  # Each subshell inherits its own file 8 for the output of tools.
  exec 8<>"$folder/pacemaker"
  exec {to_pacemaker}> >(pacemaker_feed)
  exec 8<>"$folder/corosync"
  exec {to_corosync}> >(corosync_feed)
  exec 8<>"$folder/drbd"
  exec {to_drbd}> >(drbd_feed)
  exec 8<>"$folder/answer"
  exec {to_answer}> >(answer)
  rm -r "$folder"
  while read -r -t "$keep" word rest; do
    case $word in
      w) for pipe in "$to_pacemaker" "$to_corosync" "$to_drbd"; do printf w >&"$pipe"; done ;;
      d | h) printf %s "$word" >&"$to_pacemaker" ;;
      ask) printf '%s\n' "$rest" >&"$to_answer" ;;
    esac
  done
  end
}
