# shellcheck shell=bash
# Prints what a node has of that which the services need: hatui-equipment KIND:NAME... Changes nothing, and needs no privileges.
# A process costs an emulated node a tenth of a second, so a sound node starts one for the checksums, one for the
# room, one for each user of a service, and one `find` for each running application that has a volume.
#
# Each line has fields between tabs:
#   has KIND STATE NAME [TARGET]       TARGET: where the symbolic links in the path lead
#   uses required|optional KIND NAME UNIT    UNIT can be a file that includes another one
#   sum CHECKSUM PATH
#   room FREE-BLOCKS BLOCK-SIZE FREE-INODES INODES PATH
#   reads USER yes|no PATH
#   account user|group ID NAME
#   owner user|group ID DIRECTORY
#   runs UID UNIT                      of each process of the unit; only together with the owners
#   umbrella UNIT MEMBERS              MEMBERS: units between spaces
#   fstab DIRECTORY
#   alias DISK STABLE-NAME
#   node NAME VALUE
#   text corosync|drbd LINE            `unread corosync|drbd` if a file may not be read
#   end
# and the lines of data.sh, tables.sh and trouble.sh.
exec </dev/null 2>/dev/null
shopt -s nullglob
volumes=() units=() peers=() summed=() present=() with_owners=''
declare -A ids=() settings=() readers=() searched=()
unit_folders=({/etc,/run}/systemd/system /run/systemd/generator {/usr/local/lib,/usr/lib,/lib}/systemd/system /run/systemd/generator.late)

row() { local IFS=$'\t'; printf '%s\n' "$*"; }

