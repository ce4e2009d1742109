# Pacemaker: the cluster status, from crm_mon as a daemon, and from `crm_mon -1` after the version of the CIB has changed.
feed=pacemaker
options='--output-as=xml -r -R --fence-history=3' most_kept=8000000 large=100000
mon="-1 $options" cib_file=/var/lib/pacemaker/cib/cib.xml
start() {
  exec 4</dev/null
  free=0 used=0 price=0 dirty=1 turn=0 sure= others= moving=0 resting=0 header_at=0 header_free=0 safe_at=0
  # A short session, such as `hatui status`, ends before it needs the daemon.
  waker_at=$((now + 150)) first=1
  config_at=0 epoch= config_epoch= well= busy= streams=1 waker= taken= lead=0 brought= brought_at=0 bustle=
  live_header= live_cib=
  [ -n "$remote" ] || header
}
# cost: CPU time of the tools since the last call, in hundredths of a second.
usage() {
  read -r st </proc/$$/stat
  set -- ${st##*) }
  cost=$((${14} + ${15} - used)) used=$((${14} + ${15}))
}
# The pause before the next query: eight times the CPU time of this one (sixteen times from 0.08 s on), at least its duration, and 1 s less
# after a quiet time. A document from the daemon counts like the last query, with a pause of at most 3 s.
pay() {
  usage
  if [ "$took" = 0 ]; then cost=$price most=$((now + 300)); else price=$cost most=$((now + 1000)); fi
  [ "$free" -lt $most ] || return 0
  [ "$free" -ge $((now - 100)) ] || free=$((now - 100))
  cost=$(((cost > 7 ? 16 : 8) * cost + 2))
  [ $cost -ge $took ] || cost=$took
  free=$((free + cost))
  [ "$free" -le $most ] || free=$most
}
# Whether a query costs 0.08 s of CPU or more, while the daemon works. It prints a document at most 2 s after the last change, so that one
# query is enough, after 4 s without a document. In a failover this saves more CPU than `crm_mon -1` every second takes.
dear() { [ $price -gt 7 ] && [ -n "$waker" ] && [ "${taken:-0}" != 0 ]; }
later() { dirty=1 sure=1 turn=$((now + 400)); }
# After a change the version of the CIB is polled at short intervals for a while.
move() {
  [ $pace = header ] || moving=$((now + 300))
  at=$((now + 10))
  ! dear || at=$((now + 1000))
  [ $at -ge $header_free ] || at=$header_free
  [ $header_at -le $at ] || header_at=$at
}
# Evaluates the start of a document. $key: the document without the elements that differ in each output. $busy: this node is the DC
# of more than two nodes. $others: another node queries first. All nodes see a change at the same moment. They would slow each other
# down if they share a host or a connection, so the first online node that is not the DC starts; the DC has the most work then.
survey() {
  key=$out dc= few= others= busy=
  IFS=$nl
  for line in ${out:0:5000}; do
    case $line in
      *'<pacemaker-result '*|*'<pacemakerd '*|*'<last_update '*) key=${key/"$line$nl"} ;;
      *'<current_dc '*) dc=$line ;;
      *'<nodes_configured number="'[12]\"*) few=1 ;;
      *'<node '*' online="true"'*)
        name=${line#*' name="'} name=${name%%\"*}
        [[ -z $dc || $line = *' type="remote'* || $dc = *" name=\"$name\""* ]] && continue
        [ "$name" = "$node" ] || others=1
        break ;;
      *'</nodes>'*) break ;;
    esac
  done
  unset IFS
  [[ -n $few || $dc != *" name=\"$node\""* ]] || busy=1
}
stir() {
  [ -n "$dirty" ] || [ -z "$others" ] || turn=$((now + 7))
  dirty=1
  move
}
rest() { resting=$((now + slow * 600)) dirty=1; }
look() {
  dirty= sure=
  usage
  ask_status
  told $took
}
ask_status() {
  # shellcheck disable=SC2086
  run_root document crm_mon $mon
  case "$mon $rc $err" in
    '-1 '*' 64 '*|'-1 '*' 1 '*nrecognized*|'-1 '*' 1 '*nknown\ option*)
      mon='--as-xml -r' streams=
      run_root document crm_mon $mon ;;
  esac
  lead=$took
  [ $rc = 0 ] || last_cib
}
# Reports whether the last CIB has the mark of `cluster stop`. A user who may not read the file gets what this watcher saw last.
last_cib() {
  # The caller still needs the result of its own tool.
  local out=$live_cib rc err took kind tool cut name keys= mark=no written=
  [ ! -r $cib_file ] || run stopped awk '/<cib |"hatui-stopped"/; /<\/crm_config>/ { exit }' $cib_file
  [ "$out" != "${last[stopped]}" ] || return 0
  last[stopped]=$out
  for name in admin_epoch epoch; do
    [[ ! $out =~ \ $name=\"([0-9]+) ]] || keys+=" $name=${BASH_REMATCH[1]}"
  done
  [[ $out != *' name="hatui-stopped"'* ]] || mark=yes
  if [[ $out =~ \ cib-last-written=\"([^\"]+) ]]; then
    # Pacemaker writes the local time of the node, without a zone.
    run stopped env -u TZ date -d "${BASH_REMATCH[1]}" +%s
    written=${out%%[!0-9]*}
  fi
  say "stopped$keys mark=$mark written=$written"
}
# A subshell that has just started can lose SIGTERM.
dismiss() { [ -z "$waker" ] || { kill -9 "$waker"; waker= taken=; }; }
# For a line of the trigger.
woken() { if [ -n "$streams" ]; then brought=1; else wake=1; fi; }
# Sends a complete document from the daemon at once. Its age is unknown: the duration of the last query is used. It may contain only the
# first of several changes, and the next document can take 2 s, so a query follows. The DC of more than two nodes only queries: its
# status has priority over that of the other nodes, and must not be older.
take() {
  brought=
  IFS= read -r -N $most_output -u 4 out
  # A line can arrive after `dismiss`. A count of 0 would then mean that the daemon does not work.
  [ -z "$taken" ] || taken=$((taken + ${#out}))
  [ "${taken:-0}" -le $most_kept ] || dismiss
  # During many changes the daemon prints every tenth one. With large documents it is stopped until the changes end.
  if [ ${#out} -ge $large ] && [ "$now" -lt $((brought_at + 300)) ]; then bustle=1; dismiss; fi
  brought_at=$now
  if [ -n "$wake" ] || [ $pace = header ]; then wake=1; return; fi
  if [ -n "$busy" ]; then dirty=1 sure= turn=$now; move; return; fi
  rc=0 err= tool=crm_mon kind=document
  case $out in
    *'<pacemaker-result '*'<pacemaker-result '*) wake=1 ;;
    '<'*'<status code="0"'*'</pacemaker-result>'"$nl")
      took=0
      told $lead
      # The same status again, soon after a change: the next change is noticed anyway.
      if [ -n "$changed" ] || [ "$now" -ge $moving ]; then
        dirty=1 turn=$((now + 4))
        [ -z "$others" ] || turn=$((now + 12))
        ! dear || later
        move
      fi ;;
    *) wake=1 ;;
  esac
}
# told CENTISECONDS: sends the document `out`, requested that long ago, if it differs.
told() {
  survey
  safe_at=$((now + slow * 600)) well=
  give "ms=${1}0"
  sent=$?
  pay
  if [ $sent = 0 ] && [ $rc = 0 ]; then
    well=1
    [ -z "$changed" ] || { move; ! dear || later; }
  elif denied; then
    rest
  else
    dirty=1
    [ "$free" -ge $((now + 200)) ] || free=$((now + 200))
    # So much output costs CPU time in this shell too.
    [ $rc != 153 ] || free=$((now + slow * 100))
  fi
}
header() {
  run_root cib cibadmin -Q -n
  if give; then
    if [ -n "$changed" ]; then
      stir
      live_header=$out
      epoch=${out#* epoch=\"} && epoch=${epoch%%\"*}
      major=${out#* admin_epoch=\"} && epoch=${major%%\"*}.$epoch
    fi
    if [ $pace = header ]; then gap=200
    elif [ "$now" -lt $moving ] && ! dear; then gap=10
    elif [ -n "$waker" ]; then gap=3000
    else gap=100
    fi
    usage
    # Longer pauses on a slow node.
    header_free=$((now + (cost > 2 ? 20 : 10) * cost)) header_at=$((now + gap))
    [ "$sudo" = - ] || header_free=$((now + 200))
    # While a query is waiting, the version is not needed.
    [ -z "$dirty" ] || [ $pace = header ] || [ "$free" -le $((now + 100)) ] || [ $header_free -ge "$free" ] || header_free=$free
    # The CPU time may include another tool.
    [ $header_free -le $((now + 1000)) ] || header_free=$((now + 1000))
    [ $header_at -ge $header_free ] || header_at=$header_free
  else
    dirty=1 header_at=$((now + 200))
    if [ $pace = header ] && denied; then rest; fi
  fi
}
# A section of the configuration. Repeated after a failure.
section() {
  run_root "$1" cibadmin -Q -o "$2"
  give && return
  config_epoch= config_at=$((now + slow * 100))
  ! denied || config_at=$((now + slow * 600))
}
# The trigger: crm_mon as a daemon, which prints a document after a change. In the foreground, some versions print XML only once. It
# stays in this process group, and ends when its output is not read. awk writes the documents to a deleted file, and a line to this
# shell after each one. `-W interactive`: mawk reads each line at once. The daemon needs a file for its pid: the folder is removed
# after it is written; newer versions write none. If crm_mon cannot run like this, its text output is the trigger.
waken() {
  [ "$taken" != 0 ] || streams=
  if [ -n "$streams" ] && mkdir -m 700 "$folder"; then
    exec 4<>"$folder/documents"
    taken=0
    {
      crm_mon -d --interval=2 --output-to=/proc/self/fd/1 --pid-file="$folder/pid" $options
      [ $? != 64 ] || crm_mon -d --interval=2 --output-to=/proc/self/fd/1 $options
      for _ in {1..20}; do [ ! -s "$folder/pid" ] || break; sleep 0.05; done
      rm -r "$folder"
    } 4>&- 5>&- 6>&- 7>&- 8>&- | exec_limited awk -W interactive '
      { print >"/proc/self/fd/4" }
      /^<\/pacemaker-result>/ { fflush("/proc/self/fd/4"); print "brought"; fflush() }' >&6 5>&- 6>&- 7>&- 8>&- &
  else
    streams=
    exec 4</dev/null
    stdbuf -oL crm_mon -N -i 10 >&6 4>&- 5>&- 6>&- 7>&- 8>&- &
  fi
  waker=$!
}
# The version of the CIB is polled meanwhile. Exit code 64: crm_mon has no text output either, so the daemon is tried again later.
lose_trigger() {
  wait "$waker"
  if [ $? = 64 ]; then
    [ -n "${failed[trigger]}" ] || frame 'fail tool=trigger kind=trigger rc=64' "$(crm_mon -N -1 2>&1 | head -n 1)"
    failed[trigger]=64 waker_at=$((now + 6000)) streams=1 taken=
  fi
  waker= header_at=$header_free
}
step() {
  if [ -z "$remote$well" ] && [ "$now" -ge "${remote_at:-0}" ]; then remote_at=$((now + 200)); find_remote; tell_remote; fi
  ! is_left_alone || { dismiss; return; }
  # No permission: the next attempt is in a minute.
  [ "$now" -ge $resting ] || return 0
  [ -z "$brought" ] || [ -z "${failed[trigger]}" ] || { failed[trigger]=; say 'ok tool=trigger kind=trigger'; }
  [ -z "$brought" ] || take
  [ -z "$wake" ] || { [ -z "$sure" ] || sure= dirty= turn=0; wake=; stir; }
  if [ $pace = document ]; then
    [ "$now" -lt "$safe_at" ] || dirty=1
    if [ -n "$dirty" ] && [ "$now" -ge "$free" ] && [ "$now" -ge "$turn" ]; then
      # The query then includes all changes up to this version.
      [ -z "$sure" ] || header
      look
      # The first status is no change.
      [ -z "$first" ] || first= moving=0 header_at=$((now + 100))
    fi
  fi
  [ "$now" -lt "$header_at" ] || header
  if [ $pace = document ]; then
    if [ "$epoch" != "$config_epoch" ]; then
      config_at=${config_at:-$((now + 100))}
      if [ "$now" -ge "$config_at" ]; then
        config_at= config_epoch=$epoch
        section constraints constraints
        section options crm_config
        [ $rc != 0 ] || live_cib=$live_header$out
        section attributes nodes
      fi
    else
      config_at=
    fi
    [ -n "$dirty" ] || [ "$now" -lt $moving ] || bustle=
    [ -z "$waker" ] || kill -0 "$waker" || lose_trigger
    if [ -z "$waker$bustle" ] && [ "$sudo$well" = -1 ] && [ "$now" -ge "$waker_at" ]; then
      waker_at=$((now + 500))
      waken
    fi
  else
    config_at=
    [ $header_at -le $((now + 200)) ] || header_at=$((now + 200))
    dismiss
  fi
  [ $header_at -ge $due ] || due=$header_at
  at=$free
  [ "$turn" -le "$at" ] || at=$turn
  [ -z "$dirty" ] || [ $pace = header ] || [ "$at" -ge $due ] || due=$at
  [ "${config_at:-$due}" -ge $due ] || due=$config_at
  [ "$now" -ge $waker_at ] || [ $waker_at -ge $due ] || due=$waker_at
}
watch
