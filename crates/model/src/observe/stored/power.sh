# Asks fence devices for the power of nodes, without Pacemaker: hatui-power DEVICE…. That changes nothing. Needs root.
# It prints `NODE DEVICE CODE` for each plug, with the exit code of the action `status`.
# A device that switches a port or a disk does not know the power, and gets the exit code 1.
# For a drill: hatui-power --check|--off|--on DEVICE NODE SECONDS asks for one node, cuts its power, or restores it.
# In place of the code, `already-on` says that the agent had nothing to start.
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
action=status limit=25
case $1 in
  --check) limit=50; set -- "$2" ;;
  --off | --on) action=${1#--} limit=$4; set -- "$2" ;;
esac

ask() { # NODE PLUG
  local plug=$2 metadata once='' output code
  # cibsecret can keep the plug too. With `missing_as_off`, an agent would report its placeholder as off.
  [ "$plug" != lrm:// ] || plug=$(cat "$secrets/$device/plug" || cat "$secrets/$device/port")
  metadata=$(timeout -k 1 10 "$agent" -o metadata </dev/null)
  ! grep -q '<action name="on"[^>]* automatic="1"' <<<"$metadata" || plug=
  # Some agents ignore a refused start, and try again until anything has started the machine. A later line of the owner wins.
  [[ $action != on || $metadata != *'name="retry_on"'* ]] || once=$'retry_on=0\n'
  ! printf %s "$parameters" | grep -qiE '^network.fencing=(1|yes|on|true)$' || plug=
  [ -n "$plug" ] &&
    output=$(printf '%splug=%s\nport=%s\naction=%s\n' "$once$parameters" "$plug" "$plug" "$action" | timeout -k 1 "$limit" "$agent")
  code=$?
  [[ "$action $code $output" != 'on 0 '*'Already ON'* ]] || code=already-on
  echo "$1 $device $code"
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
