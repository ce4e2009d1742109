# DRBD: the event stream of `drbdsetup events2`. If that is not possible, `drbdsetup status --json` is polled (DRBD 9, drbd-utils 8.9.8 or
# later), otherwise `events2 --now`.
feed=drbd
start() {
  mode= tools= tools_at=0 at=0 tries=0 no_json= stream= killed= proc_at=0 syncs=
  # The error output of the stream.
  exec 3<> <(:)
}
# A new mode. Earlier failures are invalid.
mode_is() {
  [ "$mode" != "$1" ] || return 0
  failed=() mode=$1
  frame "mode mode=$mode" "$tools"
}
decide() {
  loaded=
  [ ! -e /proc/drbd ] || loaded=1
  # The module was loaded: the tools may be new too.
  if [ "$mode$loaded" = absent1 ]; then tools_at=0 tries=0 no_json=; fi
  if [ "$now" -ge $tools_at ]; then
    run mode drbdadm --version
    report_trouble "$cut"
    # Other versions may support more.
    [ "$out" = "$tools" ] || { tries=0 no_json=; }
    tools=$out tools_at=$((now + slow * 600))
  fi
  # Without the module, drbdsetup is not called: it would load the module.
  if [ -z "$loaded" ]; then mode_is absent; return; fi
  major=0 minor=0
  if [[ $tools =~ DRBDADM_VERSION=([0-9]+)\.([0-9]+) ]]; then major=${BASH_REMATCH[1]} minor=${BASH_REMATCH[2]}; fi
  read -r line </proc/drbd
  # $tries: how often the stream ended at once.
  case $line in
    # With sudo, the stream could not be killed.
    'version: 8'*) if [ $tries -lt 3 ] && [ "$sudo" = - ]; then mode_is events; else mode_is now; fi ;;
    *)
      if [ $tries -lt 3 ] && [ $((major * 100 + minor)) -ge 917 ]; then mode_is poll
      elif [ "$major" -ge 8 ] && [ -z "$no_json" ]; then mode_is status
      else mode_is now
      fi ;;
  esac
}
# Starts the stream. Its lines go directly to the output. Each is written at once, so that no frame can split it.
begin() {
  set -- drbdsetup events2 --full --poll
  [ $mode = poll ] || set -- drbdsetup events2 --statistics
  [ "$sudo" = - ] || set -- sudo -n "/usr/sbin/$@"
  exec_allowed "$@" </proc/self/fd/4 >&5 2>&3 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- &
  stream=$! since=$now due=$((now + 50)) is_output_shared=1
}
# A stream is silent when all is well, when it hangs, and when DRBD 8.4 has lost an event. The dump of a new one vouches for it.
begin_again() {
  # One that hangs in the kernel is left behind, and no second one.
  [ -z "$killed" ] || ! kill -0 "$killed" || return 0
  killed=$stream
  kill -9 "$killed"
  frame "mode mode=$mode" "$tools"
  begin
}
ended() {
  wait "$stream"
  rc=$? kind=poll tool=drbdsetup stream= out=
  IFS= read -r -t 0.1 -d '' -u 3 err
  err=${err:0:1000} err=${err%"$nl"} at=$((now + 100))
  if [ $((now - since)) -ge 200 ]; then tries=0 failed[$kind]=; else tries=$((tries + 1)) at=$((now + slow * 100)); fi
  [ $rc != 0 ] || { tries=0; return; }
  give
  if denied; then tries=0 at=$((now + slow * 600)); fi
}
# The events of DRBD 8.4 do not contain the progress of a resync, the traffic, or the data written without a connection. Reading
# /proc/drbd is cheap.
progress() {
  IFS= read -r -d '' out </proc/drbd
  proc_at=$((now + slow * 38)) syncs=
  case $out in
    *'ed: '*) proc_at=$((now + 90)) syncs=1 ;;
    *)
      # Without a device there is nothing to report.
      case $out in *' ns:'*) ;; *) last[proc]=; return ;; esac ;;
  esac
  rc=0 kind=proc tool=cat
  give
}
look() {
  if [ "$mode" = status ]; then run_root status drbdsetup status --json; else run_root now drbdsetup events2 --now --statistics; fi
  if give; then
    moved=$changed
    if [ "$mode" = now ]; then
      run proc cat /proc/drbd
      give
    fi
    at=$((now + slow * 100))
    if [ -n "$moved$changed" ]; then at=$((now + 200)); fi
    [ "$sudo" = - ] || at=$((at + 300))
  elif [ "$mode" = status ] && [ "$rc" != 124 ] && [ "$rc" != 137 ] && [ -z "$cut" ]; then
    # Not supported after all, or missing in the sudo rules.
    no_json=1 at=$now due=$now
  elif denied; then
    at=$((now + slow * 600))
  else
    at=$((now + slow * 100))
  fi
}
step() {
  if [ -n "$stream" ]; then
    if kill -0 "$stream"; then
      if [ $mode != poll ]; then
        [ "$now" -lt $proc_at ] || progress
        plan $proc_at
      fi
      if [ "$sudo" = - ] && [ -z "$syncs" ] && { [ -n "$wake" ] || [ "$now" -ge $((since + slow * 3000)) ]; }; then begin_again; fi
      wake= guarded=$stream
      [ -z "$syncs" ] || [ $mode = poll ] || [ $proc_at -ge $due ] || due=$proc_at
      # A new stream can end at once.
      [ "$now" -ge $((since + 150)) ] || due=$((now + 50))
      return
    fi
    ended
  fi
  if [ -n "$wake" ]; then
    wake=
    [ "$at" -gt $((now + slow * 100 + 300)) ] || at=$now
  fi
  if [ "$now" -ge "$at" ]; then
    decide
    case $mode in
      poll|events) begin ;;
      now|status) look ;;
      absent) at=$((now + slow * 100)) ;;
    esac
  fi
  plan "$at"
}
watch
