# shellcheck shell=bash
# Prints what a node has recorded: hatui-history NONCE SINCE UNTIL PHRASES PROGRAMS SECRETS WITHIN [KNOWN]. Writes no files. Needs root.
# SINCE and UNTIL are seconds since 1970. A wanted log line contains a line of PHRASES, and PROGRAMS matches its program.
# SECRETS matches the names of secrets, WITHIN the start of a secret within a text.
# With KNOWN, inputs and log lines come in blocks. It lists the checksums of the blocks that hatui has, or is `none`.
#   @hatui NONCE hello SECONDS ZONE    its clock, and its zone in the form of TZ
#   @hatui NONCE node NAME
#   @hatui NONCE cib NAME              a CIB. A line is `+TEXT`, or the number of an earlier such line, from 1
#   @hatui NONCE inputs                the end of the CIB named `CIB`
#   @hatui NONCE log NAME              the time of its first line, and the wanted lines
#   @hatui NONCE block CHECKSUM        some inputs, or some lines of a log or of the CIB named `CIB`, up to `done`
#   @hatui NONCE done
#   @hatui NONCE same CHECKSUM         in place of a known block
#   @hatui NONCE fencings              the fence history
#   @hatui NONCE gap TEXT
#   @hatui NONCE bye
nonce=$1 since=$2 until=$3 phrases=$4 programs=$5 secrets=$6 within=$7 known=${8-}
exec </dev/null
renice 10 $$ >/dev/null 2>&1
[ -z "${SSH_CONNECTION-}" ] || [ "$(cut -d ' ' -f 6 /proc/$$/stat)" != $$ ] || echo 10 2>/dev/null >/proc/self/autogroup

zone=$(tail -n 1 /etc/localtime 2>/dev/null)
say "hello $(date +%s.%N) ${zone:-UTC0}"
node=$(timeout 5 crm_node -n 2>/dev/null) || node=$(uname -n)
say "node $node"

# block TEXT COMMAND...: runs the command unless hatui has its output. TEXT must change whenever that output does.
block() {
  local checksum=
  [ -z "$known" ] || checksum=$(printf %s "$1" | sha256sum 2>/dev/null)
  checksum=${checksum:0:12}
  shift
  if [ -z "$checksum" ]; then
    "$@"
  elif [[ $known == *"$checksum"* ]]; then
    say "same $checksum"
  else
    say "block $checksum"
    "$@"
    say 'done'
  fi
}
# Reads blocks of lines, each after a line with its length, up to the length 0.
measured_blocks() {
  local length lines
  while read -r length && [ "$length" != 0 ] && IFS='' read -r -N "$length" lines; do block "$lines" printf %s "$lines"; done
}

