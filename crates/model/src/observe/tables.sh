# shellcheck shell=bash
# The functions of equipment.sh that read what a node has right now. They send nothing to a service.
#   table unit NAME STATE
#   table listener ADDRESS:PORT PROGRAM    of TCP; without root, only the user's own programs have a name
#   table name NAME [ADDRESS]              a name in corosync.conf
#   table ping ADDRESS EXIT-CODE
#   text firewall LINE

active_units() { # UNIT...
  local state
  [[ $# != 0 && -d /run/systemd/system ]] || return 0
  while read -r -t 2 state && (($#)); do
    row table unit "$1" "$state"
    shift
  done < <(exec systemctl is-active -- "$@")
}

# A part of the rules would give a wrong answer, so a very long list is left out.
firewall_rules() { # COMMAND...
  local rules
  type -P "$1" >/dev/null && rules=$(timeout 2 "$@") && ((${#rules} < 100000)) || return 0
  while IFS=$' \t' read -r rules; do printf 'text\tfirewall\t%s\n' "$rules"; done <<<"$rules"
}

ports() {
  local address owners lines
  lines=$(timeout 2 ss -ltnp) || lines=''
  while read -r _ _ _ address _ owners; do
    owners=${owners#*\"}
    row table listener "$address" "${owners%%\"*}"
  done <<<"$lines"
  ((EUID == 0)) || return 0
  # A question to nftables would load its module.
  if [[ -d /sys/module/nf_tables || ! -e /proc/modules ]]; then
    firewall_rules iptables-save
    firewall_rules nft list ruleset
  elif read -r _ </proc/net/ip_tables_names; then
    firewall_rules iptables-save
  fi
}

# A name service that does not answer is asked only once.
ring_names() { # COROSYNC.CONF
  local key name address
  while IFS=$': \t' read -r key name; do
    [[ $key == ring[0-9]_addr && $name == *[!0-9.]* && $name != *:* ]] || continue
    address=$(timeout 2 getent ahosts -- "$name")
    case $? in 0 | 2) row table name "$name" "${address%% *}" ;; *) return ;; esac
  done <<<"$1"
}

peer() { # ADDRESS
  { ping -n -q -c 1 -W 1 -- "$1" >/dev/null; row table ping "$1" $?; } &
}
