# Asks fence devices for the power of nodes, without Pacemaker: hatui-power DEVICE…. That changes nothing. Needs root.
# It prints `NODE DEVICE CODE` for each plug, with the exit code of the action `status`.
# For a drill: hatui-power --check DEVICE NODE also needs the action `on`, and prints `took MILLISECONDS` too.
# hatui-power --off DEVICE NODE cuts the power.
# The orders are on standard input, so that `ps` shows no password. Each device has these lines, in the order of the arguments:
#   agent NAME
#   set NAME=VALUE     a parameter
#   stored NAME        a parameter that cibsecret keeps on this node
#   ask NODE PLUG
#   find NODE…         ask for those of these nodes that the device lists
#   unknown NODE       report a failure without asking
#   end
set -f
exec 2>/dev/null
secrets=/var/lib/pacemaker/lrm/secrets
action=status limit=25 option=
case $1 in --check | --off) option=$1; set -- "$2" ;; esac
[ "$option" != --off ] || action=off limit=90

ask() { # NODE PLUG
  local plug=$2 began
  # cibsecret can keep the plug too. With `missing_as_off`, an agent would report its placeholder as off.
  [ "$plug" != lrm:// ] || plug=$(cat "$secrets/$device/plug" || cat "$secrets/$device/port")
  [ -z "$option" ] || timeout -k 1 10 "$agent" -o metadata </dev/null | grep -q '<action name="on"' || plug=
  began=$(date +%s%N)
  [ -n "$plug" ] &&
    printf '%splug=%s\nport=%s\naction=%s\n' "$parameters" "$plug" "$plug" "$action" | timeout -k 1 "$limit" "$agent" >/dev/null
  echo "$1 $device $?"
  [ "$option" != --check ] || echo "took $((($(date +%s%N) - began) / 1000000))"
}

ask_listed() { # NODES
  local node
  for node in $(printf '%saction=list\n' "$parameters" | timeout -k 1 10 "$agent" | cut -d, -f1); do
    if [[ " $1 " = *" $node "* ]]; then ask "$node" "$node" & fi
  done
  wait
}

for device; do
  parameters=
  while IFS= read -r line && [ "$line" != end ]; do
    rest=${line#* }
    case ${line%% *} in
      agent) agent=$rest ;;
      set) parameters+=$rest$'\n' ;;
      stored) parameters+=$rest=$(cat "$secrets/$device/$rest")$'\n' ;;
      ask) ask "${rest%% *}" "${rest#* }" & ;;
      unknown) echo "$rest $device 1" ;;
      find) ask_listed "$rest" & ;;
    esac
  done
done
wait