# An access to a volume can hang, and keeps it from being unmounted.
is_on_volume() {
  local volume
  for volume in "${volumes[@]}"; do [[ $1/ != "$volume"/* ]] || return 0; done
  return 1
}

# Sets `target` if a folder in the path is a symbolic link, or if a link in it leads nowhere.
follow_links() {
  local part=$1
  # These are links into /usr on most systems, and not worth a process.
  while [[ $part == /?* && $part != /@(bin|sbin|lib|lib64) ]]; do
    if [[ -L $part && ! -f $part ]]; then target=$(realpath -m -- "$1"); return; fi
    part=${part%/*}
  done
}

# Sets `state` for a path that cannot be reached, `parent` to the part of it that exists, and `dangling` if a link ends there.
examine_absent() {
  parent=$1 state=missing dangling=''
  while [[ $parent == /* && ! -e $parent ]]; do
    [[ ! -L $parent ]] || dangling=1
    parent=${parent%/*}
  done
  parent=${parent:-/}
  [[ ! -d $parent || -x $parent ]] || state=hidden
  # A link can also lead into a folder that this user may not search.
  [[ -z $dangling || $EUID = 0 ]] || state=hidden
}

path() { # KIND PATH
  local state=present target=''
  ! is_on_volume "$2" || return
  follow_links "$2"
  if [[ $target ]] && is_on_volume "$target"; then :
  elif [[ ! -e $2 ]]; then
    examine_absent "$2"
  elif [[ $1 = program && -f $2 && ! -x $2 ]]; then
    if ((EUID == 0)); then state=unusable; else state=hidden; fi
  elif [[ $1 = program && ${in_trouble:-} && -f $2 && -r $2 ]]; then
    summed+=("$2")
  elif [[ $1 = file && -f $2 ]]; then
    if [[ -r $2 ]]; then summed+=("$2"); else state=hidden; fi
  fi
  if [[ $state != missing && -z $target ]]; then present+=("$2"); fi
  row has "$1" "$state" "$2" "$target"
}

# Examines the files that a configuration file includes by their full names. Most servers spell that alike.
includes() { # FILE
  local text name pattern=$'\n[[:blank:]]*!?[Ii]nclude[[:blank:]=]+["\']?(/[[:alnum:]_./@+-]+)["\']?[[:blank:];]*\n'
  ((${#summed[@]} && ${#searched[@]} < 50)) && [[ ${summed[-1]} = "$1" && -z ${searched[$1]:-} ]] || return 0
  searched[$1]=1
  IFS= read -r -d '' -n 65536 text <"$1"
  text=$'\n'${text//$'\r\n'/$'\n'}$'\n'
  while [[ $text =~ $pattern ]]; do
    name=${BASH_REMATCH[1]}
    text=$'\n'${text#*"${BASH_REMATCH[0]}"}
    row uses required file "$name" "$1"
    examine file "$name"
  done
}

absence() {
  ! is_on_volume "$1" || return
  if [[ -e $1 ]]; then row has absence missing "$1"; else row has absence present "$1"; fi
}

program() { # KIND NAME
  if [[ $2 == /* ]]; then path "$@"; elif type -P -- "$2" >/dev/null; then row has "$1" present "$2"; else row has "$1" missing "$2"; fi
}

agent() {
  local name=${1#*:} file state=present
  case $1 in
    ocf:*) file=/usr/lib/ocf/resource.d/${name/://} ;;
    lsb:/*) file=$name ;;
    lsb:*) file=/etc/init.d/$name ;;
    *) program agent "$1"; return ;;
  esac
  if [[ ! -e $file ]]; then state=missing; elif [[ ! -x $file ]]; then state=unusable; fi
  [[ $state != unusable || $EUID = 0 ]] || state=hidden
  [[ $state != present || ! -r $file ]] || summed+=("$file")
  row has agent "$state" "$1"
}

mount_point() {
  local state=present target='' device folder options
  while read -r device folder _ options _; do
    [[ $device == \#* || ${folder%/} != "$1" || $options == *noauto* ]] || row fstab "$1"
  done </etc/fstab
  is_on_volume "${1%/*}" || [[ $mounts == *" $1 "* ]] || follow_links "$1"
  if ! is_on_volume "${1%/*}" && [[ $mounts != *" $1 "* && ! -d $1 ]]; then
    examine_absent "$1"
    # The agent creates the directory, unless something else is in its way.
    if [[ $state = hidden ]]; then :; elif [[ -d $parent && -z $dangling ]]; then state=present; else state=unusable; fi
  fi
  row has mount "$state" "$1" "$target"
  mounted "$1" "${target:-$1}"
}

card() {
  local name state=missing
  while IFS=' :' read -r name _; do [[ $name != "$1" ]] || state=present; done </proc/net/dev
  row has card "$state" "$1"
}

network() { # IPV4-ADDRESS
  local state=missing destination gateway mask address
  [[ $1 =~ ^([0-9]+)\.([0-9]+)\.([0-9]+)\.([0-9]+)$ ]] || return
  address=$((BASH_REMATCH[1] | BASH_REMATCH[2] << 8 | BASH_REMATCH[3] << 16 | BASH_REMATCH[4] << 24))
  while read -r _ destination gateway _ _ _ _ mask _; do
    if [[ $gateway = 00000000 && $mask != 00000000 ]] && (((address & 16#$mask) == 16#$destination)); then state=present; fi
  done </proc/net/route
  row has network "$state" "$1"
}

# Without a third argument it lists nothing: the accounts matter only for the files on a volume.
read_accounts() { # KIND FILE [LIST]
  local name id group
  while IFS=: read -r name _ id group _; do
    ids[$1:$name]=$id
    [[ $1 != user ]] || ids[group-of:$name]=$group
    [[ -z ${3:-} ]] || row account "$1" "$id" "$name"
  done <"$2"
}

account() { # user|group NAME
  local key=$1:$2 id
  [[ $2 == *[!0-9]* ]] || return
  id=${ids[$key]:-}
  [[ $id ]] || IFS=: read -r _ _ id _ < <(getent "${1/user/passwd}" -- "$2")
  if [[ $id ]]; then row has "$1" present "$2"; row account "$1" "$id" "$2"; else row has "$1" missing "$2"; fi
  [[ $1 != user || ${id:-0} = 0 ]] || readers[$2]=$id
}

# Only root can ask for another user. A file on a network can hang.
access() {
  local user group
  ((${#present[@]})) || return 0
  timeout 2 stat -L -f --printf 'room\t%a\t%S\t%d\t%c\t%n\n' -- "${present[@]}"
  ((EUID == 0)) || return 0
  for user in "${!readers[@]}"; do
    group=${ids[group-of:$user]:-$(timeout 2 id -g -- "$user")}
    # shellcheck disable=SC2016
    timeout 2 setpriv --reuid="${readers[$user]}" --regid="$group" --init-groups \
      sh -c 'for path; do [ -r "$path" ] && may=yes || may=no; printf "reads\t%s\t%s\t%s\n" "$0" $may "$path"; done' \
      "$user" "${present[@]}"
  done
}

owners() {
  local kind id
  [[ $mounts == *" $1 "* ]] || return
  [[ -r $1 && -x $1 ]] || { row has owners hidden "$1"; return; }
  timeout 2 find "$1" -xdev -maxdepth 3 -printf 'user %U\ngroup %G\n' | head -n 20000 | sort -u |
    while read -r kind id; do row owner "$kind" "$id" "$1"; done
  row has owners present "$1"
}

starts_at_boot() {
  local link
  for link in /etc/systemd/system/*.target.{wants,requires}; do [[ ! -L $link/$1 ]] || return 0; done
  return 1
}

process_users() { # UNIT
  local pid pids key id
  find_processes "$1"
  for pid in "${pids[@]}"; do
    while read -r key id _; do [[ $key != Uid: ]] || { row runs "$id" "$1"; break; }; done <"/proc/$pid/status"
  done
}

# A unit that runs only `true`, and has other units as its parts or a template of its name.
umbrella() {
  local folder members
  [[ ${settings[ExecStart]:-} == \ ?(-)?(/usr)/bin/true ]] || return
  members=$(timeout 2 systemctl show -p ConsistsOf --value -- "$1")
  for folder in "${unit_folders[@]}"; do [[ $members || ! -e $folder/${1%.*}@.service ]] || members=${1%.*}@INSTANCE.service; done
  [[ -z $members ]] || row umbrella "$1" "$members"
}

# Notes the script that a command gives to an interpreter. It stops at any option that could have a secret as its value.
note_script() { # SETTING COMMAND
  local words word
  read -ra words <<<"${2//[\"\']/}"
  [[ ${words[0]} != -* ]] || return
  [[ ${words[0]##*/} != env ]] || words=("${words[@]:1}")
  [[ ${words[0]##*/} == @(python|perl|ruby|php|node|nodejs|java|lua|sh|bash|dash)*([0-9.]) ]] || return
  for word in "${words[@]:1}"; do
    case $word in
      -[uBEIOTswx] | -jar | -server | -[DX]?* | --*=*) continue ;;
      -*) ;;
      /* | *.py | *.pl | *.rb | *.php | *.js | *.mjs | *.jar | *.lua | *.sh) settings[$1]+=" $word" ;;
    esac
    return
  done
}

# A check with `|` is one of several alternatives. An empty one ends all earlier checks of its class.
note_check() { # Assert|Condition SETTING VALUE
  case ${2#"$1"}=$3 in
    *=) settings[$1]='' settings[$1Not]='' ;;
    PathExists=\!/*) settings[$1Not]+=" ${3:1}" ;;
    PathExistsGlob=*) ;;
    Path*=/* | File*=/* | Directory*=/*) settings[$1]+=" $3" ;;
  esac
}

# Keeps only the first word of each value, because the arguments of a program can be secret.
read_unit_file() {
  local key value rest next
  while IFS=$'= \t' read -r key value rest || [[ $key ]]; do
    # systemd accepts CRLF.
    key=${key%$'\r'} value=${value%$'\r'} rest=${rest%$'\r'}
    while [[ $key != [\#\;]* && $rest == *\\ ]] && read -r next; do rest="${rest%\\} ${next%$'\r'}"; done
    case $key in
      User | Group | DynamicUser | WorkingDirectory | StateDirectory) settings[$key]=$value ;;
      ExecStart | ExecStartPre | EnvironmentFile)
        [[ $value ]] || { settings[$key]='' settings[${key}Script]=''; continue; }
        settings[$key]+=" $value"
        note_script "${key}Script" "$value $rest"
        ;;
      Assert*) note_check Assert "$key" "$value" ;;
      Condition*) note_check Condition "$key" "$value" ;;
    esac
  done <"$1"
}

unit_setting() { # UNIT KIND SETTING
  local values value level instance=${1#*@} folder=${settings[WorkingDirectory]:-}
  instance=${instance%.*} folder=${folder#-}
  read -ra values <<<"${settings[$3]:-}"
  for value in "${values[@]}"; do
    value=${value//\"/} level=required
    while [[ $value == [-@+:\!]* ]]; do
      [[ $value != -* ]] || level=optional
      value=${value:1}
    done
    [[ $3 != *Script || $value == /* ]] || value=${folder%/}/$value
    value=${value//%i/$instance}
    value=${value//%I/${instance//-//}}
    [[ $value && $value != *[%~\$*\\]* ]] || continue
    row uses "$level" "$2" "$value" "$1"
    examine "$2" "$value"
  done
}

unit() {
  local template=${1/@*./@.} name own=$1 folder file='' setting index files=() state=present
  for name in "$1" "$template"; do
    for folder in "${unit_folders[@]}"; do [[ $file || ! -e $folder/$name ]] || file=$folder/$name; done
  done
  [[ $file ]] || { row has unit missing "$1"; return; }
  [[ -s $file ]] || { row has unit unusable "$1"; return; }
  # An alias is a link to the unit, which is enabled and extended under its own name.
  if [[ -L $file && $template = "$1" ]]; then own=$(realpath -- "$file") own=${own##*/}; fi
  if starts_at_boot "$1" || starts_at_boot "$own"; then state=enabled; fi
  [[ -z $with_owners ]] || process_users "$own"
  row has unit "$state" "$1"
  files=("$file") settings=()
  for ((index = ${#unit_folders[@]} - 1; index >= 0; index--)); do
    folder=${unit_folders[index]}
    # Pacemaker puts a file into /run while the unit runs.
    [[ $folder != /run/* && ! ($folder == /lib/* && -L /lib) ]] || continue
    [[ $template = "$1" ]] || files+=("$folder/$template".d/*.conf)
    [[ $own = "$1" ]] || files+=("$folder/$own".d/*.conf)
    files+=("$folder/$1".d/*.conf)
  done
  for file in "${files[@]}"; do
    read_unit_file "$file"
    row uses optional file "$file" "$1"
    path file "$file"
  done
  umbrella "$1"
  note_unit "$1" "$own" "${settings[StateDirectory]:-}"
  unit_setting "$1" program ExecStart
  unit_setting "$1" program ExecStartPre
  unit_setting "$1" file EnvironmentFile
  for setting in ExecStartScript ExecStartPreScript Assert Condition; do unit_setting "$1" path "$setting"; done
  for setting in AssertNot ConditionNot; do unit_setting "$1" absence "$setting"; done
  # systemd creates a state directory at the start.
  [[ ${settings[StateDirectory]:-} && ${settings[WorkingDirectory]:-} == */var/lib/* ]] || unit_setting "$1" path WorkingDirectory
  [[ ${settings[DynamicUser]:-no} =~ ^(no|false|off|0)$ ]] || return
  unit_setting "$1" user User
  unit_setting "$1" group Group
}

examine() { # KIND NAME
  case $1 in
    absence | agent | card | content | data | log | network | owners | ports | saved_cibs | signatures | trouble | unit) "$1" "$2" ;;
    file) path "$@" && includes "$2" ;;
    path) path "$@" ;;
    program) program "$@" ;;
    user | group) account "$@" ;;
    mount) mount_point "$2" ;;
  esac
}

# Prints a file of the cluster stack without its secrets, and leaves it in `text`.
stack_file() { # corosync|drbd FILE
  local secret=$'shared-secret[[:space:]]+("([^"\\]|\\\\.)*"|[^;[:space:]]*)|key[[:blank:]]*:[^\n]*'
  text=
  [[ -f $2 && -r $2 ]] || { row unread "$1"; return; }
  IFS= read -r -d '' -n 262144 text <"$2"
  # Corosync and drbdadm accept CRLF.
  text=${text//$'\r\n'/$'\n'} text=${text%$'\r'}
  [[ $1 != corosync || ! $'\n'$text =~ $'\n'[[:blank:]]*key[[:blank:]]*: ]] || row node key inline
  while [[ $text =~ $secret ]]; do text=${text/"${BASH_REMATCH[0]}"/}; done
  row text "$1" "${text//$'\n'/$'\ntext\t'$1$'\t'}"
}

# An empty script succeeds without doing its job, and one without its interpreter does not start.
# The kernel takes the CR of a CRLF as a part of the interpreter's name.
examine_script() { # PATH
  local first='' pattern='^#![[:blank:]]*(/[^[:blank:]]+)'
  ! is_on_volume "$1" && [[ ${present[*]: -1} = "$1" && -f $1 && -r $1 ]] || return 0
  [[ -s $1 ]] || row has path broken "$1"
  IFS= read -r -n 256 first <"$1"
  if [[ ! -s $1 ]] || [[ $first =~ $pattern && ! -e ${BASH_REMATCH[1]} ]]; then row has program broken "$1"; fi
}

# Examines each word of the handlers of DRBD and of the heuristics of the qdevice. hatui knows which of them are programs.
stack_programs() { # TEXT
  local line word words present=()
  local setting='(-peer|-resync-(source|target)|out-of-sync|-lost|-after-sb|split-brain|-io-error|-degr|disconnected|exec_[^:]*:)(.*)'
  while read -r line; do
    [[ $line != \#* && $line =~ $setting ]] || continue
    read -ra words <<<"${BASH_REMATCH[3]//[\"\;\&\|]/ }"
    for word in "${words[@]}"; do
      if [[ $word == *[!a-zA-Z0-9/._+@-]* ]]; then :
      elif [[ $word == /* ]]; then
        path program "$word"
        path path "$word"
        examine_script "$word"
        [[ $word != /etc/hatui/crm-fence-peer* ]] || path path "/usr/lib/drbd/${word##*/}"
      elif [[ $word == [a-zA-Z]* ]]; then
        if type -f -- "$word" >/dev/null; then row has program present "$word"; else row has program missing "$word"; fi
      fi
    done
  done <<<"$1"
}

stable_names() {
  local rest=$1 disk link
  while [[ $rest =~ /dev/(sd|vd|xvd|nvme)[a-z0-9]+ ]]; do
    disk=${BASH_REMATCH[0]}
    rest=${rest#*"$disk"}
    for link in /dev/disk/by-id/*; do [[ ! $link -ef $disk ]] || row alias "$disk" "$link"; done
  done
}

# What shows whose machine a fence device names.
identity() {
  local uuid
  ! read -r uuid </sys/class/dmi/id/product_uuid || row node uuid "$uuid"
  if [[ -w /dev/ipmi0 && $(timeout -k 1 5 ipmitool lan print) =~ IP\ Address\ +:\ ([0-9.]+) ]]; then
    row node bmc "${BASH_REMATCH[1]}"
  fi
}

stack() {
  local file version
  row node uid "$EUID"
  stack_file corosync /etc/corosync/corosync.conf
  stack_programs "$text"
  ring_names "$text"
  path file /etc/corosync/authkey
  [[ ! $text =~ $'\n'[[:blank:]]*keyfile[[:blank:]]*:[[:blank:]]*(/[^[:space:]]+) ]] || path file "${BASH_REMATCH[1]}"
  if read -r _ version _ </proc/drbd; then
    row node drbd "$version"
    [[ -r /etc/drbd.d || ! -e /etc/drbd.d ]] || row unread drbd
    for file in /etc/drbd.con[f] /etc/drbd.d/{global_common.con[f],*.res}; do
      stack_file drbd "$file"
      stack_programs "$text"
      stable_names "$text"
    done
  fi
  for file in /etc/hatui/due-*; do
    [[ ! -r $file || $(<"$file") != 'hatui provision complete '* ]] || row node completion unfinished
  done
  [[ -d /run/systemd/system ]] || return
  starts_at_boot pacemaker.service || row node pacemaker disabled
  [[ -L /run/systemd/units/invocation:sbd.service || -e /run/sbd.pid ]] || row node sbd stopped
}

for need; do
  case $need in
    mount:*) volumes+=("${need#*:}") ;;
    unit:*) units+=("${need#*:}") ;;
    peer:*) peers+=("${need#*:}") ;;
    owners:*) with_owners=1 ;;
    trouble:*) in_trouble=1 ;;
  esac
done
IFS= read -r -d '' mounts </proc/mounts
read_accounts user /etc/passwd "${volumes[0]:-}"
read_accounts group /etc/group "${volumes[0]:-}"
stack
identity
for need; do examine "${need%%:*}" "${need#*:}"; done
if ((${#summed[@]})); then
  while read -r sum file; do row sum "$sum" "$file"; done < <(exec sha256sum -- "${summed[@]}")
fi
access
details
active_units "${units[@]}"
((${#peers[@]} == 0)) || (for address in "${peers[@]}"; do peer "$address"; done; wait)
row end