# The inputs of the period, with the one before and the one after it: TIME SIZE NAME.
input_files() {
  find . -maxdepth 1 -type f -name 'pe-*.bz2' -printf '%T@ %s %f\n' | sort -n |
    awk -v since="$since" -v until="$until" '
      $3 !~ /^pe-[a-z]+-[0-9]+\.bz2$/ || NF > 3 { next }
      $1 < since { before = $0; next }
      !done { print; done = $1 > until }
      END { if (before) print before }'
}
inputs() {
  local name
  for name; do
    say "cib $name"
    bzip2 -dc "$name" 2>/dev/null || CIB_file=$name cibadmin -Q 2>/dev/null
    echo
  done </dev/null
}
# The number of an input decides where a block ends, so that the blocks stay the same when the period moves.
input_blocks() {
  local file number files='' names=()
  while read -r file; do
    files+=$file$'\n'
    names+=("${file##* }")
    number=${file##*-}
    if ((10#${number%.bz2} % 8 == 0)); then
      block "$files" inputs "${names[@]}"
      files='' names=()
    fi
  done
  [ -z "$files" ] || block "$files" inputs "${names[@]}"
}
# The inputs are listed first, so that none is newer than the CIB.
listed=$(cd /var/lib/pacemaker/pengine 2>/dev/null && input_files)
if current=$(timeout 15 cibadmin -Q 2>/dev/null); then say 'cib CIB'; else current=; fi
cibs() {
  [ -z "$current" ] || printf '%s\n' "$current"
  say inputs
  if cd /var/lib/pacemaker/pengine 2>/dev/null; then
    [ -z "$listed" ] || printf '%s\n' "$listed" | input_blocks
  elif [ -e /var/lib/pacemaker ]; then
    say 'gap no permission for the scheduler inputs: connect as root, or use --sudo'
  fi
}
# Pacemaker writes one element per line. The CIB comes first and in blocks, so that new inputs can refer to its known lines.
cibs | awk -v mark="@hatui $nonce " -v secrets="$secrets" -v within="$within" '
  BEGIN { secret = " name=\"([^\"]*(" secrets ")|pin\")| value=(\"[^\"]*)?(" within ")|<recipient " }
  function flush() {
    if (lines != "") printf "%d\n%s", length(lines), lines
    lines = ""
  }
  is_input && $0 in number { print number[$0]; next }
  index($0, mark) == 1 {
    if (!is_input++) { flush(); print 0 }
    print
    next
  }
  {
    number[$0] = ++count
    line = tolower($0)
    is_score = line ~ / id="(status|nodes)-[^"]*" name="(fail-count|last-failure|master)-[^"]*" value="[-+]?([0-9]+|infinity)"/
    if (line ~ secret && !is_score) gsub(/ value="[^"]*"/, " value=\"****\"")
    if (match($0, / exit-reason="[^"]*/)) {
      quote = RSTART + 13
      rest = substr($0, RSTART + RLENGTH)
      # What stands before the first secret is the cause of the failure.
      if (match(tolower(substr($0, quote, RLENGTH - 13)), within)) $0 = substr($0, 1, quote) substr($0, quote + 1, RSTART - 2) "****" rest
    }
    if (line ~ " (options|run-command)=(\"[^\"]*)?(" within ")") gsub(/ (options|run-command)="[^"]*"/, "")
    if (is_input) { print "+" $0; next }
    if (count == 2 || $0 ~ /<status|<node_state / || length(lines) >= (index($0, "<lrm_resource ") ? 2048 : 4096)) flush()
    lines = lines "+" $0 "\n"
  }' | { measured_blocks; cat; }

say fencings
timeout 15 stonith_admin --history '*' --verbose --output-as=xml 2>/dev/null | sed 's/ exit-reason="[^"]*"//'

first_time() { grep -a -m 1 -oE '^([A-Z][a-z]{2} +[0-9]+ [0-9:.]+|[0-9-]+T[0-9:.+Z-]+)' | sed 's/$/ node log: begins/'; }
# Two thirds of the file of Pacemaker are the routine of the CIB manager and of these functions. grep is much faster than awk,
# and one short pattern is much faster than all phrases, so each pass gets only what the cheaper ones have left.
routine='pacemaker-based +\[[0-9]+\] \([a-z_]+|rsc_action_default|unassign_resource|recurring_op_for_active|attrd_cib_callback'
candidates() {
  grep -avE "($routine)\)[[:blank:]]+info: " | grep -aF -e "$phrases" |
    grep -aE "^([A-Z][a-z][a-z] +[0-9]+ )?[^ ]+ (\[[0-9]+\] )?[^ ]* +($programs|[^ (]+\([^ ]+\))[ :[]|^[^ (]+\([^ ]+\)[:[]"
}
# Cuts each line at its first secret, and thins out floods.
censored() {
  awk -v secrets="$secrets" -v within="$within" '
    # Cuts the line at the first secret after this many characters.
    function cut_after(kept,    first, rest) {
      rest = substr($0, kept + 1)
      if (rest in harmless) return
      if (!match(tolower(rest), within)) {
        # The search is slow, and most messages repeat.
        if (++harmless_count % 10000 == 0) split("", harmless)
        harmless[rest] = 1
        return
      }
      first = kept + RSTART
      $0 = substr($0, 1, substr($0, first, 1) ~ /[ "(]/ ? first : first - 1) "****" ($0 ~ /\)$/ ? ")" : "")
    }
    # Whether the name-value pair is secret whose value follows the last match.
    function has_secret_value() {
      return tolower($0) ~ secret_pair || tolower(" " substr($0, RSTART + RLENGTH)) ~ within
    }
    # Of a flood, each minute has its first 50 lines, and then one line for each 100.
    function is_surplus(    minute, shape) {
      minute = substr($0, 1, index($0, ":") + 2)
      if (minute != last_minute) split("", counts)
      last_minute = minute
      shape = $0
      gsub(/[0-9]+|Retransmit List.*/, "", shape)
      if (++counts[shape] <= 50) return 0
      mark = " [100 such lines]"
      return (counts[shape] - 50) % 100
    }
    # A monitor can write the same every few seconds.
    function is_routine_of_agent(    hour, shape) {
      hour = substr($0, 1, index($0, ":"))
      if (hour != last_hour) split("", repetitions)
      last_hour = hour
      shape = $0
      gsub(/[0-9]+/, "", shape)
      return ++repetitions[shape] > 8
    }
    BEGIN { secret_pair = "(setting|doing [a-z]+) ([^ =[]*(" secrets ")[^ =[]*|pin)[=[]" }
    { mark = "" }
    /\)(\[[0-9]+\])?: +INFO:|info: [^ ]+( error output|:stderr) \[ / && is_routine_of_agent() { next }
    bar = index($0, "| ") { $0 = substr($0, 1, bar - 1 - (substr($0, bar - 1, 1) == " ")) }
    !/Result of |Requesting local |ransition|Setting |Actions: |\* |state is now|membership| fence|Operation |drbd.*->/ && is_surplus() { next }
    # XML is a part of the CIB, with its secrets.
    { sub(/(<[a-z_]+ [^>]*=|@value=|value=").*/, "****") }
    # The first branches spare the names of nodes and resources, which can look like those of secrets: `on keystone: ok`.
    {
      if (match($0, /Result of [a-z_-]+ operation for [^ ]+ on [^ ]+|Operation [^:]* for [^ ]+@[^ ]+/)) cut_after(RSTART + RLENGTH - 1)
      else if (match($0, /Setting [^ ]+\][^:]*: /)) {
        if (has_secret_value()) $0 = substr($0, 1, RSTART + RLENGTH - 1) "**** -> ****"
      } else if (match($0, / aborted by [^ ]+ doing [^=]*=/)) {
        pair = substr($0, 1, RSTART + RLENGTH - 1)
        if (has_secret_value()) $0 = pair "****" (match($0, /: [A-Za-z -]+ change$/) ? substr($0, RSTART) : "")
      } else if (!/ aborted by operation |notice: ([A-Za-z]+:)?[ \t]*(Actions:|\*) |Initiating [a-z]+ operation |kernel: .*drbd/) {
        cut_after(match($0, /^([A-Z][a-z][a-z] +[0-9]+ )?[0-9][0-9T:.+-]*/) ? RLENGTH : 0)
      }
      print $0 mark
    }'
}
# A block ends after 4 KiB. In the journal it also ends with the hour, so that the blocks stay the same when the period moves.
line_blocks() {
  awk '
    function flush() {
      if (lines != "") printf "%d\n%s", length(lines), lines
      lines = ""
    }
    /^[0-9-]+T/ && substr($0, 1, 13) != hour { hour = substr($0, 1, 13); flush() }
    { lines = lines $0 "\n" }
    length(lines) >= 4096 { flush() }
    END { flush() }' | measured_blocks
}
# The lines that can have a meaning. A crash leaves NUL bytes in a log, which bash cannot store.
wanted() { candidates | censored | tr -d '\000' | if [ -n "$known" ]; then line_blocks; else cat; fi; }
# Without --all, a message with a control character is printed only as "blob data".
journal() { journalctl -q --all --no-pager -o short-iso-precise "$@" 2>/dev/null; }
unpacked() {
  case $1 in
    *.gz) gzip -dc "$1" ;;
    *.xz) xz -dc "$1" ;;
    *.bz2) bzip2 -dc "$1" ;;
    *.zst) zstd -dc "$1" ;;
    *) cat "$1" ;;
  esac 2>/dev/null
}

