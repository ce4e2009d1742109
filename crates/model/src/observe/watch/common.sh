# The common part of the three watchers. See PROTOCOL.md. Needs bash 4.2, Linux, coreutils.
# Two shells: this one writes all frames, `heart` reads the keepalive. The other processes are the trigger and the running tool.
# All are in one process group, which `end` kills.
# A text in quotes or in an argument costs bash four times as much as in a plain assignment. So documents stay in `out`.
set -f
shopt -u xpg_echo
LC_ALL=C TZ=UTC
export LC_ALL TZ
refuse() { echo "hatui-watch: $1" >&2; exit 64; }
set -- $HATUI_WATCH
nonce=$1 asked=$2 sudo=$3 pace=$4 figures=$5
case $nonce in *[!0-9a-f]*) refuse nonce ;; ????????????????) ;; *) refuse nonce ;; esac
case $sudo in -|sudo) ;; *) refuse sudo ;; esac
case $pace in document|header) ;; *) refuse pace ;; esac
[[ $figures =~ ^([0-9]+),([0-9]+),([0-9]+)$ ]] || refuse intervals
keep=${BASH_REMATCH[1]} limit=${BASH_REMATCH[2]} slow=${BASH_REMATCH[3]}
nl=$'\n' remote= is_output_shared= step_at=0
read -r _ _ _ _ group _ </proc/$$/stat || refuse 'no /proc'
[ "$group" = $$ ] || refuse 'no process group of its own'
declare -A last failed trouble chore_at
# The budget, until hatui sends another one.
pause=100 settle=300 stretch=1 may_stream=1
# The limit for the output of a tool, in bytes. The files are in the memory of the node.
most_output=16777216

