# shellcheck shell=bash disable=SC2034,SC2154
# The functions of equipment.sh that find where a service keeps its data. They open no file on a volume.
#   mounted DEVICE DIRECTORY           DEVICE: major:minor
#   data folder|file|cwd RESOURCE DEVICE TYPE PATH
#   data hidden RESOURCE processes|PATH
declare -A mount_devices=() mount_folders=() own_names=() state_folders=()

note_unit() { # UNIT OWN-NAME STATE-DIRECTORY
  own_names[$1]=$2
  [[ -z $3 || $3 == *%* ]] || state_folders[$1]=/var/lib/$3
}

# Notes the device and the type of each mount, by its id. That id is unique among all mount namespaces.
read_mounts() { # PID
  local id device folder rest
  while read -r id _ device _ folder rest; do
    rest=${rest#*' - '}
    mount_devices[$id]=$device$'\t'${rest%% *}
    [[ $1 != self ]] || mount_folders[${folder//\\040/ }]=$id
  done <"/proc/$1/mountinfo"
}

# Sets `place` to the device and the type of the mount that has a path.
find_place() {
  local part=$1
  ((${#mount_folders[@]})) || read_mounts self
  while [[ $part == /?* && -z ${mount_folders[$part]:-} ]]; do part=${part%/*}; done
  place=${mount_devices[${mount_folders[${part:-/}]:-none}]:-}
}

mounted() { # DIRECTORY REAL-DIRECTORY
  local place
  find_place "$2"
  [[ -z ${mount_folders[$2]:-} ]] || row mounted "${place%$'\t'*}" "$1"
}

data_row() { [[ -z $place ]] || row data "$1" "$resource" "$place" "${2//[[:cntrl:]]/?}"; }

# Sets `pids` to the processes of a unit, or to that of a pid file and its children.
find_processes() {
  local file pid children=()
  pids=()
  if [[ $1 == /* ]]; then
    is_on_volume "$1" || read -r pid _ <"$1"
    [[ $pid =~ ^[0-9]+$ ]] || return
    read -ra children <"/proc/$pid/task/$pid/children"
    pids=("$pid" "${children[@]}")
  elif [[ $1 ]]; then
    for file in /sys/fs/cgroup/{,systemd/}*.slice/{,*.slice/}"${own_names[$1]:-$1}"/{,*/}cgroup.procs; do
      [[ ! -e $file ]] || mapfile -t -O "${#pids[@]}" pids <"$file"
    done
  fi
}

# The link to an open file has the write permission if the file is open for writing. Of numbered files one is enough.
open_files() {
  local pid link path key id place links=()
  local -A seen=()
  for pid in "${pids[@]:0:64}"; do
    if [[ -r /proc/$pid/fd ]]; then links+=("/proc/$pid/"{cwd,fd}); elif ((EUID)); then row data hidden "$resource" processes; return; fi
  done
  ((${#links[@]})) || return
  while IFS= read -r -d '' link && IFS= read -r -d '' path && ((${#seen[@]} < 500)); do
    # The standard output and the standard error are logs.
    [[ $link != */fd/[012] && $path != *' (deleted)' ]] || continue
    key=${link//[0-9]/}${path//[0-9]/}
    [[ -z ${seen[$key]:-} ]] || continue
    seen[$key]=1
    find_place "$path"
    if [[ $link == */cwd ]]; then data_row cwd "$path"; continue; fi
    # A unit can have mounts of its own, in which a path means something else.
    while read -r key id; do
      [[ $key = mnt_id: ]] || continue
      pid=${link#/proc/}
      [[ ${mount_devices[$id]:-} ]] || read_mounts "${pid%%/*}"
      place=${mount_devices[$id]:-}
    done <"${link/\/fd\//\/fdinfo\/}"
    data_row file "$path"
  done < <(exec timeout 2 find "${links[@]}" -maxdepth 1 -lname '/*' -perm -u+w -printf '%p\0%l\0')
}

# Sets `directory` to the last value of a setting in these files. If one cannot be read, the directory is unknown.
read_setting() { # KEY PATTERN...
  local key=$1 pattern folder file line target is_known=1
  local setting="^[[:space:]{]*\"?$key\"?[[:space:]=:]+[\"']?(/[^\"'#;,]*[^\"'#;,[:space:]])"
  shift
  for pattern; do
    folder=${pattern%%\**} target=''
    folder=${folder%/*}
    follow_links "$folder"
    if is_on_volume "${target:-$folder}"; then is_known=''; continue; fi
    if [[ -d $folder && ! -x $folder ]]; then is_known=''; row data hidden "$resource" "$folder"; fi
    for file in $pattern; do
      [[ -f $file ]] || continue
      [[ -r $file ]] || { is_known=''; row data hidden "$resource" "$file"; continue; }
      while IFS= read -r line || [[ $line ]]; do
        if [[ $line == *"$key"* && $line =~ $setting ]]; then directory=${BASH_REMATCH[1]}; fi
      done <"$file"
    done
  done
  [[ $is_known ]] || directory=''
}

# An option of the program outranks its files. No other argument is kept, because it can be secret.
read_option() { # KEY PID
  local word previous=''
  while IFS= read -r -d '' word; do
    [[ $word != --"$1"=/* ]] || directory=${word#*=}
    [[ $1$previous != data_directory-D || $word != /* || $word == /etc/* ]] || directory=$word
    previous=$word
  done <"/proc/$2/cmdline"
}

# A folder that this user may not list counts as filled: most databases keep theirs private.
data_folder() {
  local target='' place state parent dangling entries
  is_on_volume "$1" || follow_links "$1"
  target=${target:-$1}
  ! is_on_volume "$target" || return
  if [[ ! -e $target ]]; then
    examine_absent "$target"
    [[ $state != hidden ]] || row data hidden "$resource" "$1"
    return
  fi
  entries=("$target"/*)
  [[ ${#entries[@]} != 0 || ! -r $target ]] || return
  find_place "$target"
  data_row folder "$target"
}

data() { # 'RESOURCE|UNIT or PID-FILE|KEY|PATTERN...|DIRECTORY'
  local resource processes key files directory patterns pids
  IFS='|' read -r resource processes key files directory <<<"$1"
  [[ $directory || -z $processes ]] || directory=${state_folders[$processes]:-}
  find_processes "$processes"
  open_files
  read -ra patterns <<<"$files"
  [[ -z $key ]] || read_setting "$key" "${patterns[@]}"
  [[ -z $key || ${#pids[@]} = 0 ]] || read_option "$key" "${pids[0]}"
  [[ -z $directory ]] || data_folder "${directory%/}"
}
