# The facts about the data of services, for facts.sh.
# shellcheck disable=SC2154 # That program sets the variables.

# What a directory has. The size and the links are read only for a local one, which may have to be copied.
directory() { # local|volume PATH
  local path=$2 near=$2 content=missing real uid='' mounted=no used=no size='' changed='' outside='' version='' settings=''
  local page='' owners=''
  ask stat -L -c '%u %F' -- "$path"
  case $code,$said in
    0,*' directory') uid=${said%% *} content=empty ;;
    0,*) content='file' ;;
    *'No such file'* | *'Not a directory'*) ;;
    *) unread data "$said"; return ;;
  esac
  real=$(readlink -m -- "$path")
  if [ $content = empty ]; then
    # The package of nginx brings that page. It is data only if it was changed.
    [ "$1" != local ] || ! cmp -s "$path/index.nginx-debian.html" /usr/share/nginx/html/index.html || page=index.nginx-debian.html
    ask find -H "$path" -mindepth 1 -maxdepth 1 ! -name "$page" -print -quit
    [ "$code" = 0 ] || { unread data "$said"; return; }
    [ -z "$said" ] || content=used
    ! mountpoint -q -- "$path" || mounted=yes
    first "$path/PG_VERSION"; version=$said
    [ "$1" != local ] || owners=$(timeout 10 find -H "$path" -maxdepth 1 -printf '%U:%G\n' | sort -u | head -n 20 | paste -s -d ,)
  fi
  if [ "$1,$content,$mounted" = local,used,no ]; then
    set +f
    [ -z "$(find /proc/[0-9]*/fd -maxdepth 1 -lname "$real/*" -print -quit)" ] || used=yes
    set -f
    # Without an answer in time, the size is unknown.
    said=$(set -o pipefail; timeout 10 find "$real" -xdev -printf '%k %Ts\n' |
      awk '{ size += $1; if ($2 > newest) newest = $2 } END { printf "%.0f %.0f", size, newest }') &&
      size=${said% *} changed=$(date -u -d "@${said#* }" +%FT%RZ)
    outside=$(outside_link "$real" 10)
  fi
  # Most programs have the same name in /etc and in /var/lib.
  [ "$1" != local ] || [ ! -d "/etc/${path##*/}" ] ||
    settings=$(timeout 10 find "/etc/${path##*/}" -type f ! -name '*.dpkg-*' ! -name debian.cnf -exec sha256sum {} + | sort | sha256sum)
  until [ -e "$near" ]; do near=${near%/*}; near=${near:-/}; done
  ask stat -f -c '%a %S' -- "$near"
  if [[ $said =~ ^([0-9]+)\ ([0-9]+)$ ]]; then said=$((BASH_REMATCH[1] * BASH_REMATCH[2] / 1024)); else said=; fi
  tell "$path" directory content=$content real="$real" uid="$uid" mounted=$mounted used=$used size="$size" changed="$changed" \
    outside="$outside" version="$version" settings="${settings%% *}" free="$said" owners="$owners"
}

# The local users and groups, and what the servers of ready services have outside a cluster.
servers() {
  local path
  said=$(cut -d : -f 1,3,4,6,7 /etc/passwd) || { unread users '/etc/passwd: unreadable'; return; }
  tell "$said" users
  said=$(cut -d : -f 1,3 /etc/group) || { unread users '/etc/group: unreadable'; return; }
  tell "$said" groups
  set +f
  sed -nE "s/^\s*data_directory\s*=\s*'([^']*)'.*/\1/p" /etc/postgresql/*/*/postgresql.conf | while read -r path; do
    [ ! -e "$path/PG_VERSION" ] || tell "${path%/}" postgresql
  done
  for path in /etc/exports /etc/exports.d/*.exports; do
    [ "$path" = /etc/exports.d/hatui.exports ] || grep -oE '^\s*"?/\S*' "$path"
  done | while read -r path; do tell "$path" export; done
  # The default site of the package counts only if it was changed.
  for path in /etc/nginx/sites-enabled/* /etc/nginx/conf.d/*.conf; do
    [ "$path" != /etc/nginx/conf.d/hatui.conf ] || continue
    grep -qsE '^\s*server\s*(\{|$)' "$path" || continue
    said=$(md5sum <"$path")
    if [ -L "$path" ] && grep -qs "^ /etc/nginx/sites-available/default ${said%% *}" /var/lib/dpkg/status
    then tell "$path" default-site
    else tell "$path" site
    fi
  done
}

# Whether a configuration file has a line that a program needs in a cluster.
setting() { # FILE=PATTERN
  ! grep -qsE -- "${1#*=}" "${1%%=*}" || tell "${1%%=*}" setting
}
