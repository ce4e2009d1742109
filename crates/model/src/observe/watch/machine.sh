# shellcheck shell=bash disable=SC2034,SC2086,SC2154
# The machine below the cluster, and what its programs complain of. A part of the feed `corosync`; see PROTOCOL.md.
declare -gA hung told

# briefly KIND TOOL ARG...: sets out, with the error output, for a tool that can hang in the kernel. Fails if it has not ended after
# 5 s. It is left behind then, and no second one is started while it lives.
briefly() {
  kind=$1 out=''
  shift
  [ -z "${hung[$kind]}" ] || [ ! -d "/proc/${hung[$kind]}" ] || return
  clock
  over=$((now + 500))
  exec 9< <(exec </dev/null 2>&1 4>&- 5>&- 6>&- 7>&- 8>&-; exec_allowed "$@")
  hung[$kind]=$!
  while IFS= read -r -t 1 -d '' -n 65536 -u 9 part; [ $? -gt 128 ]; do
    out+=$part
    clock
    beat
    [ "$now" -lt $over ] || { exec 9<&-; return 1; }
  done
  exec 9<&-
  out+=$part out=${out%"$nl"} hung[$kind]=''
}
# tell KIND RC PAYLOAD [KEYS]: sends a frame if it differs from the last one. Before the first one, the payload counts as empty.
tell() {
  [ "$2 $3" = "${told[$1]:-0 }" ] || frame "$1 rc=$2${4:+ $4}" "$3"
  told[$1]="$2 $3"
}

usage() {
  local load load5 name value
  usage_at=$((now + slow * 100)) memory='' available=''
  read -r load load5 _ </proc/loadavg
  while read -r name value _; do
    case $name in MemTotal:) memory=$value ;; MemAvailable:) available=$value; break ;; esac
  done </proc/meminfo
  if [ -z "$cpus" ]; then
    while read -r name _ && [[ $name == cpu* ]]; do cpus=$((${cpus:--1} + 1)); done </proc/stat
    # A container has the uptime of its host, so the start of the first process counts. That is field 22.
    read -r value 2>/dev/null </proc/1/stat
    set -- ${value##*) }
    init=$((${20:-0} / 100))
  fi
  say "machine load=$load load5=$load5 cpus=$cpus memory=$memory available=$available up=$((now / 100)) init=$init"
}

