# shellcheck shell=sh disable=SC2317,SC2154
# Asks crm_simulate about the copy of preview.sh. Its exit code says little, so an attempt counts only if its answer is complete.
# No version number decides here, because distributions carry patches. PROTOCOL.md lists what the versions do.

# In a small cluster, crm_simulate spends much of its time on compiling the schema. The cluster has already validated its own CIB,
# so this writes a schema of that name which accepts all. It fails if ACLs can have hidden a part, or if the CIB needs an upgrade.
write_open_schema() {
  [ -z "${CIB_file-}" ] || return
  # shellcheck disable=SC3067
  [ "$sudo" = sudo ] || [ -O / ] || return
  read -r header <"$d/cib.xml"
  version=${header#* validate-with=\"pacemaker-}
  version=${version%%\"*}
  case $version in [3-9].[0-9]|[3-9].[0-9][0-9]) ;; *) return 1 ;; esac
  installed=/usr/share/pacemaker/pacemaker
  [ -e "$installed-$version.rng" ] && [ ! -e "$installed-$((${version%.*} + 1)).0.rng" ] || return
  echo '<grammar xmlns="http://relaxng.org/ns/structure/1.0"><start><ref name="any"/></start><define name="any"><element><anyName/>
    <zeroOrMore><attribute><anyName/></attribute></zeroOrMore><zeroOrMore><ref name="any"/></zeroOrMore>
    </element></define></grammar>' >"$d/pacemaker-$version.rng"
}
# scheduler WORD...: runs crm_simulate in the mode $how, with output as $format.
scheduler() {
  # The dates of rules are in the local time of the node.
  [ -n "${CIB_file-}" ] || unset TZ
  case $events,$* in
    wanted,*) set -- "$@" --save-input "$d/events.xml" ;;
    saved,*--show-scores*) set -- --show-scores ;;
    saved,*) set -- ;;
  esac
  [ -z "$graph" ] || set -- "$@" --save-dotfile "$d/graph"
  [ "$format" = text ] || set -- --output-as=xml "$@"
  [ "$how" != trusting ] || export PCMK_schema_directory="$d"
  [ "$how" = simulate ] || exec crm_simulate --run --xml-file "$d/cib.xml" --save-graph "$d/transition.xml" "$@"

  [ "$format,$is_last" = xml,yes ] || set -- --save-output "$d/next.xml" "$@"
  # A long first stage must leave time for `--run`, which still gives its plan.
  # shellcheck disable=SC3045
  ! is_large || ulimit -t 20
  exec crm_simulate --simulate --xml-file "$d/cib.xml" "$@"
}
# attempt COUNT WORD... ITEM...: succeeds if $output has all that the mode promises.
attempt() {
  count=$1
  shift
  : >"$d/transition.xml"
  output=$(run $((count + 1)) scheduler "$@" 2>"$d/err" </dev/null)
  rc=$?
  case $rc,$format,$how,$output in
    0,xml,simulate,*'<actions'*'<revised_cluster_status'*) ;;
    0,text,simulate,*'Transition Summary'*'Revised '[Cc]'luster '[Ss]'tatus'*) ;;
    *) [ "$rc" = 0 ] && [ "$how" != simulate ] && has_plan ;;
  esac
}
has_plan() { case $output in *'<actions'* | *'Transition Summary'*) ;; *) return 1 ;; esac; }
# Makes the injected events part of the copy, if crm_simulate has got as far as saving them.
keep_events() {
  [ "$events" = wanted ] && [ -s "$d/events.xml" ] || return
  # It also saves the connections that it has made up for guest nodes, which would then exist twice.
  sed -e '/<primitive .*type="remote">/{:more' -e 'N;/<\/primitive>/!bmore' -e '/"internal_rsc"/d;}' "$d/events.xml" >"$d/cib.xml" &&
    events=saved
}
# first_complete_answer COUNT WORD... ITEM...
first_complete_answer() {
  for format in xml text; do
    for how in $modes; do
      if attempt "$@" || { keep_events && attempt "$@"; }; then return 0; fi
    done
  done
  return 1
}
# send_state FILE: the nodes and resources of a CIB, which the text of crm_simulate only sums up.
send_state() {
  for option in --output-as=xml --as-xml; do
    state=$(CIB_file=$1 crm_mon -1 --inactive "$option" 2>/dev/null </dev/null)
    case $state in *'<resources'*) frame state "$state"; return ;; esac
  done
}
# Whether the last plan has done anything, a probe or a fencing too.
has_operations() { case $output in *' op="'* | *'Resource action:'* | *'* Fencing '*) ;; *) return 1 ;; esac; }
# Whether it has changed a resource. A plan also lists changes that cannot run.
has_changes() {
  printf '%s\n' "$output" | grep -qE '(<rsc_action .* op="|Resource action: .* )(start|stop|promote|demote|migrate_to)[" ]'
}
# crm_simulate records neither an unfencing, the fencing of a Remote node, nor all new parameters, so it plans these again and again.
is_echo() { case $output in *'Fence ('* | *'definition change'*) ;; *) return 1 ;; esac; }
# plans OPERATIONS: whether the graph of the last `--run` has one of these for a resource or a node.
plans() {
  sed -n '/<action_set>/{n;p;}' "$d/transition.xml" | grep -qE "<(rsc_op|crm_event) .* operation=\"($1)\""
}
# is_stuck COUNT WORD...: whether an action in that graph waits for itself, or for one that is not planned. `--run` does not notice that.
is_stuck() {
  [ -s "$d/transition.xml" ] || return
  # One line for each action, and one for each of its inputs: `7 7`, `3 7`.
  number='n;s/^[^>]* id="([0-9]+)".*/\1/'
  sed -nE -e "/<action_set>/{$number;h;G;s/\\n/ /p;}" -e "/<trigger>/{$number;G;s/\\n/ /p;}" "$d/transition.xml" >"$d/waits"
  tsort "$d/waits" >/dev/null 2>&1
  [ $? != 1 ] || return 0
  # A plan also waits for a fencing that it may not order.
  case $*$output in *--node-fail* | *'unclean="true"'* | *UNCLEAN*) plans stonith || return ;; esac
  cut -d ' ' -f 2 "$d/waits" >"$d/actions"
  cut -d ' ' -f 1 "$d/waits" | grep -qvxFf "$d/actions"
}
# For a further plan that crm_simulate cannot carry out.
end_without_result() {
  how=run
  if attempt 0 && [ -s "$d/transition.xml" ]; then
    plans 'start|stop|promote|demote|migrate_to|stonith' || return
    if is_stuck 0; then
      # Pacemaker runs such a plan as far as it can, so its stops count.
      is_echo || frame 'repeat how=run rc=0' "$output"
      say 'open why=cyclic'
    fi
  fi
  say 'open why=no-result'
}
# Plans again from the result of the last plan, as the cluster does, until nothing is left to do.
settle() {
  if [ "$how" != simulate ]; then
    case $output in
      *'<actions/>'*) ;;
      *) if [ "$how" = brief ] && is_large; then say 'open why=large'; else say 'open why=no-result'; fi ;;
    esac
    return
  fi
  events=none
  for _ in 1 2 3 4; do
    has_operations || return
    attempt 0 || { end_without_result; return; }
    ! is_echo || { say 'open why=no-result'; return; }
    has_operations || return
    mv "$d/next.xml" "$d/cib.xml"
    if has_changes; then
      [ "$format" = xml ] || send_state "$d/cib.xml"
      frame 'repeat how=simulate rc=0' "$output"
    fi
  done
  ! has_changes || say 'open why=endless'
}
# plan COUNT WORD... ITEM...
plan() {
  # `--simulate` also gives the resulting state, but some versions abort on it. `--run` then works.
  modes='simulate run' is_last=no events=wanted
  case $1,${2-} in 0,* | 1,--show-scores) events=none ;; esac
  if [ $(($1 + 1)) = $# ] && { [ -z "$settles" ] || is_large; }; then
    is_last=yes
    if [ -n "$brief" ] || is_large; then modes=brief; fi
    if [ "$brief,$is_as_live" = yes,yes ] && ! is_large && write_open_schema; then modes="trusting $modes"; fi
  fi
  is_as_live=no
  : >"$d/events.xml"

  if ! first_complete_answer "$@"; then
    frame version "$(crm_simulate --version 2>/dev/null </dev/null)"
    report "plan n=$n how=none rc=$rc"
    leave failed
  fi

  [ "$how" != trusting ] || how=brief
  if [ "$how" = simulate ] && [ "$format,$is_last" != xml,yes ]; then
    # Without a written result, a later simulation cannot start from it.
    if [ -s "$d/next.xml" ]; then mv "$d/next.xml" "$d/cib.xml"; else how=run; fi
  fi
  [ "$format,$how" != text,brief ] || keep_events
  [ "$format" = xml ] || [ "$how" = run ] || send_state "$d/cib.xml"
  frame "plan n=$n how=$how rc=0" "$output"
  ! run $(($1 + 2)) is_stuck "$@" || say 'open why=cyclic'
  [ -z "$graph" ] || frame graph "$(cat "$d/graph")"
  graph=
  [ -z "$settles" ] || settle
}
