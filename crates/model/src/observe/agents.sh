# shellcheck shell=bash
# Prints what the agents of this node say about themselves. It needs no privileges and no running cluster.
# Arguments: `metadata AGENT`, `installed` or `options`.

# Pacemaker's exit code for an object that does not exist.
not_installed=105

# Pacemaker runs any program of /usr/sbin that is named as a fence agent, also `reboot` and these tools.
is_fence_agent() {
  case $1 in
    fence_ack_manual | fence_check | fence_kdump_send | fence_legacy | fence_node | fence_tool) return 1 ;;
    fence_sanlockd | fence_virtd | fence_xvmd | fence_*_helper) return 1 ;;
    fence_*) return 0 ;;
    *) [[ ! -e /usr/sbin/$1 ]] ;;
  esac
}

metadata() {
  # The name can come from a file, and must not lead out of the folders of the agents.
  case $1 in
    *..* | *:/* | *:-*) return $not_installed ;;
    stonith:*) is_fence_agent "${1#stonith:}" || return $not_installed ;;
    ocf:* | systemd:* | service:* | lsb:* | nagios:* | upstart:*) ;;
    *) return $not_installed ;;
  esac
  timeout 15 crm_resource --show-metadata "$1"
}

installed() {
  local providers provider standard agent standards=(stonith systemd lsb)
  providers=$(crm_resource --list-ocf-providers) || return
  for provider in $providers; do standards+=("ocf:$provider"); done
  for standard in "${standards[@]}"; do
    timeout 5 crm_resource --list-agents "$standard" 2>/dev/null | while read -r agent; do
      if [[ $standard != stonith ]] || is_fence_agent "$agent"; then printf '%s:%s\n' "$standard" "$agent"; fi
    done
  done
}

options() {
  local all daemon
  if all=$(crm_attribute --list-options=cluster --all --output-as=xml 2>/dev/null); then
    printf '%s\n' "$all"
    return
  fi
  # Before Pacemaker 2.1.8, each daemon describes its own options.
  for daemon in /usr/{libexec,lib}/pacemaker/pacemaker-{schedulerd,controld,based}; do
    if [[ -x $daemon ]]; then timeout 5 "$daemon" metadata; fi
  done
}

case $1 in
  metadata) metadata "$2" ;;
  installed) installed ;;
  options) options ;;
esac </dev/null
