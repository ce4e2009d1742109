# Uses a service through its address: hatui-client ADDRESS DIRECTORY LAST. The functions of its kind stand before this file.
# DIRECTORY is that of the service on the volume. LAST is the last record that was acknowledged; 0: the test begins, on the node
# with the service. Prints up to which number all records are there, then each new number when it is acknowledged.
# Ends with its standard input. Exit code 65: the service has lost something; 69: the client cannot begin.
# shellcheck disable=SC2034,SC2154 # The functions of the kind read and set variables.
address=$1 directory=$2 last=$3 host=$1
[[ $host != *:* ]] || host="[$host]"
lost() { echo "$1" >&2; exit 65; }
# Waits 0.3 s, and fails at the end of the input. On a slow node it waits four times as long as the last attempt has computed, up
# to 3 s. Otherwise the client would delay the failover that it measures.
ticks=0
rest() {
  local before=$ticks stat tenths
  read -ra stat </proc/self/stat
  ticks=$((stat[15] + stat[16]))
  tenths=$(((ticks - before) * 4 / 10))
  tenths=$((tenths < 3 ? 3 : tenths > 30 ? 30 : tenths))
  read -r -t "$((tenths / 10)).$((tenths % 10))" _
  [ $? -gt 128 ]
}
cd / || exit 69
trap exit HUP PIPE TERM

open_records || exit 69
case $found in '' | *[!0-9]*) exit 69 ;; esac
echo "$found"
while rest; do
  # A record without an answer may be there or not, so it is tried again.
  ! add_record $((found + 1)) || echo $((++found))
done