end() {
  [[ $folder != /*/hatui-watch.$nonce || ! -d $folder ]] || rm -rf "$folder"
  kill -9 0
}
# Ends after 1 s even if the output is not read.
leave() {
  trap '' TERM INT HUP PIPE USR1 USR2
  { sleep 1; end; } &
  say "bye why=$1"
  end
}
say() { printf '@hatui %s %s\n' "$nonce" "$1" >&5 || end; }
frame() { local out=$2; frame_out "$1"; }
# Sends `out`. bash writes a text in pieces, `echo` in fewer than `printf`. Where drbdsetup writes to the same output, `cat` writes it at once.
frame_out() {
  if [ -z "$is_output_shared" ]; then echo "@hatui $nonce $1 bytes=${#out}$nl$out" >&5 || end; return; fi
  echo "@hatui $nonce $1 bytes=${#out}$nl$out" >/proc/self/fd/8
  cat /proc/self/fd/8 >&5 || end
}
# now: uptime in hundredths of a second
clock() { read -r now _ </proc/uptime; now=$((10#${now/.})); }
# Whether this time has come. If not, the main loop wakes for it.
is_due() { ((now >= $1)) || { due=$(($1 < due ? $1 : due)); return 1; }; }
# plan TIME...: asks for a step at the first beat from that time on. The main loop does not wake for it.
plan() { local time; for time; do ((time >= step_at)) || step_at=$time; done; }
# chore NAME INTERVAL: runs the function NAME at once, and then as often as the budget allows.
chore() {
  [ -n "${chore_at[$1]}" ] && ((stretch == 0 || now < ${chore_at[$1]} + $2 * stretch)) || do_chore "$@"
  ((stretch == 0 || ${chore_at[$1]} + $2 * stretch >= step_at)) || step_at=$((${chore_at[$1]} + $2 * stretch))
}
do_chore() {
  has_timed_out=
  "$1"
  chore_at[$1]=$now
  # Its failure is a finding until the next run.
  [ -z "$has_timed_out" ] || (($2 * stretch <= slow * 600)) || chore_at[$1]=$((now - $2 * stretch + slow * 600))
}
# beat [KEYS]: every 2 s.
beat() {
  [ "$now" -ge "$beat_at" ] || return 0
  beat_at=$((now + 180))
  say "beat${1+ $1}"
  kill -0 "$heart" || end
}
# Says that the last tool has answered, also if its output was not sent because it is the same.
confirm() { say "beat answered=$kind ms=${took}0"; }

# Reads the keepalive. Ends the watcher if the keepalive is missing or the main shell is gone.
heart() {
  trap '' TERM INT HUP PIPE
  patience=$((keep / 4 + 1)) silence=0
  while kill -0 $$; do
    read -r -t $patience -u 3 word
    rc=$?
    # A word can arrive together with the timeout. The main loop may drop the space.
    case $word in
      w|d|h) echo " $word" ;;
      # For drbdsetup. A stream that reads no input leaves the first one in the pipe.
      n) [ $feed != drbd ] || read -t 0 -u 4 || echo n >&4 ;;
      budget*) [ "$word" = "$budget" ] || { budget=$word; echo " $word"; } ;;
    esac
    if [ $rc = 0 ]; then
      silence=0
    elif [ $rc -le 128 ]; then
      kill -USR1 $$; sleep 2; break
    else
      silence=$((silence + patience))
      [ $silence -lt $keep ] || { kill -USR2 $$; sleep 2; break; }
    fi
  done
  end
}

# Replaces this subshell with a command. A refused `sudo -n` can count as a failed login, so none is made outside sudo's rules.
exec_allowed() {
  [[ $1 != sudo || -z $HATUI_SUDO_RULES || ${*:3} =~ $HATUI_SUDO_RULES ]]
  [ $? = 1 ] || exec "$@"
  echo 'sudo: a password is required' >&2
  exit 1
}
# Replaces this subshell with a tool whose output is limited. Without SIGXFSZ, the tool dumps no core. sudo can reset the limit for
# files, so there `head` cuts the output.
exec_limited() {
  trap '' XFSZ
  ulimit -S -f $((most_output / 1024)) 2>/dev/null
  [ "$1" != sudo ] || exec > >(exec head -c $most_output)
  exec_allowed "$@"
}
# Sets out. Fails if it has reached the limit. With `-d ''`, bash before 5.2 would read byte by byte.
read_output() {
  IFS= read -r -N $most_output out </proc/self/fd/8
  [ ${#out} -lt $most_output ]
}
# run KIND TOOL ARG...: runs a tool, and sets out, rc, err and took (hundredths of a second). After the limit the tool is killed: rc 124.
# Its output goes to a deleted file. The pipe with its error output closes when the tool ends; until then, beats continue.
# A tool whose output is cut is killed too: rc 153.
run() {
  kind=$1 tool=$2 why=TERM err= cut=
  shift
  if [ -n "$root" ]; then root=; shift; set -- sudo -n "/usr/sbin/$tool" "$@"; fi
  clock; began=$now over=$((now + limit * 100))
  exec 9>/proc/self/fd/7
  exec_limited "$@" </dev/null >/proc/self/fd/8 2>&9 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
  pid=$!
  exec 9>&-
  while IFS= read -r -t 1 -d '' -u 7 part; [ $? -gt 128 ]; do
    err+=$part err=${err:0:1000}
    clock; beat "waits=$kind ms=$((now - began))0"
    [ -n "$cut" ] || read_output || cut=1 over=$now
    [ "$now" -ge $over ] || continue
    case $why in
      TERM|KILL) kill -$why $pid ;;
      tell) frame "fail tool=$tool kind=$kind rc=137" 'does not end, though it was killed' ;;
    esac
    case $why in TERM) why=KILL ;; KILL) why=tell ;; *) why=told ;; esac
    over=$((now + 150))
  done
  err+=$part err=${err:0:1000} err=${err%"$nl"}
  wait $pid
  rc=$?
  [ -n "$cut" ] || read_output || cut=1
  [ $why = TERM ] || rc=124 out=
  [ -z "$cut" ] || { rc=153 out= err=; : >/proc/self/fd/8; }
  clock; took=$((now - began))
}
# The same, with sudo if configured.
run_root() { [ "$sudo" = - ] || root=1; run "$@"; }
# Like run, for a tool that may be missing or fail: only a timeout, and output that was cut, are reported.
run_optional() {
  run "$@"
  if [ $rc = 124 ]; then has_timed_out=1; report_trouble timeout; else report_trouble "$cut"; fi
}
report_trouble() {
  [ "$1" != "${trouble[$kind.$tool]}" ] || return 0
  trouble[$kind.$tool]=$1
  if [ -n "$1" ]; then frame "fail tool=$tool kind=$kind rc=$rc" ''; else say "ok tool=$tool kind=$kind"; fi
}
# Whether permission was denied. Each retry would add a line to the logs of the node.
denied() {
  case $rc in 0) return 1 ;; 4|13|77) [ "$feed" = pacemaker ] && return 0 ;; esac
  case $err in
    *'rror 11'*|*CS_ERR_ACCESS*|*ermission\ denied*|*not\ permitted*|*rivileges*|*assword*required*|*not\ allowed*) ;;
    # Those of sudo-rs.
    *uthentication\ is\ required*|*afraid\ I\ can*|*may\ not\ run*) ;;
    *) return 1 ;;
  esac
}
# give [KEY=VALUE]: sends the output of `run` if it (or $key, if set) differs from the last one, and sets changed. Fails if the tool failed.
give() {
  changed= bad=
  case $rc in
    0) ;;
    12[4-7]|137) bad=1 ;;
    *) if [ -z "$out" ] || denied; then bad=1; fi ;;
  esac
  if [ -n "$bad" ]; then
    [ "${failed[$kind]}" = "$rc" ] || frame "fail tool=$tool kind=$kind rc=$rc" "${err:-${out:0:1000}}"
    failed[$kind]=$rc last[$kind]= key=
    return 1
  fi
  [ -z "${failed[$kind]}" ] || say "ok tool=$tool kind=$kind"
  failed[$kind]= key=$rc:${key:-$out}
  # `!=` would cost more, because it takes a pattern.
  if [[ $key < ${last[$kind]} || $key > ${last[$kind]} ]]; then changed=1 last[$kind]=$key; frame_out "$kind rc=$rc${1+ $1}"; fi
  key=
}
handle() {
  case $ev in
    d) [ "$pace" = document ] || { pace=document dirty=1 last[document]=; } ;;
    h) pace=header ;;
    w) wake=1 ;;
    budget*) take_budget ;;
    *) woken ;;
  esac
}
take_budget() {
  local number=' (0|[1-9][0-9]{0,4})'
  [[ $ev =~ ^budget($number){4}$ ]] || return 0
  set -- $ev
  pause=$2 settle=$3 stretch=$4 may_stream=$5
}
# For a line of the trigger.
woken() { wake=1; }
make_folder() {
  for folder in /dev/shm /tmp ''; do
    [ -n "$folder" ] || refuse 'no folder for what tools print'
    folder=$folder/hatui-watch.$nonce
    ! mkdir -m 700 "$folder" 2>/dev/null || break
  done
}
# On a Remote node, Pacemaker's tools go through the controller of a member, which can crash if one runs while the connection stops.
# A member has Corosync, and can see the pacemaker-remoted of a bundle.
find_remote() {
  [[ -x /usr/sbin/pacemaker-remoted || -x /usr/sbin/pacemaker_remoted ]] && [ ! -e /run/corosync.pid ] || return 0
  set +f
  set -- /proc/[1-9]*/comm
  set -f
  ! grep -qs '^pacemaker[-_]remot' "$@" || remote=new pace=header
}
tell_remote() { [ "$remote" != new ] || { remote=nameless; say remote; }; }
# Whether no tool of Pacemaker may run. Once documents are wanted, the node tells its name first.
is_left_alone() {
  [ -n "$remote" ] || return
  [ "$pace" = document ] || return 0
  [ "$remote" != nameless ] || { remote=named; greet; beat_at=$now; }
  return 1
}
greet() {
  [ $feed != pacemaker ] || [ -n "$remote" ] || find_remote
  wake= key= root= most=$limit limit=3
  clock; beat_at=$((now + 1000))
  # One watcher of a node is enough to ask for its name.
  out= rc=0 cut= kind=hello tool=crm_node
  [ $feed != pacemaker ] || [ "$remote" = new ] || run_root hello crm_node -n
  limit=$most node=${out%%"$nl"*}
  case $node in *[!A-Za-z0-9._-]*) node= ;; esac
  [ $rc = 0 ] || node=
  read -r host </proc/sys/kernel/hostname
  say "hello v=1 feed=$feed uid=$UID host=$host node=$node sudo=$sudo pid=$$"
  tell_remote
  report_trouble "$cut"
}
# `step` does what is due. It is called again after an event, at $due, as it has planned, after the process $guarded has ended, and at
# the latest after 10 s.
take_step() {
  due=$((now + 1000)) step_at=$((now + 1000)) guarded=
  step
  ((due >= step_at)) || step_at=$due
  clock
}
# The main loop. Most of its turns only beat.
watch() {
  [ "$asked" = "$feed" ] || refuse feed
  make_folder
  exec 3<&0 5>&1 </dev/null >/dev/null 2>&1
  trap end PIPE
  trap 'leave signal' TERM INT
  trap 'leave hangup' HUP
  trap 'leave input' USR1
  trap 'leave keepalive' USR2
  # 6: events; 7: error output of tools; 8: their output.
  exec 6<> <(:) 7< <(:) 8<>"$folder/out"
  # The input of DRBD's stream.
  [ $feed != drbd ] || exec 4<> <(:)
  rm -r "$folder"
  heart >&6 5>&- 7>&- 8>&- &
  heart=$!
  exec 3<&-
  greet
  beat_at=$((now + 180))
  start
  while :; do
    clock; beat
    ((now < step_at)) && kill -0 "${guarded:-$$}" || take_step
    ((left = (due < beat_at + 20 ? due : beat_at + 20) - now, left > 0)) || left=1
    printf -v left '%d.%02d' $((left / 100)) $((left % 100))
    # A `read` that times out can cut a line, and bash 4 then loses a byte. So this waits for the first byte only, which no line needs.
    read -r -n 1 -t $left -u 6 _
    while read -t 0 -u 6; do read -r -t 1 -u 6 ev; handle; step_at=0; done
  done
}
