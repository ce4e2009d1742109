# The commands of `hatui provision complete`, for the verb `run` of step.sh.
# shellcheck shell=bash disable=SC2154 # common.sh sets the folder.

# Applies the unified diff on standard input to a file of the cluster's owner, if that still has the planned checksum.
# All other lines come from the file itself, so its secrets need not leave the node. If CHECK fails, the file is restored.
amend() { # PATH SUM [CHECK...]
  local path line lines next=0 first
  path=$(readlink -e "$1")
  [[ $(sha256sum <"$path") = "$2 "* ]] || { echo "$1 has changed since the plan"; return 76; }
  keep_original "$1" && mapfile -t lines <"$path" && cp -a "$path" "$path.hatui-new" && cp -a "$path" "$path.hatui-old" || return
  (
    while IFS= read -r line; do
      case $line in
        @@*)
          first=${line#@@ -}
          while ((next + 1 < ${first%%[, ]*})); do printf '%s\n' "${lines[next++]}" || exit; done ;;
        +*) printf '%s\n' "${line:1}" || exit ;;
        -*) next=$((next + 1)) ;;
        *) printf '%s\n' "${lines[next++]}" || exit ;;
      esac
    done
    while ((next < ${#lines[@]})); do printf '%s\n' "${lines[next++]}" || exit; done
  ) >"$path.hatui-new" && sync "$path.hatui-new" && mv -fT "$path.hatui-new" "$path" && "${@:3}" >/dev/null &&
    rm "$path.hatui-old" && { sync "${path%/*}"; return; }
  mv -fT "$path.hatui-old" "$path"
  rm -f "$path.hatui-new"
  return 1
}
keep_original() { # PATH
  [ -e "$1.before-hatui" ] || { cp -aL "$1" "$1.hatui-copy" && sync "$1.hatui-copy" && mv -T "$1.hatui-copy" "$1.before-hatui"; }
}

# Merges the XML on standard input into the CIB of an idle cluster, unless the scheduler would then fence a node or stop a service.
# It asks again for a while, because an agent sets its promotion score some seconds after its probe.
reconfigure() {
  local xml harm code end
  xml=$(cat)
  while :; do
    crm_resource --wait --timeout=300s || return
    harm=$(planned_harm "$xml")
    code=$? end=${end:-$((SECONDS + 45))}
    rm -f "$folder"/change.{xml,graph}
    [ $code = 0 ] || return $code
    [ -n "$harm" ] || break
    if [ $SECONDS -ge "$end" ]; then
      echo "not changed, because the cluster would then ${harm#, }; check its constraints and resource-stickiness"
      return 1
    fi
    sleep 3
  done
  cibadmin --modify --allow-create --xml-pipe <<<"$xml"
}
planned_harm() { # XML
  local copy=$folder/change
  cibadmin --query >"$copy.xml" && CIB_file=$copy.xml cibadmin --modify --allow-create --xml-pipe <<<"$1" >&2 && harm_of_copy
}
harm_of_copy() {
  local copy=$folder/change line before='' task node
  crm_simulate --xml-file "$copy.xml" --run --save-graph "$copy.graph" >/dev/null && grep -q '<transition_graph' "$copy.graph" || return
  while read -r line; do
    task=${before#* operation=\"} node=${before#* on_node=\"}
    case ${task%%\"*},$line in
      stonith,'<attributes '*) printf ', fence %s' "${node%%\"*}" ;;
      *' class="stonith"'*) ;;
      stop,'<primitive '* | demote,'<primitive '* | migrate_to,'<primitive '*)
        before=${line#* id=\"}
        printf ', %s %s on %s' "${task%%\"*}" "${before%%\"*}" "${node%%\"*}" ;;
    esac
    before=$line
  done <"$copy.graph"
}

# Succeeds if the program that asks a fence device reports each plug as on. Exit code 3: it reports one as off.
is_powered() { # COMMAND...
  local answers
  answers=$("$@") && ! grep -qv ' 0$' <<<"$answers" && return
  echo "the device does not report its node as on (node, device, exit code): ${answers:-no answer}"
  ! grep -q ' 2$' <<<"$answers" || return 3
  return 1
}

# Succeeds if a resource runs elsewhere, or if its agent reports it as running here.
# Pacemaker refuses to check a unit by hand.
is_monitored_well() { # ID [UNIT]
  crm_resource --resource "$1" --locate --quiet 2>/dev/null | grep -qxF "$(crm_node --name)" || return 0
  [ $# = 2 ] && systemctl --quiet is-active -- "$2" && return
  crm_resource --resource "$1" --force-check && return
  echo "a monitor would restart $1, because its agent does not report it as running; repair that, or decline the part servers"
  return 1
}

# Succeeds if findmnt reads no line of /etc/fstab that mounts one of these directories at boot.
is_not_mounted_at_boot() { # DIRECTORY...
  local directory
  for directory; do
    ! findmnt --fstab --options nonoauto --mountpoint "$directory" >&2 || { echo "/etc/fstab still mounts $directory" >&2; return 1; }
  done
}

# Succeeds if drbdadm reads these options for a resource.
has_drbd_options() { # NAME KEY...
  local dump key
  dump=$(drbdadm dump "$1") || return
  for key in "${@:2}"; do
    grep -qE "^\s*$key\s" <<<"$dump" || { echo "drbdadm dump $1 does not show $key" >&2; return 1; }
  done
}
