# shellcheck shell=bash
# Prints the mounts of DRBD devices as lines of mountinfo, and the devices on top of them as FILE:NAME. That needs no root.
# After the line `programs:`, each process that uses a mount or a DRBD device follows, with tabs: PID NAME UNIT RESOURCE PLACE.
# A process that only uses the file system below a bind mount has `below:` before its place, because `fuser -Mm` lists it too.
# The last line is `complete`, or `hidden` for a user who cannot see all processes. Only /proc is read, so that a frozen volume
# blocks nothing.
cd / || exit 1
grep -aE ' 147:| /dev/drbd' /proc/self/mountinfo
[ $? -le 1 ] || exit 1
grep -saH . /sys/block/drbd*/holders/*/dm/name
echo programs:
((EUID == 0)) || { echo hidden; exit 0; }
limit=3

# The DRBD devices, and the mount points that are not the system's own.
places() {
  local directory
  printf '%s\n' /dev/drbd[0-9]*
  while read -r _ _ _ _ directory _; do
    case $directory in
      / | /usr | /var | /run | /tmp | /proc | /proc/* | /sys | /sys/* | /dev | /dev/* | /run/user/* | /run/credentials/*) ;;
      /snap/* | /var/lib/docker/?* | /var/lib/containers/?* | /var/lib/kubelet/?*) ;;
      *) printf '%s\n' "${directory//\\040/ }" ;;
    esac
  done </proc/self/mountinfo
}

# Sets `resource` to the one whose agent has started a process. A worker can overwrite its environment, so its parents count too.
find_resource() {
  local pid=$1 entry key parent
  resource=''
  for _ in 1 2 3; do
    while IFS= read -r -d '' entry; do
      [[ $entry != OCF_RESOURCE_INSTANCE=* ]] || { resource=${entry#*=}; return; }
    done <"/proc/$pid/environ"
    while read -r key parent; do [[ $key != PPid: ]] || break; done <"/proc/$pid/status"
    [[ $parent =~ ^[0-9]+$ && $parent -gt 1 ]] || return
    pid=$parent
  done
}

describe() { # PID PLACE
  local name line unit='' resource
  read -r name <"/proc/$1/comm" || return
  while read -r line; do
    [[ $line =~ ^[0-9]+:(name=systemd)?:.*/([^/]+\.(service|scope))(/|$) ]] && unit=${BASH_REMATCH[2]}
  done <"/proc/$1/cgroup"
  find_resource "$1"
  printf '%s\t%s\t%s\t%s\t%s\n' "$1" "${name//[[:cntrl:]]/?}" "${unit//[[:cntrl:]]/?}" "${resource//[[:cntrl:]]/?}" "$2"
}

users_of() { # DIRECTORY PLACE
  local pid
  [[ $links == *$'\t'"$1/"* ]] || return 0
  printf '%s\n' "$links" | grep -aF -- $'\t'"$1/" | cut -d / -f 3 | sort -nu | while read -r pid; do
    [[ ! $pid =~ ^[0-9]+$ ]] || describe "$pid" "$2"
  done
}

# The agent makes an exception for the root file system.
users_below() { # PLACE
  local device root directory bound='' of_root=''
  while read -r _ _ device root directory _; do
    [[ $directory != / ]] || of_root=$device
    [[ ${directory//\\040/ } != "$1" || $root == / ]] || bound=$device
  done </proc/self/mountinfo
  [[ $bound && $bound != "$of_root" ]] || return 0
  while read -r _ _ device _ directory _; do
    [[ $device != "$bound" ]] || users_of "${directory//\\040/ }" "below:$1"
  done </proc/self/mountinfo
}

programs() {
  local links place
  links=$(timeout "$limit" find /proc/[0-9]*/{fd,cwd,root,exe} -maxdepth 1 -lname '/?*' -printf '%p\t%l/\n')
  # It exits with 1 if a process has ended meanwhile.
  (($? <= 1)) || return
  while IFS= read -r place; do
    users_of "$place" "$place"
    users_below "$place"
  done < <(places)
  echo complete
}

# A read in /proc can hang beyond any signal, so the answer does not wait for that process.
while ((SECONDS <= limit)) && IFS= read -r -t "$limit" line; do
  printf '%s\n' "$line"
done < <(exec 2>/dev/null </dev/null; programs)
exit 0
