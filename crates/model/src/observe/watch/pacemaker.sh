# shellcheck shell=bash disable=SC2034,SC2154
# The watcher of the feed `pacemaker`. hatui decides the budget; this file only keeps its times, which saves a round trip after each
# change. Times are hundredths of a second of uptime. See PROTOCOL.md.

# For this long after a change, the next one is expected.
follow=300
sections_delay=100

start() {
  exec 4</dev/null
  # dirty: a status query is wanted, since wanted_at. is_urgent: it need not wait. well: the last one has succeeded.
  dirty=1 is_urgent='' well='' wanted_at=$now changed_at=0
  # When a trigger or hatui has last hinted at a change.
  hinted_at=$now
  # When each query has last ended, and how long that for the status took.
  status_at=0 version_at=0 duration=0 has_queried=''
  # Nothing runs before denied_until, and no status query before retry_at.
  denied_until=0 retry_at=0 remote_at=0
  epoch='' sections_epoch='' sections_at=0 live_header='' live_cib=''
  # A short session ends before it needs the daemon.
  trigger_at=$((now + 150))
}

# Whether the documents of the daemon replace the queries until the changes end.
is_listening() { ((settle > 0)) && has_stream; }

note_change() {
  [ -n "$dirty" ] || wanted_at=$now
  dirty=1 changed_at=$now
}

# Sends the document `out` if it differs. Its head has lines that differ each time.
send_document() {
  local line top head dc='' IFS=$nl
  top=${out:0:5000}
  head=${top%%'<last_change '*} key=''
  for line in $head; do
    case $line in
      *'<pacemaker-result '* | *'<pacemakerd '* | *'<last_update '*) continue ;;
      *'<current_dc present="true"'*) dc=$line ;;
    esac
    key+=$line$nl
  done
  unset IFS
  key+=${out:${#head}}
  give "ms=${duration}0" || return
  [ -n "$changed" ] || return 0
  # A DC that shuts down hands over at once.
  is_dc_elsewhere=''
  [[ -z $dc || -z $node || $dc == *" name=\"$node\""* || $top == *' shutdown="true"'* ]] || is_dc_elsewhere=1
}

# The daemon prints the first of several changes at once, and the next ones up to 2 s later. So a query follows.
forward_document() {
  # What was printed during the last step can be older than the result of its query.
  if ! read_stream || [ "$pace" = header ] || [ -n "$has_queried" ] || ((now < status_at + 2)); then
    is_urgent=1
    return
  fi
  rc=0 err='' tool=crm_mon kind=document
  send_document
  if [ -n "$changed" ] || ((now >= changed_at + follow)); then note_change; fi
}

query_version() {
  local major
  run_root cib cibadmin -Q -n
  version_at=$now due=$now
  if ! give; then
    dirty=1
    if [ "$pace" = header ] && denied; then denied_until=$((now + slow * 600)); fi
  elif [ -n "$changed" ]; then
    # The first version is no change.
    [ -z "$live_header" ] || note_change
    live_header=$out major=${out#* admin_epoch=\"} epoch=${out#* epoch=\"}
    epoch=${major%%\"*}.${epoch%%\"*}
  fi
}

# Sets used: the processor time of all tools that have ended.
count_time() {
  local fields
  read -r -a fields </proc/$$/stat
  used=$((fields[15] + fields[16]))
}

# The daemon prints the first change after a quiet time at once.
is_version_current() {
  ((now < version_at + 3)) && return
  has_stream && [ -z "${failed[cib]}" ] && ((version_at > hinted_at && now >= hinted_at + follow))
}

query_status() {
  # The status then includes all changes up to this version.
  is_version_current || query_version
  count_time
  local before=$used
  ask_status
  count_time
  say "beat cpu=$((used - before))0"
  status_at=$now due=$now duration=$took dirty='' well='' is_urgent='' has_queried=1
  if send_document && [ "$rc" = 0 ]; then
    well=1
    confirm
    return
  fi
  dirty=1 retry_at=$((now + 200))
  # So much output costs time in this shell too.
  [ "$rc" != 153 ] || retry_at=$((now + slow * 100))
  if denied; then denied_until=$((now + slow * 600)); fi
}

is_status_due() {
  [ "$pace" = document ] && is_due "$retry_at" || return
  # An overloaded node rests for as long as it has worked.
  is_due $((status_at + duration)) || return
  is_due $((status_at + slow * 600)) && return
  [ -n "$is_urgent" ] && is_due $((status_at + pause / 8)) && return
  [ -n "$dirty" ] && is_due $((status_at + pause)) || return
  ! is_listening || is_due $((changed_at + settle))
}

is_version_due() {
  local interval=100 since=$version_at
  if [ "$pace" = header ] || [ -n "${failed[cib]}" ]; then
    interval=200
  elif [ -n "$dirty" ]; then
    # It is asked together with the status, unless that waits for long.
    interval=1000 since=$((wanted_at > since ? wanted_at : since))
  elif ((now < changed_at + follow)) && ! is_listening; then
    interval=0
  elif [ -n "$trigger_pid" ]; then
    interval=3000
  fi
  # Each call of sudo adds a line to a log.
  [ "$sudo" = - ] || interval=$((interval > 200 ? interval : 200))
  is_due $((since + (interval > pause ? interval : pause)))
}

# The configuration often changes several times in a row, so its sections are read a moment later.
tend_sections() {
  if [ "$pace" = header ] || [ "$epoch" = "$sections_epoch" ]; then
    sections_at=''
  elif is_due "${sections_at:=$((now + sections_delay))}"; then
    sections_at='' sections_epoch=$epoch due=$now
    send_sections
    ((sections_retry == 0)) || sections_epoch='' sections_at=$((now + sections_retry))
  fi
}

step() {
  if [ -z "$remote$well" ]; then
    if ((now >= remote_at)); then
      remote_at=$((now + 200))
      find_remote
      tell_remote
    fi
    plan "$remote_at"
  fi
  ! is_left_alone || { stop_trigger; return; }
  ((now >= denied_until)) || { plan "$denied_until"; return; }
  [ -z "$has_printed$wake$is_urgent" ] || hinted_at=$now
  [ -z "$has_printed" ] || forward_document
  has_queried=''
  [ -z "$wake" ] || { wake=''; note_change; }
  if is_status_due; then
    query_status
  elif is_version_due; then
    query_version
  fi
  tend_sections
  tend_trigger
}
watch
