# shellcheck shell=bash
# Runs before equipment.sh, and prints what the agents would meet on this node:
#   host mount DEVICE DIRECTORY TYPE
#   host address CARD ADDRESS          in the kernel's order
#   table address CARD ADDRESS         of any family and scope
{
  while read -r device folder type _; do
    [[ $device != /dev/* ]] || printf 'host\tmount\t%s\t%s\t%s\n' "$device" "$folder" "$type"
  done </proc/mounts
  while read -r _ card family address rest; do
    [[ $family != inet || $rest != *'scope global'* ]] || printf 'host\taddress\t%s\t%s\n' "$card" "${address%/*}"
    # A card without ARP does not announce its addresses, as the loopback does not.
    read -r flags <"/sys/class/net/$card/flags" && ((flags & 0x80 && !(flags & 0x10))) && card=lo
    printf 'table\taddress\t%s\t%s\n' "$card" "${address%/*}"
  done < <(exec ip -o address show)
} </dev/null 2>/dev/null
