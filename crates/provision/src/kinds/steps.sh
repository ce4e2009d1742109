# Does one step for the data of a service: bash -s service VERB ARGUMENT... links.sh and the functions of its kind stand before it.
# Each verb can be repeated after an interruption. None deletes or overwrites data: new data is prepared beside its place, and
# gets its name by a rename, which fails unless that place is empty.
# Exit code 76: the machine is not as it was planned, and nothing was changed.

fail() { echo "$1"; exit "${2:-1}"; }
has_function() { declare -F "$1" >/dev/null; }
has_files() { [ -n "$(find -H "$1" -mindepth 1 -maxdepth 1 -print -quit 2>/dev/null)" ]; }
require_mount() { mountpoint -q -- "$1" || fail "$1 is not mounted here" 76; }
commit() { sync -f "$1.hatui-new" && mv -T "$1.hatui-new" "$1" && sync -f "$1"; }

# Fails if a program has files open in a directory. An operator's shell may stand in it.
require_unused() { # DIRECTORY
  local real link pid
  real=$(readlink -f "$1")
  while read -r link; do
    # In a container, the same path is another file.
    [ "$link" -ef "$(readlink "$link")" ] || continue
    pid=${link#/proc/} pid=${pid%%/*}
    [[ $link = */cwd && $(readlink "/proc/$pid/fd/0") =~ ^/dev/(pts|tty) ]] ||
      fail "$1 is in use by $(cat "/proc/$pid/comm") (pid $pid): stop that"
  done < <(find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \( -lname "$real" -o -lname "$real/*" \) 2>/dev/null)
}

# Makes the first data.
create() { # MOUNT TARGET [LOCAL]
  require_mount "$1"
  ! has_files "$2" || fail "$2 is not empty" 76
  rm -rf --one-file-system "$2.hatui-new" && mkdir -p "$2.hatui-new" || return
  if has_function initialise; then
    initialise "$2.hatui-new" "${3-}" || return
  elif [ -d "${3-}" ]; then
    chown --reference="$3" "$2.hatui-new" && chmod --reference="$3" "$2.hatui-new" || return
  fi
  commit "$2"
}

transfer() { rsync --archive --hard-links --acls --xattrs --sparse --numeric-ids "$@"; }
# Compares each byte. A kind may have added files to a finished copy.
is_copy() { # SOURCE TARGET OPTION...
  local differences
  differences=$(transfer --checksum --dry-run --itemize-changes --omit-dir-times "${@:3}" "$1/" "$2/") && [ -z "$differences" ]
}
# Copies data that exists, and verifies the copy. An unfinished copy is continued, and a finished one is verified again.
copy() { # MOUNT TARGET SOURCE
  local new=$2.hatui-new line link
  require_mount "$1"
  has_files "$3" || fail "$3 is empty" 76
  require_unused "$3"
  if has_files "$2"; then
    is_copy "$3" "$2" || fail "$2 differs from $3: to copy it again, move $2 away"
    return
  fi
  link=$(outside_link "$3" 0)
  [ -z "$link" ] || fail "$link is a link to a directory outside the copy of $3: have that directory in $3, and make the link relative"
  mkdir -p "$new" || return
  transfer --delete --partial --info=progress2 --no-inc-recursive "$3/" "$new/" |
    while read -r -d $'\r' line; do [[ ! $line =~ ([0-9]+%) ]] || echo "done: ${BASH_REMATCH[1]}"; done | uniq || return
  echo 'verifying the copy'
  # After a power cut, a file can have its size and its time, but not its content.
  is_copy "$3" "$new" --delete || { transfer --delete --checksum "$3/" "$new/" && is_copy "$3" "$new" --delete; } ||
    fail "the copy differs from $3: something writes to it"
  require_unused "$3"
  ! has_function complete_copy || complete_copy "$new" "$3" || return
  commit "$2"
}

# Renames a directory that a mount would hide, and leaves an empty one.
set_aside() { # DIRECTORY
  local kept=$1.before-hatui number=1
  ! mountpoint -q -- "$1" || fail "$1 has a file system mounted" 76
  has_files "$1" || return 0
  require_unused "$1"
  while [ -e "$kept" ]; do kept=$1.before-hatui.$((++number)); done
  mv -T "$1" "$kept" && mkdir "$1" && chown --reference="$kept" "$1" && chmod --reference="$kept" "$1" && sync -f "$1" &&
    echo "kept as $kept"
}

# Creates a user, or gives it other ids. Its files come first, so that an interruption does not lose the old ids.
user() { # NAME UID GID HOME SHELL DIRECTORY...
  local uid gid place places=()
  if ! uid=$(id -u "$1" 2>/dev/null); then
    getent group "$3" >/dev/null || groupadd --system --gid "$3" "$1" || return
    useradd --system --uid "$2" --gid "$3" --home-dir "$4" --no-create-home --shell "$5" "$1"
    return
  fi
  gid=$(id -g "$1")
  ! pgrep -l -U "$uid" || fail "these programs run as $1: stop them"
  for place in /etc /run /usr/lib /var/log "${@:6}"; do [ ! -d "$place" ] || places+=("$place"); done
  find -H "${places[@]}" -xdev -ignore_readdir_race -uid "$uid" -exec chown -h "$2" {} + || return
  if ! getent group "$3" >/dev/null; then
    if [ "$(id -gn "$1")" = "$1" ]; then
      find -H "${places[@]}" -xdev -ignore_readdir_race -gid "$gid" -exec chgrp -h "$3" {} + && groupmod --gid "$3" "$1"
    else
      groupadd --system --gid "$3" "$1"
    fi || return
  fi
  usermod --uid "$2" --gid "$3" "$1"
}

# Keeps an instance of PostgreSQL from starting at boot. A generator enables it unless its start.conf says otherwise.
release_postgresql() { # VERSION-NAME [--now]
  local folder=/etc/postgresql/${1/-//}
  [ ! -d "$folder" ] || echo manual >"$folder/start.conf" || return
  systemctl daemon-reload && systemctl disable "${@:2}" "postgresql@$1.service"
}

# Removes a link with which a package has enabled something. Its target stays.
remove_link() { # LINK
  [ ! -L "$1" ] || rm -- "$1"
}

# Puts changed files into force, where the service runs.
reload() { # MOUNT
  require_mount "$1"
  reload_server
}
restart() { # MOUNT
  require_mount "$1"
  ! has_function restart_server || restart_server
}

# Removes what the failover test has written, where the service runs.
clean() { # MOUNT DIRECTORY
  ! mountpoint -q -- "$1" || remove_records "$2"
}

# In braces: this program comes from standard input, which nothing that it runs may read.
{
  set -u -o pipefail
  cd / || exit
  case $2 in
    create | copy | set-aside | user | release-postgresql | remove-link | reload | restart | clean) "${2//-/_}" "${@:3}" ;;
    *) exit 64 ;;
  esac
} </dev/null
