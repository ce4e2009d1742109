# The packages of Debian and Ubuntu: `packages` for facts.sh, `install` and `restore` for step.sh.
# shellcheck disable=SC2154 # Those programs set the variables.

packages() {
  if ! has dpkg-query || [ ! -e /etc/debian_version ]; then versions; return; fi
  local status name version broken=no
  local matter='pacemaker|pacemaker-cli-utils|corosync|resource-agents.*|fence-agents.*|drbd-utils|crmsh|pcs|sbd|xfsprogs|lvm2'
  matter+='|chrony|systemd-timesyncd|ntpsec|multipath-tools|needrestart|unattended-upgrades|ufw|firewalld|nftables|apparmor'
  matter+='|linstor-.*|psmisc|ipmitool|fence-virt|corosync-qdevice|corosync-qnetd|linux-headers-.*|snmp|sg3-utils'
  matter+='|bc|arping|iputils-arping|linux-modules-extra-.*|linux-image-(extra-virtual|virtual|generic).*'
  [ -z "$packages" ] || matter+="|${packages//+/[+]}"
  # shellcheck disable=SC2016 # dpkg-query expands these.
  said=$(timeout -k 1 "$limit" dpkg-query -W -f '${db:Status-Abbrev} ${Package} ${Version}\n' 2>/dev/null |
    grep -E "^.[^inc]|^.i. +($matter|dpkg) ")
  # dpkg is always installed.
  case $said in *' dpkg '*) ;; *) unread packages 'dpkg-query: failed, or no answer'; return ;; esac
  while read -r status name version; do
    case $status in ?[HUFWt]*) broken=yes ;; esac
    case $status$name in ?[iWt]*dpkg) ;; ?[iWt]*) say package name="$name" version="$version" ;; esac
  done < <(printf '%s\n' "$said")
  # An interrupted dpkg leaves files here.
  set +f
  for name in /var/lib/dpkg/updates/[0-9]*; do [ ! -e "$name" ] || broken=yes; done
  say packages broken=$broken
}

# Debian starts daemons when their package is installed: a cluster of its own, in the case of Corosync. This policy forbids it
# while a step runs.
policy=/usr/sbin/policy-rc.d
install() { # PACKAGE...
  local code lost=''
  [ ! -e $policy ] || mv $policy $policy.before-hatui || return
  printf '#!/bin/sh\n# hatui installs packages.\nflock -n %s/lock true || exit 101\n' "$folder" >$policy &&
    chmod 755 $policy || return
  # needrestart lists daemons, and restarts none.
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
  set -- apt-get -q -y -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confold \
    install --no-install-recommends "$@"
  # The errors of the first try would alarm the user of a new machine, which has no package lists yet.
  "$@" 2>/dev/null || {
    # An interrupted installation, or package lists that are missing or old. Another apt may read them at this moment.
    dpkg --force-confold --configure -a
    update_lists
    "$@"
  }
  code=$?
  [ $code = 0 ] || explain_old_kernel "$@"
  [ $code = 0 ] || [ -z "$lost" ] || echo "$lost Correct that source, or set \`mirror\` under [packages]"
  restore
  return $code
}
# Sets `lost` if a mirror does not have the release. Waiting does not help then.
update_lists() {
  local output
  until output=$(apt-get -q update 2>&1); do
    printf '%s\n' "$output"
    lost=$(grep -m 1 -oE 'The repository .* (does not have|no longer has) a Release file\.' <<<"$output")
    [ -z "$lost" ] && [ $SECONDS -le 300 ] || return
    sleep 3
  done
  [ -z "$output" ] || printf '%s\n' "$output"
}
# Mirrors drop the packages of old kernels.
explain_old_kernel() { # WORD...
  local name
  for name; do
    case $name in linux-headers-[0-9]*|linux-modules-extra-[0-9]*) ;; *) continue ;; esac
    [[ $(apt-cache policy "$name") != *Candidate:\ [0-9]* ]] || continue
    echo "apt has no $name: install a current kernel and boot it; a node of a running cluster goes into standby first"
    return
  done
}
# Removes the policy, also that of an earlier step that a power cut has ended.
restore() {
  if [ -e $policy.before-hatui ]; then mv -f $policy.before-hatui $policy
  elif [ -e $policy ] && grep -q '^# hatui installs packages' $policy; then rm -f $policy
  fi
}
