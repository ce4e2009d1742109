# shellcheck shell=bash
# Runs a query, and ends it with its standard input. Arguments: the length of its input, its niceness, and its command.
# The query replaces this shell, which leads a process group: sshd and the local transport create one. Anywhere else no group has
# this number, and nothing is killed. SIGTERM lets a program remove its files, and sudo passes it on.
length=$1 low=$2
shift 2
# Linux shares the processor between cgroups first. Where logins have their own, the query pauses while others wait for a processor.
pace() {
  local cpus=-1 name running pauses
  while read -r name _ && [[ $name = cpu* ]]; do ((cpus++)); done </proc/stat
  exec 3<> <(:)
  while kill -0 $$; do
    for ((pauses = 0; pauses < low; pauses++)); do
      read -r _ _ _ running _ </proc/loadavg
      ((${running%/*} - (pauses ? 0 : 1) > cpus)) || break
      kill -STOP -- -$$
      read -r -t 0.05 -u 3
    done
    ((pauses == 0)) || kill -CONT -- -$$
    read -r -t 0.05 -u 3
  done
}
if ((low)); then
  set -- nice -n "$low" "$@"
  (
    exec </dev/null >/dev/null 2>&1
    # Then between sessions. Over ssh, the query has its own.
    read -r _ _ _ _ _ session _ </proc/$$/stat
    [[ $session != "$$" ]] || echo "$low" >/proc/self/autogroup
    read -r -d '' groups </proc/$$/cgroup
    if [[ $groups =~ :cpu(,cpuacct)?:/user.slice || ($groups = *::/user.slice* && -e /sys/fs/cgroup/user.slice/cpu.weight) ]]; then
      set -m
      pace &
    fi
  )
fi
exec "$@" < <(exec 2>&-; [ "$length" = 0 ] || head -c "$length"; exec >&-; read -r; kill -- -$$)