# The folders that the stack writes to, and each disk that is mounted for writing.
fill_levels() {
  local device mount_point options
  set -- /var/lib/pacemaker /var/log /dev/shm /run
  while read -r device mount_point _ options _ && [ $# -lt 64 ]; do
    [[ $device != /dev/* || $options != rw* || $mount_point == *\\* ]] || set -- "$@" "$mount_point"
  done </proc/mounts
  if briefly fill df -k --output=size,used,avail,itotal,iavail,source,file,target -- "$@"; then tell fill 0 "$out"; else tell fill 124 ''; fi
}

stalls() {
  [ -n "$well" ] && [ -z "$no_stalls" ] || return 0
  run_root stalls corosync-cmapctl -m stats stats.schedmiss.
  if denied; then no_stalls=1; else tell stalls 0 "$out"; fi
}

# The warnings of the last hour. Both readers take the same time for a log of any size.
errors() {
  how=journal rc=13 out='' nice=nice
  # Someone waits for the rounds of the reader.
  [ -z "$round" ] || nice=''
  if [ -d /run/systemd/journal ] && [ -z "$no_journal" ]; then
    # Without --until, the systemd of EL 8 goes back by 200 entries before it begins.
    run errors $nice journalctl --no-pager -r -n 200 --since=-1h --until=+1d -o export --output-fields=SYSLOG_IDENTIFIER,PRIORITY,MESSAGE \
      _SYSTEMD_UNIT={pacemaker,pacemaker_remote,corosync,corosync-qdevice,sbd}.service PRIORITY={0..4} + _TRANSPORT=kernel PRIORITY={0..3}
    case $err in *'not seeing messages'* | *'insufficient permissions'* | *'unrecognized option'*) no_journal=1 rc=13 out='' ;; esac
  fi
  if [ $rc = 13 ] && [ -r /var/log/pacemaker/pacemaker.log ]; then
    how='file'
    # shellcheck disable=SC2016
    run errors $nice sh -c 'tail -q -c 300000 /var/log/corosync/corosync.log /var/log/cluster/corosync.log /var/log/pacemaker/pacemaker.log |
      grep -aE "$0" | tail -n 200' '(warning|error|crit|alert|emerg|WARNING|ERROR): |corosync (warning|error|crit)'
  fi
  # Log files have the local time of the node.
  unset TZ
  printf -v keys 'how=%s %(now=%s zone=%z)T' $how -1
  export TZ=UTC
  told[errors]=${told[errors]:-never}
  tell errors $rc "${out:0:200000}" "$keys"
}

# SBD's settings, and the header and slots of each of its disks.
sbd_disks() {
  local file line device query
  text='' devices=''
  for file in /etc/default/sbd /etc/sysconfig/sbd; do
    [ -r $file ] || continue
    while read -r line; do
      # SBD gets these settings from systemd, which accepts CRLF.
      line=${line%$'\r'}
      case $line in SBD_DEVICE=* | SBD_WATCHDOG_TIMEOUT=* | SBD_STARTMODE=*) text+=$line$nl ;; esac
      case $line in SBD_DEVICE=*) devices=${line#*=} devices=${devices%%#*} ;; esac
    done <$file
  done
  set -- sbd
  [ "$sudo" = - ] || set -- sudo -n /usr/sbin/sbd
  for device in ${devices//[\"\';]/ }; do
    [[ $device == /* && -z $no_sbd && ($UID = 0 || $sudo = sudo) ]] || continue
    for query in dump list; do
      briefly "sbd$device" "$@" -d $device $query || out='no answer within 5 s'
      rc=1 err=$out
      if [ $sudo = sudo ] && denied; then no_sbd=1; break; fi
      text+="@$query $device$nl$out$nl"
      [[ $out == *'(msgwait)'* ]] || break
    done
  done
  tell sbd 0 "${text%"$nl"}"
}

# The addresses on cards that have been in use, and are down. Without such a card, no program is started.
cards() {
  local card state sent text=''
  set +f
  for card in /sys/class/net/*; do
    state='' sent=0
    read -r state <"$card/operstate"
    [[ $state == *down ]] || continue
    read -r sent <"$card/statistics/tx_packets"
    [ "$sent" != 0 ] || continue
    # A bridge without ports is always down.
    [ ! -d "$card/brif" ] || compgen -G "$card/brif/*" >/dev/null || continue
    run cards ip -o address show dev "${card##*/}"
    text+=${out:+$out$nl}
  done 2>/dev/null
  set -f
  tell cards 0 "${text%"$nl"}"
}

# Why Corosync does not start. Its test would log an exit, so it gets the file with a last section that turns the log off.
corosync_file() {
  local text
  if [ -n "$well" ] || [ "$UID" != 0 ] || [ ! -r /etc/corosync/corosync.conf ]; then tell refusal 0 ''; return; fi
  [ "$now" -ge "${refusal_at:-0}" ] || return 0
  IFS= read -r -d '' text </etc/corosync/corosync.conf
  run refusal corosync -t -c <(printf '%s\nlogging {\nto_logfile: no\nto_syslog: no\nto_stderr: yes\n}\n' "$text")
  refusal_at=$((now + slow * 300))
  if [ $rc = 8 ]; then tell refusal 0 "$err$nl$out"; else tell refusal 0 ''; fi
}

machine() {
  [ "$now" -lt "${usage_at:-0}" ] || { usage; cards; }
  corosync_file
  chore errors $((slow * 300))
  chore fill_levels $((slow * 600))
  chore stalls $((slow * 600))
  chore sbd_disks $((slow * 600))
}
