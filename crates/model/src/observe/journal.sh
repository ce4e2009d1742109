# shellcheck shell=bash
# Prints the end of a unit's journal between two times, in seconds since 1970: hatui-journal UNIT FROM UNTIL. Changes nothing.
# The output is four fields of journalctl's format `export`, or the line `denied`.
exec </dev/null
set -f -o pipefail
case $(journalctl -n 0 2>&1 >/dev/null) in *'not seeing messages'* | *'insufficient permissions'*) echo denied; exit ;; esac
# The journal has a unit only under its own name, and not under an alias.
unit=$(systemctl show -p Id --value -- "$1" 2>/dev/null)
units=(--unit="${unit:-$1}")
# It fails with each unit that it is bound to, and then only that one knows why.
for unit in $(systemctl show -p BindsTo --value -- "$1" 2>/dev/null); do units+=(--unit="$unit"); done
# Each message stands once, so that a flood does not push out its cause.
journalctl -q --no-pager -o export "${units[@]}" --since="@$2" --until="@$3" |
  awk '/^(__REALTIME_TIMESTAMP|SYSLOG_IDENTIFIER|PRIORITY|MESSAGE)=/ { entry = entry $0 "\n" }
    /^MESSAGE=/ { message = $0 }
    /^$/ { if (!seen[message]++) printf "%s", entry; entry = message = "" }' | tail -c 80000
