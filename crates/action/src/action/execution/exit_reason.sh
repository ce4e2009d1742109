# shellcheck shell=sh
# Prints the last errors of a daemon that has exited: hatui-exit-reason pacemaker|corosync.
{
  journalctl -q -u "$1" -p err --since -10min -o cat | grep . ||
    tail -q -n 400 "/var/log/$1/$1.log" "/var/log/cluster/$1.log" | grep -E '(emerg|crit|error)[: ]'
} 2>/dev/null | tail -n 5
