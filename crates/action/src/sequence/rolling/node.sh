# The record of a rolling maintenance on one node, and the user's command: hatui-rolling OFFSET DRIVER VERB ARGUMENT...
# DRIVER names one preview of one hatui. The last one that has begun or resumed the run may change it.
# kernel.sh stands before it. Each verb can be repeated, and ends with the report that record.rs reads.
# Exit code 70: the verb has failed. 75: another run or another driver is in the way. 77: not root.
# shellcheck shell=bash disable=SC2154,SC2317 # kernel.sh sets `kernel`, and the verbs are called by their names.
folder=/var/lib/hatui-rolling

fail() { echo "$2" >&2; exit "$1"; }
save() { cat >"$folder/$1.new" && sync "$folder/$1.new" && mv "$folder/$1.new" "$folder/$1" && sync "$folder"; }
is_running() { [ -e "$folder/lock" ] && ! flock --shared --nonblock "$folder/lock" true; }
require_idle() { ! is_running || fail 75 'its command is still running'; }
fields() { [ $# = 0 ] || printf '%s\0' "$@"; }

read_only() { :; }

votes() {
  command -v corosync-qdevice-tool >/dev/null || return 0
  [[ $(timeout 20 corosync-qdevice-tool -s 2>/dev/null) =~ State:[[:space:]]+([A-Za-z ]+) ]]
  echo "qnetd=${BASH_REMATCH[1]-}"
}

# The installed programs and the running kernel, as NAME VERSION.
versions() {
  [[ ! $(pacemakerd --version 2>/dev/null) =~ Pacemaker\ ([^[:space:]]+) ]] || echo "Pacemaker ${BASH_REMATCH[1]}"
  [[ ! $(corosync -v 2>/dev/null) =~ version\ \'([^\']+) ]] || echo "Corosync ${BASH_REMATCH[1]}"
  [[ ! $(drbdadm --version 2>/dev/null) =~ DRBDADM_VERSION=([^[:space:]]+) ]] || echo "drbd-utils ${BASH_REMATCH[1]}"
  echo "kernel $(uname -r)"
}

# Prints why a checker refuses its file. One that has done so before the command, on a working node, is no evidence.
check() { # FILE COMMAND...
  local said
  ! grep -qs "^$2 " "$folder/refused" || return 0
  said=$(timeout 30 "${@:2}" 2>&1) || [ $? = 124 ] || echo "$2 refuses $1: $(tail -n 3 <<<"$said" | tr -s '\n\t ' ' ' | head -c 400)"
}
refusals() {
  check corosync.conf corosync -t
  check drbd.conf drbdadm sh-nop
  # crm_verify would also fail for a warning.
  check 'the CIB' crm_simulate --quiet --xml-file /var/lib/pacemaker/cib/cib.xml
}

# The second field of an order is the id of its run.
begin() { # FIELD...
  mkdir -p "$folder" && exec 8>>"$folder/order-lock" && flock --wait 20 8 || return
  local earlier=()
  [ ! -e "$folder/order" ] || mapfile -d '' earlier <"$folder/order"
  [ "${earlier[1]-$2}" = "$2" ] || fail 75 'another rolling maintenance has begun'
  fields "$@" | save order && echo "$driver" | save driver
}
resume() { # FIELD...
  [ -e "$folder/order" ] || fail 75 'the run has ended meanwhile'
  begin "$@"
}

mark() { echo "$1" | save stage; } # STAGE

# The command runs at most once: `boot` is on the disk before it starts. It has a session and a scope of its own, which the end
# of a login does not touch. The lock is held until its exit code is stored.
start() { # COMMAND...
  local scope=()
  exec 9>>"$folder/lock" || return
  [ ! -e "$folder/boot" ] || return 0
  flock --wait 20 9 || return
  [ ! -e "$folder/boot" ] || return 0
  [ -e "$folder/versions" ] || { rm -f "$folder/refused"; refusals | save refused && versions | save versions; } 9>&- || return
  echo "$boot" | save boot || return
  ! systemd-run --scope --quiet true 2>/dev/null 9>&- || scope=(systemd-run --scope --quiet --description='hatui cluster rolling')
  # systemd-run would expand a dollar sign in its arguments.
  fields "$@" >"$folder/command" || return
  cat >"$folder/run" <<'RUN' || return
mapfile -d '' command <"$1/command"
cd / && env -i PATH="$PATH" HOME=/root LANG=C.UTF-8 "${command[@]:-true}" 9>&-
echo $? >"$1/exit.new" && sync -f "$1/exit.new" && mv "$1/exit.new" "$1/exit" && sync "$1"
RUN
  exec >>"$folder/output" 2>&1
  umask 022
  setsid --fork "${scope[@]}" bash --norc "$folder/run" "$folder"
}

# Lets the command run once more.
reset() { require_idle && rm -f "$folder/skipped" "$folder/exit" "$folder/boot" && sync "$folder"; }

# Takes the work as done by hand.
skip() { require_idle && echo yes | save skipped && echo "$boot" | save boot && echo 0 | save exit; }

restart() { # BOOT
  [ "$boot" = "$1" ] && [ ! -e /run/hatui-rolling-reboot ] || return 0
  require_idle && sync && systemctl reboot && : >/run/hatui-rolling-reboot
}

finish() {
  require_idle
  [ ! -s "$folder/output" ] || mv "$folder/output" /var/log/hatui-rolling.log || return
  rm -rf "$folder"
}

# The versions and the checkers, whether a reboot is due, the feature set of the installed Pacemaker, and the DRBD module of the next boot.
inspect() {
  local loaded='' module
  versions | sed 's/^/after=/'
  ! grep -qsx taken "$folder/stage" || [ ! -e "$folder/refused" ] || refusals | sed 's/^/refusal=/'
  newest_kernel
  if [ -e /run/reboot-required ] || [ -e /run/reboot-needed ] || [ "${kernel:-$(uname -r)}" != "$(uname -r)" ] ||
    [[ $(timeout 60 dnf --cacheonly needs-restarting -r 2>/dev/null) = *'Reboot is required'* ]]
  then echo needs-reboot=yes
  fi
  [[ ! $(pacemakerd --features 2>/dev/null) =~ Supporting\ v([0-9.]+) ]] || echo "features=${BASH_REMATCH[1]}"
  [ ! -e /proc/drbd ] || read -r _ loaded _ </proc/drbd
  [ -n "$loaded" ] && [ -n "$kernel" ] || return 0
  module=$(modinfo -k "$kernel" -F version drbd 2>/dev/null) || module=none
  [ -z "$module" ] || [ "${module%%.*}" = "${loaded%%.*}" ] || echo "mismatch=$kernel $loaded ${module%%$'\n'*}"
}

report() { # OFFSET VERB
  local command=none size=0
  if is_running; then command=running
  elif [ -e "$folder/exit" ]; then command=$(<"$folder/exit")
  elif [ -e "$folder/boot" ]; then command=unknown
  fi
  printf '%s\n' "host=$(</proc/sys/kernel/hostname)" "boot=$boot" "command=$command"
  [ ! -e "$folder/order" ] || echo "order=$(od -A n -t x1 -v "$folder/order" | tr -d ' \n')"
  [ ! -e "$folder/driver" ] || echo "driver=$(<"$folder/driver")"
  [ ! -e "$folder/stage" ] || echo "stage=$(<"$folder/stage")"
  [ ! -e "$folder/boot" ] || echo "began=$(<"$folder/boot")"
  [ ! -e "$folder/skipped" ] || echo skipped=yes
  [ ! -e "$folder/versions" ] || sed 's/^/before=/' "$folder/versions"
  [ "$command" != 0 ] || [ "$2" = votes ] || inspect
  [ ! -e "$folder/output" ] || size=$(stat -c %s "$folder/output")
  local new=$((size - $1 > 60000 ? 60000 : size - $1))
  printf '%s\n' "end=$size" output
  [ "$new" -le 0 ] || head -c "$size" "$folder/output" | tail -c "$new"
}

# In braces: this program comes from standard input, which nothing that it runs may read.
{
  PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  umask 077
  [ "$EUID" = 0 ] || fail 77 'the login is not root'
  boot=$(</proc/sys/kernel/random/boot_id)
  driver=$3
  case $4 in
    read-only | votes | begin | resume | finish) ;;
    mark | start | reset | skip | restart)
      grep -qsxF -- "$driver" "$folder/driver" || fail 75 'another hatui has taken over this run, or abandoned it' ;;
    *) exit 64 ;;
  esac
  ("${4/-/_}" "${@:5}") || case $? in 75) exit 75 ;; *) exit 70 ;; esac
  report "$2" "$4"
  exit
} </dev/null