say 'log journal'
journal --system | first_time
IFS='|' read -ra identifiers <<<"$programs"
# An agent logs through a process that has often ended before the journal has looked up its unit.
journal --since "@$since" --until "@$until" "${identifiers[@]/#/SYSLOG_IDENTIFIER=}" + _SYSTEMD_UNIT=pacemaker.service \
  + _TRANSPORT=syslog _UID=0 | wanted
# Resource agents have no fixed identifier, and the level of a line of Corosync is only in its priority.
say 'log journal (warnings)'
journal --since "@$since" --until "@$until" -p warning |
  sed -nE '/^[^ ]+ [^ ]+ [^ ]+\)(\[|:)/p; s/^[^ ]+ [^ ]+ (corosync|booth)[^ ]*: /&warning: /p' | wanted
if [ -z "$(journal -k -n 1)" ]; then
  say 'log dmesg'
  dmesg --time-format iso 2>/dev/null | sed -E 's/,/./; s/ / node kernel: /' | wanted
fi
named=$(sed -nE 's/^[[:space:]]*(logfile:|PCMK_logfile=)[[:space:]"]*(\/[^"[:space:]]*).*/\2/p' /etc/corosync/corosync.conf \
  /etc/default/pacemaker /etc/sysconfig/pacemaker 2>/dev/null)
# Without a journal on disk, only this file has the last lines of SBD and systemd before a reboot.
[ -d /var/log/journal ] || named+=$'\n/var/log/syslog'
printf '%s\n' "$named" /var/log/{pacemaker/pacemaker.log,corosync/corosync.log,cluster/corosync.log,kern.log,messages} |
  sort -u | while read -r log; do
  [ -n "$log" ] || continue
  for file in "$log" "$log"[.-]*; do
    [ -f "$file" ] || continue
    if [ ! -r "$file" ]; then
      [ "$file" != "$log" ] || say "gap no permission for $file"
      continue
    fi
    say "log ${file##*/}"
    # The log of the kernel does not tell how far back those of the cluster go.
    [ "$log" = /var/log/kern.log ] || unpacked "$file" | first_time
    [ "$(stat -L -c %Y "$file")" -lt "$since" ] || unpacked "$file" | wanted
  done
done
say bye
