# shellcheck shell=bash
# Prints what agents have written on this node. Changes nothing.
#   hatui-agent-log resource NAME FROM [LOG]   the lines about a resource
#   hatui-agent-log fencing NAME FROM          the lines of the fence agents
#   hatui-agent-log victim NODE FROM           why the scheduler has had this node fenced
#   hatui-agent-log daemons NAME FROM          the last lines of Pacemaker, unless a process NAME still runs
# FROM is in seconds since 1970. `@hatui-denied` says that no log is readable.
# LOG is `USER KEY CONFIGURATION PATH...`. The program of the resource runs as USER, and logs to the newest of these: the value of KEY
# in its configuration, each PATH, and the files in each PATH that ends with a slash. Its end follows `@hatui-file TIME PATH`.
exec </dev/null 2>/dev/null
kind=$1 name=$2 from=$3 user=${4-} own_log=("${@:5}")

log=/var/log/pacemaker/pacemaker.log
all_lines() {
  if [ -r $log ] && [ -s $log ]; then
    tail -c 8000000 $log
  else
    # An agent logs through a process that has often ended before the journal has looked up its unit.
    journalctl -q --all --no-pager -o short-iso --since="@$((from - 3600))" \
      _SYSTEMD_UNIT=pacemaker.service _SYSTEMD_UNIT=pacemaker_remote.service + _TRANSPORT=syslog _UID=0
  fi
}
[ -r $log ] || [ -n "$(journalctl -q --system -n 1)" ] || [ "$UID" = 0 ] || echo @hatui-denied
# Log files have the local time of the node.
clock() { unset TZ; printf '@hatui-clock %(%s %z)T\n' -1; }
if [ "$kind" = daemons ]; then
  clock
  pgrep -x "$name" >/dev/null || all_lines | grep -a pacemaker | tail -n 400 | tail -c 60000
  exit 0
elif [ "$kind" = victim ]; then
  clock
  all_lines | grep -aF -e ' will be fenced' -e '* Fence (' | grep -aF -- " $name" |
    cut -c 1-600 | tail -n 200
  exit 0
elif [ "$kind" = fencing ]; then
  set -- -e '] stderr: [' -e "Operation '"
else
  set -- -e "($name)[" -e "($name:" -e " operation for $name on " -e ": ${name}_"
fi
# A monitor can write the same every few seconds, so only the newest repetitions stay.
all_lines | grep -aF "$@" | cut -c 1-2000 | tac |
  awk '{ shape = $0; gsub(/[0-9]+/, "", shape) } / operation for |Operation / || seen[shape]++ < 8' | head -c 60000 | tac

# The service's user can write to the folder of its log, so root must not open what that user has put there.
[ -n "$user" ] || exit 0
# shellcheck disable=SC2317
read_end() { # FROM KEY CONFIGURATION PATH...
  local setting="^[[:space:]]*$2[[:space:]=]+[\"']?(/[^\"';[:space:]]+)" paths=("${@:4}") line path file newest='' before='' changed size
  if [[ -f $3 && ($EUID != 0 || -O $3) ]]; then
    while IFS= read -r line; do [[ $line != *"$2"* || ! $line =~ $setting ]] || paths+=("${BASH_REMATCH[1]}"); done <"$3"
  fi
  for path in "${paths[@]}"; do
    for file in "$path" "${path%/}"/*.log; do [[ ! -f $file || ! -s $file || ! $file -nt $newest ]] || newest=$file; done
  done
  [[ -r $newest && $(realpath -e -- "$newest") = "$newest" ]] || return
  # PostgreSQL begins a new file at each start, and the one before it tells how the server has ended.
  for file in "${newest%/*}"/postgresql-[0-9][0-9][0-9][0-9]-*.log; do [[ ! -f $file || $file = "$newest" ]] || before=$file; done
  printf '\n@hatui-file %s %s\n' "$(stat -c %Y -- "$newest")" "$newest"
  for file in ${before:+"$before"} "$newest"; do
    read -r changed size < <(stat -c '%Y %s' -- "$file")
    ((changed >= $1)) || continue
    dd if="$file" iflag=nofollow,nonblock,skip_bytes skip=$((size > 40000 ? size - 40000 : 0)) bs=40000 count=1 |
      tail -n +$((size > 40000 ? 2 : 1))
  done
}
# A server can have ended minutes before the operation that fails for it.
set -- bash --norc -c "$(declare -f read_end); read_end \"\$@\"" hatui-log $((from - 600)) "${own_log[@]}"
[ "$UID" != 0 ] || set -- setpriv --reuid="$user" --regid="$(id -g -- "$user")" --init-groups "$@"
timeout 5 "$@"
exit 0
