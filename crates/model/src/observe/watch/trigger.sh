# shellcheck shell=bash disable=SC2034,SC2086,SC2154
# The triggers of the feed `pacemaker`. crm_mon as a daemon prints a document after a change; if it cannot print XML, each line of its
# text asks for a query. Its last document comes 2 s late, so the log tells when the DC has finished its work.
log_file=/var/log/pacemaker/pacemaker.log log_pid=''
# wants_log: a trigger has been started. is_dc_elsewhere: this node's log will not tell the end of the work.
wants_log='' is_dc_elsewhere=''
trigger_form=xml
# trigger_bytes: how much the daemon has printed; empty without a daemon. At the limit it is restarted, because its output stays in memory.
trigger_pid='' trigger_bytes='' most_kept=8000000

has_stream() { [ -n "$well" ] && ((${trigger_bytes:-0} > 0)); }

# In the foreground, some versions print XML only once. The daemon stays in this process group, and ends when its output is not read.
# It needs a file for its pid, whose folder is removed after it is written; newer versions write none.
run_daemon() {
  crm_mon -d --interval=2 --output-to=/proc/self/fd/1 --pid-file="$folder/pid" $status_options
  [ $? != 64 ] || crm_mon -d --interval=2 --output-to=/proc/self/fd/1 $status_options
  for _ in {1..20}; do
    [ ! -s "$folder/pid" ] || break
    sleep 0.05
  done
  rm -r "$folder"
}

start_trigger() {
  # The last daemon has ended without a document.
  [ "$trigger_bytes" != 0 ] || trigger_form=text
  if [ $trigger_form = xml ] && mkdir -m 700 "$folder"; then
    exec 4<>"$folder/documents"
    trigger_bytes=0
    # awk writes the documents to a deleted file, and a line to this shell after each. `-W interactive`: mawk reads each line at once.
    run_daemon 4>&- 5>&- 6>&- 7>&- 8>&- | exec_limited awk -W interactive '
      { print >"/proc/self/fd/4" }
      /^<\/pacemaker-result>/ { fflush("/proc/self/fd/4"); print "brought"; fflush() }' >&6 5>&- 6>&- 7>&- 8>&- &
  else
    trigger_form=text
    exec 4</dev/null
    stdbuf -oL crm_mon -N -i 10 >&6 4>&- 5>&- 6>&- 7>&- 8>&- &
  fi
  trigger_pid=$! trigger_at=$((now + 500)) wants_log=1
}

stop_trigger() {
  [ -n "$trigger_pid" ] || return 0
  # A subshell that has just started can lose SIGTERM.
  kill -9 "$trigger_pid"
  trigger_pid='' trigger_bytes=''
  plan "$now"
}

# Exit code 64: crm_mon has no text output either, so the daemon is tried again in a minute.
reap_trigger() {
  wait "$trigger_pid"
  if [ $? = 64 ]; then
    [ -n "${failed[trigger]}" ] || frame 'fail tool=trigger kind=trigger rc=64' "$(crm_mon -N -1 2>&1 | head -n 1)"
    failed[trigger]=64 trigger_at=$((now + 6000)) trigger_form=xml trigger_bytes=''
  fi
  [ "$trigger_bytes" = 0 ] || trigger_bytes=''
  trigger_pid=''
  plan "$now"
}

# Each line of the log wakes two processes, so it is followed only where the DC is, or soon may be. grep ends with tail.
tend_log() {
  if [ -z "$log_pid" ]; then
    [ -n "$wants_log" ] && [ -z "$is_dc_elsewhere" ] && [ -r $log_file ] || return 0
    tail -n 0 -F $log_file > >(exec grep -aoF --line-buffered -e '-> S_IDLE' >&6 4>&- 5>&- 6>&- 7>&- 8>&-) 4>&- 5>&- 6>&- 7>&- 8>&- &
    log_pid=$!
  elif ! kill -0 "$log_pid"; then
    log_pid='' wants_log=''
  elif [ -n "$is_dc_elsewhere" ]; then
    kill -9 "$log_pid"
    log_pid=''
  fi
}

# A process that sudo has started could not be ended, so there is no trigger with sudo.
tend_trigger() {
  [ -z "$trigger_pid" ] || kill -0 "$trigger_pid" || reap_trigger
  if [ "$pace" = header ] || ((!may_stream)); then
    stop_trigger
  elif [ -z "$trigger_pid" ] && [ "$sudo" = - ] && [ -n "$well" ] && is_due "$trigger_at"; then
    start_trigger
  fi
  guarded=$trigger_pid
  tend_log
}

# For a line of a trigger.
woken() {
  case $trigger_form:$ev in
    *S_IDLE*) is_urgent=1 ;;
    xml:*) has_printed=1 ;;
    *) wake=1 ;;
  esac
}

# Sets out to what the daemon has printed. Fails unless that is one whole status.
read_stream() {
  has_printed=''
  [ -z "${failed[trigger]}" ] || { failed[trigger]=''; say 'ok tool=trigger kind=trigger'; }
  IFS= read -r -N "$most_output" -u 4 out
  # A line can arrive after `stop_trigger`.
  [ -z "$trigger_bytes" ] || trigger_bytes=$((trigger_bytes + ${#out}))
  ((${trigger_bytes:-0} <= most_kept)) || stop_trigger
  [[ $out != *'<pacemaker-result '*'<pacemaker-result '* && $out == '<'*'<status code="0"'*'</pacemaker-result>'"$nl" ]]
}
