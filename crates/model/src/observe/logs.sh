# Prints the last lines of the logs of Pacemaker, Corosync and DRBD's kernel module. Writes no files. Needs POSIX sh, coreutils, grep,
# sed. Contains only constants, except the nonce.
#   @hatui NONCE hello v=1 now=SECONDS zone=+0100 up=SECONDS.HUNDREDTHS    clock, time zone and uptime of the node
#   @hatui NONCE part of=pacemaker|agents|corosync|kernel how=journal|file|dmesg  source and format of the following lines, see `hatui_parsers::log`
#   @hatui NONCE denied of=…                                               no permission to read this log
#   @hatui NONCE bye
case $1 in *[!0-9a-f]*|'') echo 'hatui-logs: nonce' >&2; exit 64 ;; esac
# Log files use the time zone of the node.
unset TZ
up=
[ ! -r /proc/uptime ] || read -r up rest </proc/uptime
say "hello v=1 now=$(date +%s) zone=$(date +%z) up=$up"
refused=
case $(journalctl -n 0 2>&1 >/dev/null) in *'not seeing messages'*|*'insufficient permissions'*) refused=1 ;; esac

# journal COUNT OPTION…: prints four fields of each entry, the time first. The text of multi-line messages is dropped.
journal() {
  count=$1
  shift
  journalctl -q --no-pager -o export -n "$count" "$@" 2>/dev/null |
    grep -aE '^((__REALTIME_TIMESTAMP|SYSLOG_IDENTIFIER|PRIORITY|MESSAGE)(=|$)|$)'
}
# file PATTERN FILE…: finds the last matching lines, in the first file with a match.
file() {
  pattern=$1
  shift
  for file; do
    case $file in /*) ;; *) continue ;; esac
    if [ -r "$file" ] && [ -f "$file" ]; then
      lines=$(tail -c 4000000 "$file" | grep -aE "$pattern" | tail -n 300)
      [ -z "$lines" ] || return 0
    # A file in a folder without access is invisible.
    elif [ -e "$file" ] || { [ -d "${file%/*}" ] && [ ! -x "${file%/*}" ]; }; then
      refused=1
    fi
  done
}
# give OF HOW: prints the found lines, limited in size.
give() {
  [ -n "$lines" ] || return
  say "part of=$1 how=$2"
  printf '%s\n' "$lines" | tail -c 80000
}
none() { [ -z "$refused" ] || say "denied of=$1"; }

lines=$(journal 300 -p notice -u pacemaker)
give pacemaker journal || {
  file '(notice|warning|error|crit|alert|emerg|WARNING|ERROR): ' /var/log/pacemaker/pacemaker.log /var/log/pacemaker.log \
    /var/log/cluster/corosync.log
  give pacemaker file || none pacemaker
}
# What the agents have written at any level, between the starts and the results of their operations.
file '\)\[[0-9]+\]:[[:blank:]]|error output \[|:stderr \[| operation for ' /var/log/pacemaker/pacemaker.log
give agents file || { lines=$(journal 300 -u pacemaker); give agents journal; }
lines=$(journal 200 -u corosync)
give corosync journal || {
  named=$(sed -nE 's/[[:space:]]+$//; s/^[[:space:]]*logfile:[[:space:]]*//p' /etc/corosync/corosync.conf 2>/dev/null | head -n 1)
  file ' corosync(\[| +[a-z]+ +\[)' "$named" /var/log/corosync/corosync.log /var/log/cluster/corosync.log /var/log/messages /var/log/syslog
  give corosync file || none corosync
}
# The entries about DRBD among the last kernel messages.
lines=$(journal 3000 _TRANSPORT=kernel | sed -e '/./{H;$!d;}' -e 'x;/drbd/!d' | tail -n 1000)
give kernel journal || {
  lines=$(dmesg -r 2>/dev/null | grep -a drbd | tail -n 200)
  give kernel dmesg || {
    file ' kernel: .*drbd' /var/log/messages /var/log/kern.log /var/log/syslog
    give kernel file || none kernel
  }
}
say bye
