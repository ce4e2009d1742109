# shellcheck shell=bash disable=SC2034,SC2086,SC2154
# The queries of the feed `pacemaker`, for its watcher and for the reader. See PROTOCOL.md.
feed=pacemaker
status_options='--output-as=xml -r -R --fence-history=3'
query_options="-1 $status_options"
cib_file=/var/lib/pacemaker/cib/cib.xml

# Runs crm_mon. An old one gets the options that it knows, and cannot print XML as a daemon.
ask_status() {
  run_root document crm_mon $query_options
  case "$query_options $rc $err" in
    '-1 '*' 64 '* | '-1 '*' 1 '*nrecognized* | '-1 '*' 1 '*nknown\ option*)
      query_options='--as-xml -r' trigger_form=text
      run_root document crm_mon $query_options
      ;;
  esac
  [ $rc = 0 ] || report_stop_mark
}

# Reports whether the last CIB has the mark of `cluster stop`. A user who may not read the file gets what this watcher saw last.
report_stop_mark() {
  # The caller still needs the result of its own tool.
  local out=$live_cib rc err took kind tool cut name keys='' mark=no written=''
  [ ! -r $cib_file ] || run stopped awk '/<cib |"hatui-stopped"/; /<\/crm_config>/ { exit }' $cib_file
  [ "$out" != "${last[stopped]}" ] || return 0
  last[stopped]=$out
  for name in admin_epoch epoch; do
    [[ ! $out =~ \ $name=\"([0-9]+) ]] || keys+=" $name=${BASH_REMATCH[1]}"
  done
  [[ $out != *' name="hatui-stopped"'* ]] || mark=yes
  if [[ $out =~ \ cib-last-written=\"([^\"]+) ]]; then
    # Pacemaker writes the local time of the node, without a zone.
    run stopped env -u TZ date -d "${BASH_REMATCH[1]}" +%s
    written=${out%%[!0-9]*}
  fi
  say "stopped$keys mark=$mark written=$written"
}

# Sends the sections of the configuration that differ. After a failure, sections_retry is the time until the next attempt.
send_sections() {
  local frame_and_section section pattern together=''
  # A query costs much the same, whatever it asks for. The rules of sudo allow only those for one section, which also tell what fails.
  if [ "$sudo" = - ] && ((${sections_retry:-0} == 0)); then
    run constraints cibadmin -Q --xpath '/cib/configuration/constraints|/cib/configuration/crm_config|/cib/configuration/nodes'
    case $rc in
      0) together=$out ;;
      124) give; sections_retry=$((slow * 100)); return ;;
    esac
  fi
  sections_retry=0
  for frame_and_section in constraints:constraints options:crm_config attributes:nodes; do
    kind=${frame_and_section%:*} section=${frame_and_section#*:}
    pattern="$nl  <$section/>$nl|$nl  <$section>.*$nl  </$section>$nl"
    if [[ $together =~ $pattern ]]; then
      rc=0 out=${BASH_REMATCH[0]:1}
    else
      run_root "$kind" cibadmin -Q -o "$section"
    fi
    if give; then
      [ "$kind" != options ] || live_cib=$live_header$out
    elif denied; then
      sections_retry=$((slow * 600))
    else
      sections_retry=$((slow * 100))
    fi
  done
  ((sections_retry > 0)) || confirm
}
