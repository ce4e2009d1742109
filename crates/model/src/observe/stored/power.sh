# Asks fence devices for the power of nodes, without Pacemaker: hatui-power DEVICE…. That changes nothing. Needs root.
# It prints `NODE DEVICE CODE` for each call, with the exit code of the action `status`.
# A device that switches a port or a disk does not know the power, and gets the exit code 1.
# For a drill: hatui-power --check|--off|--on DEVICE NODE SECONDS asks for one node, cuts its power, or restores it.
# In place of the code, `already-on` says that the agent had nothing to start.
# The orders are on standard input, so that `ps` shows no password. Each device has these lines, in the order of the arguments:
#   agent NAME
#   set NAME=VALUE     a parameter of the next call
#   stored NAME        a parameter that cibsecret keeps on this node
#   usual NAME=VALUE   the plug under the fencer's default name; the fencer takes the other name if the agent declares only that
#   ask NODE           the call
#   if-listed NODE     the call, once the device has listed that node
#   list               the call that lists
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
# With this, an agent ignores its own timeouts unless its device says otherwise, as it does in a fencing.
export PCMK_service=pacemaker-fenced

ask() { # NODE PARAMETERS [USUAL]
  local parameters=$2 metadata name=${3%%=*} other=plug is_switch=yes output code
  metadata=$(timeout -k 1 10 "$agent" -o metadata </dev/null)
  [ "$name" != plug ] || other=port
  [[ $metadata == *"<parameter name=\"$name\""* || $metadata != *"<parameter name=\"$other\""* ]] || name=$other
  # A later line wins, so these two come before those of the owner.
  [ -z "$3" ] || parameters=$name=${3#*=}$'\n'$parameters
  # Some agents ignore a refused start, and try again until anything has started the machine.
  [[ $action != on || $metadata != *'name="retry_on"'* ]] || parameters=$'retry_on=0\n'$parameters
  ! grep -q '<action name="on"[^>]* automatic="1"' <<<"$metadata" || is_switch=
  # With `missing_as_off`, an agent would report an empty plug as off.
  ! printf %s "$parameters" | grep -qiE '^(network.fencing=(1|yes|on|true)|(plug|port)=)$' || is_switch=
  [ -n "$is_switch" ] && output=$(printf '%saction=%s\n' "$parameters" "$action" | timeout -k 1 "$limit" "$agent")
  code=$?
  [[ "$action $code $output" != 'on 0 '*'Already ON'* ]] || code=already-on
  echo "$1 $device $code"
}

ask_listed() {
  local listed index
  listed=$(printf '%saction=list\n' "$parameters" | timeout -k 1 10 "$agent" | cut -d, -f1)
  for index in "${!nodes[@]}"; do
    if grep -qxiF -e "${nodes[index]}" <<<"$listed"; then ask "${nodes[index]}" "${calls[index]}" "${usuals[index]}" & fi
  done
  wait
}

for device; do
  parameters='' usual='' nodes=() calls=() usuals=()
  while IFS= read -r line && [ "$line" != end ]; do
    rest=${line#* }
    case ${line%% *} in
      agent) agent=$rest ;;
      set) parameters+=$rest$'\n' ;;
      stored) parameters+=$rest=$(cat "$secrets/$device/$rest")$'\n' ;;
      usual) usual=$rest ;;
      ask) ask "$rest" "$parameters" "$usual" & parameters='' usual='' ;;
      if-listed) nodes+=("$rest") calls+=("$parameters") usuals+=("$usual") parameters='' usual='' ;;
      list) ask_listed & ;;
      unknown) echo "$rest $device 1" ;;
    esac
  done
done
wait
