# Corosync: quorum, links and reachable nodes. Each query costs CPU time in corosync itself: it is sent after a message in its log or
# from `corosync-quorumtool -m`, otherwise rarely.
feed=corosync
start() {
  quorum_at=0 links_at=0 clock_at=0 waker= waker_at=0 well= units= policies= snapshots= log= rested_at=0 again_at=0
  mismatch= matched= matched_until=0 is_doubted=
  quiet=$((slow * 100)) seldom=$((slow * 600))
  denial_pause=$seldom
  # Each sudo adds a line to a log.
  [ "$sudo" = - ] || quiet=$((slow * 300))
  chore units 0
}
units() {
  text=
  for tool in corosync pacemakerd drbdadm; do
    flag=--version most=1
    case $tool in corosync) flag=-v ;; drbdadm) most=8 ;; esac
    run_optional units $tool $flag
    while [ $most -gt 0 ] && [ -n "$out" ]; do
      text+="$tool ${out%%"$nl"*}$nl" most=$((most - 1))
      case $out in *"$nl"*) out=${out#*"$nl"} ;; *) out= ;; esac
    done
  done
  # With DRBD: whether it starts at boot, in conflict with Pacemaker.
  case $text in
    *"${nl}drbdadm "*)
      run_optional units systemctl is-enabled drbd.service
      [ -z "$out" ] || text+="systemctl ${out%%"$nl"*}$nl" ;;
  esac
  # Other users have no permission, and each attempt would add a line to a log.
  if [ "$UID" = 0 ]; then
    run_optional units corosync-cmapctl runtime.config.totem.token runtime.config.totem.consensus \
      runtime.config.totem.interface. nodelist.node.
    while IFS= read -r line; do
      case $line in
        runtime.config.totem.token\ *) text+="token ${line##*= }$nl" ;;
        runtime.config.totem.consensus\ *) text+="consensus ${line##*= }$nl" ;;
        *.knet_ping_timeout\ *) text+="ping-timeout ${line##*= }$nl" ;;
        nodelist.node.*.nodeid\ *|nodelist.node.*_addr\ *) text+=$line$nl ;;
      esac
    done </proc/self/fd/8
  fi
  [ "$text" = "$units" ] || { units=$text; frame 'units rc=0' "${text%"$nl"}"; }
}
# Has `units` repeated if the token or the consensus in force is not the one that was sent.
compare_timers() {
  [ "$UID" = 0 ] && [[ $units == *token\ * ]] || return 0
  run units corosync-cmapctl -g runtime.config.totem.token runtime.config.totem.consensus
  [ "$rc" = 0 ] || return 0
  while read -r name _ _ value; do
    [[ $nl$units == *"$nl${name##*.} $value$nl"* ]] || chore_at[units]=
  done </proc/self/fd/8
}
# The clock of this node, for a comparison with the others.
tell_time() {
  clock_at=$((now + slow * 600))
  printf -v time '%(%s)T' -1
  say "clock s=$time"
}
# The trigger: corosync's log, if it is readable (only root can query its path), otherwise changes of the quorum.
waken() {
  log=
  if [ "$UID" = 0 ]; then
    run units corosync-cmapctl logging.
    case $out in
      *'logging.to_logfile (str) = '[yo][en]*) log=${out##*'logging.logfile (str) = '} log=${log%%"$nl"*} ;;
    esac
  fi
  quiet=$((slow * 300))
  set -- tail -n 0 -F "$log"
  if ! [ -r "$log" ]; then log= quiet=$((slow * 100)); set -- stdbuf -oL corosync-quorumtool -m; fi
  "$@" >&6 5>&- 6>&- 7>&- 8>&- &
  waker=$!
}
# For a line of the trigger.
woken() {
  [ -n "$well" ] || return
  case $log:$ev in
    :*|/*:*exiting*) links_at=0 quorum_at=0 ;;
    /*:*'Config reload'*) chore_at[units]= ;;
    /*:*embers\[*) quorum_at=0 ;;
    /*:*' link: '*' is '*|/*:*FAULTY*|/*:*ecovered\ ring*) links_at=0 ;;
  esac
}
links() {
  run_root links corosync-cfgtool -s
  if give; then
    [ -n "$well" ] || quorum_at=0
    well=1 links_at=$((now + quiet)) denial_pause=$seldom
  elif denied; then
    # Corosync logs two errors for each attempt, so the pause grows.
    well= links_at=$((now + denial_pause))
    denial_pause=$((denial_pause < seldom * 16 ? denial_pause * 4 : denial_pause))
  else
    # The other data is invalid too.
    [ -z "$well" ] || quorum
    well= links_at=$((now + 200))
  fi
}
votes() {
  run_root quorum corosync-quorumtool -s
  date=${out#*"${nl}Date:"}
  [ "$date" = "$out" ] || key="${out%%"${nl}Date:"*}$nl${date#*"$nl"}"
  give && confirm
}
quorum() {
  if votes || denied; then quorum_at=$((now + seldom)); else quorum_at=$((now + slow * 100)); fi
  [ "$now" -ge $again_at ] || quorum_at=$again_at
  # Corosync logs nothing when a qdevice starts or stops. While none runs it may list none, but still expects its vote.
  if [[ $out = *Qdevice* || ($out =~ Expected\ votes:\ +([0-9]+).*Total\ votes:\ +([0-9]+) && ${BASH_REMATCH[1]} != "${BASH_REMATCH[2]}") ]]; then
    quorum_at=$((now + slow * 50))
  fi
  run_root reach corosync-cfgtool -n
  # The option came with 3.1.1.
  [[ $err = *'invalid option'* ]] || give
}
# Adds to link_keys the statistics that hatui reads of each link to a peer. It finds none in the format of older versions.
name_link_keys() {
  [[ ${last[links]} != *'transport udp'* ]] || return 0
  IFS=$nl
  for line in ${last[links]}; do
    case $line in
      'LINK ID '[0-7]*) link=${line:8:1} ;;
      *nodeid:*localhost) ;;
      *nodeid:*)
        for name in connected down_count latency_ave latency_max latency_samples mtu; do
          link_keys+=" stats.knet.node${line//[!0-9]}.link$link.$name"
        done ;;
    esac
  done
  unset IFS
}
latency() {
  # Corosync has about ten times as many keys. The rules of sudo allow only the query for all, and a watcher's links can be old.
  link_keys=
  [ "$asked $sudo" != 'once -' ] || name_link_keys
  [ -z "$link_keys" ] || run latency corosync-cmapctl -m stats -g $link_keys
  [ -n "$link_keys" ] && [[ $rc$err = 0 || $rc = 124 ]] || run_root latency corosync-cmapctl -m stats stats.knet.
  # Without knet there are no such keys: the tool prints nothing, and exits with 1.
  [ "$rc$out$err" != 1 ] || rc=0
  few=
  IFS=$nl
  for line in $out; do
    case $line in
      *.connected\ *|*.latency_ave\ *|*.latency_max\ *|*.latency_samples\ *|*.down_count\ *|*.mtu\ *) few+=$line$nl ;;
    esac
  done
  unset IFS
  out=${few%"$nl"}
  give
}
# DRBD's configuration for a lost peer and for split brain. The rest of the output is not sent: it contains secrets.
policies() {
  text=
  run_optional policies drbdadm -d dump
  # Other users can fail for want of rights.
  case $UID:$rc in 0:0) tell objection 0 '' ;; 0:12[4-7] | 0:153) ;; 0:*) tell objection 0 "$err" ;; esac
  policy_lines || return
  # The policies in force can differ from the file. Without the module, drbdsetup would load it.
  if [ -n "$text" ] && [ -e /proc/drbd ]; then
    run_optional policies drbdsetup show
    policy_lines || return
  fi
  [ "$text" = "$policies" ] || { policies=$text; frame 'policies rc=0' "${text%"$nl"}"; }
}
# The LVM snapshots that hatui keeps of a discarded copy. Their devices show them without a process, and without root.
snapshots() {
  text=
  set +f
  for device in /dev/*/*-before-[12][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]; do
    [ ! -b "$device" ] || text+=${device#/dev/}$nl
  done
  set -f
  [ "$text" = "$snapshots" ] || { snapshots=$text; frame 'snapshots rc=0' "${text%"$nl"}"; }
}
# The kernel of the next boot, if it has no DRBD module, or one of another major version than the loaded one.
next_kernel() {
  text= loaded= kernel=
  [ ! -e /proc/drbd ] || read -r _ loaded _ </proc/drbd
  [ -z "$loaded" ] || newest_kernel
  if [ -n "$kernel" ]; then
    # modinfo unpacks the module: a match is checked again only after 10 min.
    [ "$kernel $loaded" != "$matched" ] || [ "$now" -ge $matched_until ] || return 0
    run kernel modinfo -k "$kernel" -F version drbd
    matched=
    case $rc:$out:$err in
      0:"${loaded%%.*}".*) matched="$kernel $loaded" matched_until=$((now + slow * 6000)) ;;
      0:[0-9]*) text="$kernel $loaded ${out%%"$nl"*}" ;;
      1::*'Module drbd not found'*) text="$kernel $loaded" ;;
      # A module without a version.
      0:*) ;;
      *) return ;;
    esac
  fi
  [ "$text" = "$mismatch" ] || { mismatch=$text; frame 'kernel rc=0' "$text"; }
}
policy_lines() {
  [ $rc != 124 ] && [ -z "$cut" ] || return
  while read -r line; do
    case $line in
      resource\ *|fencing\ *|quorum\ *|quorum-minimum-redundancy*|fence-peer\ *|after-sb-?pri\ *|protocol\ *) text+=$line$nl ;;
      _peer_node_id\ *|allow-remote-read*|peer-tiebreaker*) text+=$line$nl ;;
    esac
  done </proc/self/fd/8
}
step() {
  # Pacemaker can report a change a moment before Corosync has it, so one more query follows.
  if [ -n "$wake" ]; then wake=; [ -z "$well" ] || links_at=0 quorum_at=0 again_at=$((now + slow * 100)) is_doubted=1; fi
  # Many messages come at once: a pause after each query.
  if [ "$now" -ge $rested_at ]; then
    looked=$now
    [ "$now" -lt $links_at ] || links
    [ -z "$well" ] || [ "$now" -lt $quorum_at ] || quorum
    [ "$now" = "$looked" ] || rested_at=$((now + (pause > 100 ? pause / 2 : 50)))
  elif [ $links_at = 0 ] || [ $quorum_at = 0 ]; then
    [ $rested_at -ge $due ] || due=$rested_at
  fi
  [ -z "$well" ] || chore latency $((slow * 300))
  # A log file shows each reload. Without one, only hatui can tell that the peers have new timers.
  [ -z "$is_doubted" ] || { is_doubted=; [ -n "$log" ] || compare_timers; }
  chore units $((slow * 6000))
  for name in policies snapshots next_kernel; do chore $name $((slow * 600)); done
  machine
  # Last: the frames before it are not sent if they are empty, so this one shows that the first round is complete.
  [ "$now" -lt $clock_at ] || tell_time
  plan $links_at $usage_at $clock_at ${well:+$quorum_at}
  [ -n "$well" ] && [ "$sudo" = - ] || return 0
  if [ "$now" -ge $waker_at ]; then
    waker_at=$((now + quiet))
    [ -n "$waker" ] && kill -0 "$waker" || waken
  fi
  plan $waker_at
}
watch
