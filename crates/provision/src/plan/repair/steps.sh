# The commands of a reload of Corosync and of `hatui node rebuild`, for step.sh.
# shellcheck shell=bash disable=SC2154 # common.sh sets the folder.

# Writes standard input to a file of the owner. Its first line is the checksum of the rest. The file that it replaces is kept.
# A folder that is missing gets the rights that it has on the peer: they can be all that protects a secret.
carry() { # MODE USER:GROUP PATH FOLDER-MODE FOLDER-OWNER
  local new=$3.hatui-new sum
  read -r sum || return
  [ -d "${3%/*}" ] || { mkdir -p "${3%/*}" && chown -- "$5" "${3%/*}" && chmod "$4" "${3%/*}"; } || return
  (umask 077 && cat >"$new") || { rm -f "$new"; return 1; }
  [[ $(sha256sum <"$new") = "$sum "* ]] || { rm -f "$new"; echo "the copy does not have the checksum that $3 had on the peer"; return 76; }
  { [ ! -e "$3" ] || keep_original "$3"; } && chown -- "$2" "$new" && chmod "$1" "$new" && sync "$new" && mv -fT "$new" "$3" &&
    sync "${3%/*}" && return
  rm -f "$new"
  return 1
}

# Succeeds if the key of Corosync still has the checksum on standard input.
has_corosync_key() {
  [ "$(corosync_key_sum)" = "$(cat)" ] && return
  echo 'the key of Corosync has changed since the plan'
  return 76
}

set_cib_aside() {
  local cib=/var/lib/pacemaker/cib aside
  aside=$(mktemp -d "$cib.before-hatui.XXXXXX") && find "$cib" -maxdepth 1 -type f -exec mv -t "$aside" {} + && sync "$cib"
}

# The step must end before the machine does.
shut_down_soon() { systemd-run --quiet --on-active=3 --timer-property=AccuracySec=1s systemctl poweroff; }

# Repeats the program that asks a fence device until that reports each plug as off. Exit code 3: it still reports one as on.
await_power_off() { # SECONDS COMMAND...
  local end=$((SECONDS + $1)) orders answers
  IFS= read -r -d '' orders
  until answers=$(printf %s "$orders" | "${@:2}") && ! grep -qv ' 2$' <<<"$answers"; do
    if [ $SECONDS -ge $end ]; then
      echo "the device does not report the machine as off after its shutdown, so it selects another one: ${answers:-no answer}"
      ! grep -q ' 0$' <<<"$answers" || return 3
      return 1
    fi
    sleep 3
  done
}

# Any other result of a probe can stop the resource on the node on which it runs.
is_probed_as_stopped() { # ID [INIT-SCRIPT]
  local code=0 stopped=7
  if [ $# = 2 ]; then stopped=3; "$2" status || code=$?; else crm_resource --resource "$1" --force-check || code=$?; fi
  [ $code != $stopped ] || return 0
  echo "the bans stay, because the agent of $1 does not report it as stopped here"
  return 1
}

# Deletes the bans, unless the scheduler would then stop something. It judges the cluster as it will be when the agent of DRBD has
# given the node its full score, and the handler has removed its constraint.
lift_bans() { # NODE AGENTS ID...
  local copy=$folder/change path='' id harm
  for id in "${@:3}"; do path+=" or @id='$id'"; done
  path=${path# or }
  cibadmin --query >"$copy.xml" &&
    CIB_file=$copy.xml cibadmin --delete-all --force --xpath "//rsc_location[$path or starts-with(@id,'drbd-fence-by-handler')]" || return
  for id in $2; do CIB_file=$copy.xml crm_attribute --node "$1" --lifetime reboot --name "master-$id" --update 10000 || return; done
  harm=$(harm_of_copy) || return
  rm -f "$copy".{xml,graph}
  if [ -n "$harm" ]; then
    echo "the bans stay, because the cluster would then ${harm#, }; for that move: hatui constraint delete ${*:3}"
    return 1
  fi
  cibadmin --delete-all --force --xpath "//rsc_location[$path]"
}
