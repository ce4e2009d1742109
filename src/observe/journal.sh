# shellcheck shell=bash
# Prints the end of a unit's journal between two times, in seconds since 1970: hatui-journal UNIT FROM UNTIL. Changes nothing.
# The output is four fields of journalctl's format `export`, or the line `denied`.
exec </dev/null
set -o pipefail
case $(journalctl -n 0 2>&1 >/dev/null) in *'not seeing messages'* | *'insufficient permissions'*) echo denied; exit ;; esac
# The journal has a unit only under its own name, and not under an alias.
unit=$(systemctl show -p Id --value -- "$1" 2>/dev/null)
journalctl -q --no-pager -o export --unit="${unit:-$1}" --since="@$2" --until="@$3" |
  sed -nE '/^(__REALTIME_TIMESTAMP|SYSLOG_IDENTIFIER|PRIORITY|MESSAGE)=/p' | tail -c 80000
