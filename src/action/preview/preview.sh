# The preview: copies the CIB, changes the copy, runs crm_simulate. See PROTOCOL.md. Needs POSIX sh, coreutils, sed.
LC_ALL=C TZ=UTC
export LC_ALL TZ
refuse() { echo "hatui-preview: $1" >&2; exit 64; }
nonce=$1 sudo=$2
case $nonce in *[!0-9a-f]*) refuse nonce ;; ????????????????) ;; *) refuse nonce ;; esac
case $sudo in -|sudo) ;; *) refuse sudo ;; esac
shift 2
umask 077
ulimit -c 0
d=$(mktemp -d /dev/shm/hatui-preview.XXXXXXXXXX 2>/dev/null) || d=$(mktemp -d /tmp/hatui-preview.XXXXXXXXXX) || refuse 'no folder for the copy'
# The copy may contain secrets: it is removed on any exit. The traps on signals run this one too.
trap 'rm -rf "$d"' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 141' PIPE
trap 'exit 143' TERM
CIB_shadow_dir=$d
export CIB_shadow_dir
say() { printf '@hatui %s %s\n' "$nonce" "$1"; }
# frame HEAD FILE: prints a frame with the file as payload.
frame() {
  printf '@hatui %s %s bytes=%d\n' "$nonce" "$1" "$(wc -c <"$2")"
  cat "$2"
  echo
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
  (CIB_file=$d/cib.xml; export CIB_file; "$@") >"$d/all" 2>&1 </dev/null
  rc=$?
  head -c 2000 "$d/all" >"$d/out"
  frame "tried n=$n rc=$rc" "$d/out"
  [ $rc = 0 ] || leave failed
}
# remove XPATH: removes all matches.
remove() { cibadmin --delete-all --force --xpath "$1"; }
# address XPATH: prints the path of the match: `/cib/configuration/nodes/node[@id='1']`.
address() { cibadmin -Q --node-path --xpath "$1" 2>/dev/null; }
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
    remove "$pair" || return
    # crm_standby also removes the temporary standby until reboot.
    [ "$1 $3" != 'node standby' ] || remove "//node_state[@uname='$2']/transient_attributes//nvpair[@name='standby']"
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
    echo "$1 $2 not found"
    return 105
  fi
  case $1 in
    node) group=nodes-$id ;;
    resource) group=$id-meta_attributes ;;
    *) group=cib-bootstrap-options with='' ;;
  esac
  cibadmin $how --scope $scope --xml-text \
    "<$element$with><$set id='$group'><nvpair id='$group-$3' name='$3' value='$4'/></$set></$element>"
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
# simulate COUNT WORD...: runs crm_simulate in the mode $how. Versions before 2.1.0 print no XML.
simulate() {
  count=$1
  shift
  case $how in
    simulate) run $((count + 7)) crm_simulate --simulate --xml-file "$d/cib.xml" --save-output "$d/next.xml" --output-as=xml "$@" ;;
    run) run $((count + 5)) crm_simulate --run --xml-file "$d/cib.xml" --output-as=xml "$@" ;;
    text) run $((count + 4)) crm_simulate --run --xml-file "$d/cib.xml" "$@" ;;
  esac
}

say "hello v=1 node=$(uname -n)"
if [ "$sudo" = sudo ]; then
  sudo -n /usr/sbin/cibadmin -Q >"$d/cib.xml" 2>"$d/err" </dev/null
else
  cibadmin -Q >"$d/cib.xml" 2>"$d/err" </dev/null
fi
rc=$?
if [ "${1-}" = stored ]; then
  shift
  if [ $rc != 0 ]; then
    as_root=
    [ "$sudo" = - ] || as_root='sudo -n'
    $as_root cat /var/lib/pacemaker/cib/cib.xml >"$d/cib.xml" 2>"$d/err" </dev/null
    rc=$?
  fi
fi
if [ $rc != 0 ]; then
  head -c 2000 "$d/err" >"$d/out"
  frame "cib rc=$rc" "$d/out"
  leave failed
fi
sed -nE '/<cib /{s/>$/\/>/;p;q;}' "$d/cib.xml" >"$d/out"
frame 'cib rc=0' "$d/out"
# Empty sets of meta attributes have no end tag, and must not start a range.
sed -nE '/<resources[ >]/,/<\/resources>/{
/<\/?(resources|primitive|group|clone|master|bundle|template|op)[ >\/]/p
/<meta_attributes[^>]*[^\/]>/,/<\/meta_attributes>/p
}
/<(op|rsc)_defaults[^>]*[^\/]>|<(op|rsc)_defaults>/,/<\/(op|rsc)_defaults>/p' "$d/cib.xml" >"$d/out"
frame skeleton "$d/out"

n=0
while [ $# -gt 0 ]; do
  n=$((n + 1)) item=$1
  shift
  case $item in
    try)
      counted "$@"
      # The only command that never touches the live cluster.
      [ "$2" = cibadmin ] || refuse try
      change run "$@"
      shift "$(($1 + 1))"
      ;;
    set)
      [ $# -ge 4 ] || refuse set
      for word in "$1" "$2" "$3" "$4"; do named "$word"; done
      change attribute "$1" "$2" "$3" "$4"
      shift 4
      ;;
    unset)
      [ $# -ge 3 ] || refuse unset
      for word in "$1" "$2" "$3"; do named "$word"; done
      change attribute "$1" "$2" "$3"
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
    plan)
      counted "$@"
      # `--simulate` also prints the resulting state, but some versions abort on it. `--run` then works.
      for how in simulate run text; do
        rm -f "$d/next.xml"
        (simulate "$@") >"$d/out" 2>"$d/err" </dev/null
        rc=$?
        [ $rc != 0 ] || break
      done
      shift "$(($1 + 1))"
      if [ $rc != 0 ]; then
        head -c 2000 "$d/err" >"$d/out"
        frame "plan n=$n how=$how rc=$rc" "$d/out"
        leave failed
      fi
      # Without a written result, a later simulation cannot start from it.
      if [ $how = simulate ] && [ ! -s "$d/next.xml" ]; then how=run; fi
      frame "plan n=$n how=$how rc=0" "$d/out"
      if [ $how = simulate ]; then mv "$d/next.xml" "$d/cib.xml"; fi
      ;;
    *) refuse "$item" ;;
  esac
done
leave done
