# shellcheck shell=sh disable=SC2317,SC2030,SC2031,SC2024,SC2034,SC2154
# The preview: copies the CIB, changes the copy, runs crm_simulate. See PROTOCOL.md. Follows prelude.sh and
# scheduler.sh. Needs POSIX sh, coreutils, grep, sed.
LC_ALL=C TZ=UTC
export LC_ALL TZ
refuse() { echo "hatui-preview: $1" >&2; exit 64; }
sudo=$2
case $nonce in *[!0-9a-f]*) refuse nonce ;; ????????????????) ;; *) refuse nonce ;; esac
case $sudo in -|sudo) ;; *) refuse sudo ;; esac
shift 2
umask 077
# shellcheck disable=SC3045
ulimit -c 0
# The copy may contain secrets, so it is removed on any exit. A signal reaches the whole process group, and often twice: it must
# end neither mktemp before the folder has a name, nor rm.
new_folder() {
  trap '' HUP INT PIPE TERM
  mktemp -d /dev/shm/hatui-preview.XXXXXXXXXX 2>/dev/null || exec mktemp -d /tmp/hatui-preview.XXXXXXXXXX
}
remove_folder() {
  trap '' HUP INT PIPE TERM
  rm -rf "$d"
}
is_ended=
trap 'is_ended=yes' HUP INT PIPE TERM
d=$(new_folder) || refuse 'no folder for the copy'
trap remove_folder EXIT
trap 'remove_folder; exit 143' HUP INT PIPE TERM
[ -z "$is_ended" ] || exit 143
# The largest CIB, in bytes, for which the last plan is carried out. That takes a time of its size times its operations.
largest_simulated=200000
# The limit for its configuration alone: resources that were never probed have no status, but many operations.
largest_configuration=50000
CIB_shadow_dir=$d
export CIB_shadow_dir
# The tools free many copies of the CIB, which is faster without glibc's caches of small blocks.
export GLIBC_TUNABLES=glibc.malloc.mxfast=0:glibc.malloc.tcache_count=0
# report HEAD: a frame with the start of the last error output. Lines of XML in it can have secrets.
report() {
  errors=
  [ ! -s "$d/err" ] || errors=$(sed '/^ *</d' "$d/err" | head -c 2000)
  frame "$1" "$errors"
}
leave() { say "bye why=$1"; exit 0; }
# run COUNT WORD...: runs the first COUNT words: moves them to the end, then drops the others.
run() {
  left=$(($# - 1 - $1)) turns=$1
  shift
  while [ "$turns" -gt 0 ]; do
    word=$1
    shift
    set -- "$@" "$word"
    turns=$((turns - 1))
  done
  shift "$left"
  "$@"
}
counted() {
  case $1 in ''|*[!0-9]*) refuse "$item" ;; esac
  [ "$1" -lt $# ] || refuse "$item"
}
# named TEXT: checks text that is put between quotes in XPath or XML.
named() { case $1 in ''|*[\'\"\<\>\&]*) refuse "$item" ;; esac; }
# change COMMAND…: runs a command on the copy. A failure ends the preview.
change() {
  is_as_live=no
  (CIB_file=$d/cib.xml; export CIB_file; "$@") >"$d/err" 2>&1 3<&0 </dev/null
  rc=$?
  report "tried n=$n rc=$rc"
  [ $rc = 0 ] || leave failed
}
is_large() { [ $((${#configuration} + patched)) -gt $largest_configuration ] || [ "$size" -gt $largest_simulated ]; }
# before_status FILE END EDITS: prints a CIB up to the end of its configuration, changed by these commands of sed, and then END.
before_status() { sed -E -e "$3" -e "/<\/configuration>/{s,(</configuration>).*,\1$2,;q;}" "$1"; }
# on_configuration COMMAND…: runs cibadmin without the status and without the schema, which take most of its time. The schema
# returns afterwards, so crm_simulate validates the result.
on_configuration() (
  CIB_file=$d/configuration.xml
  before_status "$d/cib.xml" '<status/></cib>' '/<cib /s/ validate-with=("pacemaker-[2-9])/ validate-with="none" schema=\1/' >"$CIB_file" &&
    "$@" || exit
  {
    before_status "$CIB_file" '' '/<cib .* schema=/{s/ validate-with="none"//;s/ schema=/ validate-with=/;}' &&
      sed -n '/<\/configuration>/,$ {s,^.*</configuration>,,;p;}' "$d/cib.xml"
  } >"$d/joined.xml" && mv "$d/joined.xml" "$d/cib.xml"
)
# without_status COMMAND…: for a change of the configuration alone. If the short way fails, the whole copy decides.
without_status() {
  if is_large && on_configuration "$@" >/dev/null 2>&1; then return 0; fi
  "$@"
}
# crm_simulate copies the status for each operation. These attributes are a quarter of it, and only its reports use them.
trim_status() {
  sed -i '/<lrm_rsc_op /{s/ crm-debug-origin="[^"]*"//;s/ exit-reason=""//;s/ exec-time="[0-9]*" queue-time="[0-9]*"//;}' "$d/cib.xml"
}
# apply_patch BYTES: the patch can have secrets, so it comes from the input of this program.
apply_patch() {
  # crm_simulate takes the secrets in a file for masked. With these digests it would not restart for a changed password or user.
  [ -n "${HATUI_RECORDED-}" ] || sed -i 's/ op-secure-digest="[^"]*"//' "$d/cib.xml" || return
  head -c "$1" <&3 | cibadmin --patch --xml-pipe
}
# remove XPATH: removes all matches.
remove() { cibadmin --delete-all --force --xpath "$1"; }
# address XPATH: prints the name and the id of the first match: `/node[@id='1']`.
address() {
  cibadmin -Q --xpath "$1" >"$d/match" 2>"$d/match-error" || return
  sed -nE "/^ *(<xpath-query|<[?]|\$)/d;s/^ *<([a-z_]+)([^>]* id=\"([^\"]*)\")?.*/\/\1[@id='\3']/p;q" "$d/match"
}
# attribute OF ID NAME [VALUE]: sets or removes an attribute, like crm_standby, crm_attribute and `crm_resource --meta`. Some versions
# of those contact the live daemons even if CIB_file is set.
attribute() {
  case $1 in
    node) scope=nodes owner="//nodes/node[@uname='$2']" set=instance_attributes ;;
    resource) scope=resources owner="//resources//*[@id='$2']" set=meta_attributes ;;
    *) scope=crm_config owner=//crm_config set=cluster_property_set ;;
  esac
  pair="$owner/$set//nvpair[@name='$3']"
  if [ $# = 3 ]; then
    remove "$pair"
    return
  fi
  if known=$(address "$pair"); then
    known=${known##*@id=\'}
    cibadmin --modify --xpath "$pair" --xml-text "<nvpair id='${known%%\'*}' name='$3' value='$4'/>"
    return
  fi
  if known=$(address "$owner"); then
    element=${known##*/} id=${known##*@id=\'}
    element=${element%%\[*} id=${id%%\'*}
    with=" id='$id'" how=--modify
  elif [ "$1" = node ] && address "//primitive[@id='$2'][@type='remote']|//nvpair[@name='remote-node'][@value='$2']" >"$d/out"; then
    # A remote node has no entry before its first attribute.
    element=node id=$2 with=" id='$2' uname='$2' type='remote'" how=--create
  else
    address "$owner"
    if [ $? = 64 ]; then cat "$d/match-error"; else echo "$1 $2 not found"; fi
    return 105
  fi
  case $1 in
    node) group=nodes-$id ;;
    resource) group=$id-meta_attributes ;;
    *) group=cib-bootstrap-options with='' ;;
  esac
  cibadmin "$how" --scope "$scope" --xml-text \
    "<$element$with><$set id='$group'><nvpair id='$group-$3' name='$3' value='$4'/></$set></$element>"
}
# unset_attribute OF ID NAME
unset_attribute() {
  without_status attribute "$@" || return
  # crm_standby also removes the temporary standby until reboot.
  [ "$1 $3" != 'node standby' ] || remove "//node_state[@uname='$2']/transient_attributes//nvpair[@name='standby']"
}
# forget RESOURCE NODE: removes failures.
forget() {
  of_rsc='' of_name="starts-with(@name,'fail-count-') or starts-with(@name,'last-failure-')" of_node=''
  if [ "$1" != '*' ]; then
    of_rsc="[@id='$1' or starts-with(@id,'$1:')]"
    of_name="starts-with(@name,'fail-count-$1#') or starts-with(@name,'last-failure-$1#') or @name='fail-count-$1' or @name='last-failure-$1'"
  fi
  [ "$2" = '*' ] || of_node="[@uname='$2']"
  remove "//node_state$of_node//lrm_resource$of_rsc/lrm_rsc_op[contains(@id,'_last_failure_')]" || return
  remove "//node_state$of_node//transient_attributes//nvpair[$of_name]"
}
# The copy up to its status, without the values that can be secret. Pacemaker writes one element per line.
masked_configuration() {
  masks='/<instance_attributes[^>]*[^\/]>/,/<\/instance_attributes>/s/ value="[^"]*"/ value="****"/g
/<recipient /s/ value="[^"]*"/ value="****"/g
s/ (description|options|run-command)="[^"]*"//g'
  # A recorded CIB comes from hatui, and can have any layout.
  [ -z "${HATUI_RECORDED-}" ] || masks=
  before_status "$d/cib.xml" '</cib>' "$masks"
}

read -r host </proc/sys/kernel/hostname
say "hello v=1 node=$host"
if [ -n "${HATUI_RECORDED-}" ]; then
  cat "$CIB_file" >"$d/cib.xml" 2>"$d/err"
elif [ "$sudo" = sudo ]; then
  by_sudo /usr/sbin/cibadmin -Q >"$d/cib.xml" 2>"$d/err" </dev/null
else
  cibadmin -Q >"$d/cib.xml" 2>"$d/err" </dev/null
fi
rc=$?
is_as_live=yes
if [ "${1-}" = stored ]; then
  is_as_live=no
  shift
  if [ $rc != 0 ]; then
    as_root=
    [ "$sudo" = - ] || as_root=by_sudo
    $as_root cat /var/lib/pacemaker/cib/cib.xml >"$d/cib.xml" 2>"$d/err" </dev/null
    rc=$?
  fi
fi
if [ $rc != 0 ]; then
  report "cib rc=$rc"
  leave failed
fi
configuration=$(masked_configuration)
frame 'cib rc=0' "$configuration"
size=$(wc -c <"$d/cib.xml") patched=0
! is_large || trim_status

n=0 graph='' brief='' settles=''
while [ $# -gt 0 ]; do
  n=$((n + 1)) item=$1
  shift
  case $item in
    try)
      counted "$@"
      # The only command that never touches the live cluster.
      [ "$2" = cibadmin ] || refuse try
      if [ "${4-} ${5-}" = '--scope constraints' ]; then change without_status run "$@"; else change run "$@"; fi
      shift "$(($1 + 1))"
      ;;
    set)
      [ $# -ge 4 ] || refuse set
      for word in "$1" "$2" "$3" "$4"; do named "$word"; done
      change without_status attribute "$1" "$2" "$3" "$4"
      shift 4
      ;;
    unset)
      [ $# -ge 3 ] || refuse unset
      for word in "$1" "$2" "$3"; do named "$word"; done
      change unset_attribute "$1" "$2" "$3"
      shift 3
      ;;
    forget)
      [ $# -ge 2 ] || refuse forget
      named "$1"
      named "$2"
      change forget "$1" "$2"
      shift 2
      ;;
    lose)
      [ $# -ge 2 ] || refuse lose
      named "$1"
      named "$2"
      change remove "//node_state[@uname='$2']/lrm//lrm_resource[@id='$1' or starts-with(@id,'$1:')]"
      shift 2
      ;;
    reset)
      named "${1-}"
      change remove "//node_state[@uname='$1']"
      shift
      ;;
    status)
      [ $# -ge 1 ] || refuse status
      change cibadmin --modify --xml-text "<cib have-quorum='1'>$1</cib>"
      shift
      ;;
    patch)
      case ${1-} in ''|*[!0-9]*) refuse patch ;; esac
      change apply_patch "$1"
      patched=$((patched + $1))
      shift
      ;;
    brief) brief=yes ;;
    graph) graph=yes ;;
    settle) settles=yes ;;
    plan)
      counted "$@"
      plan "$@"
      shift "$(($1 + 1))"
      ;;
    *) refuse "$item" ;;
  esac
done
leave "done"
