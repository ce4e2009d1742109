# shellcheck shell=bash disable=SC2154 # equipment.sh collects the present paths.
# The functions of equipment.sh for a node in trouble, and for its peer. They only read.
#   changed SECONDS PATH            a file that has changed in the day before the trouble
#   package NAME VERSION
#   details PATH USER:GROUP MODE    of each path that was asked for
#   content PATH LINE               of a small text that any user may read
#   signatures PATH TYPE...         of a disk that could be read
#   saved damaged SECONDS PATH      a cib.xml that is empty, or lacks its end
#   saved resources SECONDS PATH ADMIN-EPOCH EPOCH    the last whole CIB with resources; SECONDS: when it was written
#   logged LINE                     of Corosync, in the last five minutes

# These differ on all nodes, are rewritten in normal use, or are hatui's own.
own_files='/etc/hatui/.*|.*/(hatui[^/]*|hostname|machine-id|ssh_host_.*|g?shadow|.*-|mtab|adjtime|ld.so.cache|\.pwd.lock|lvm/(archive|backup)/.*)|.*[[:cntrl:]].*'

trouble() { # SECONDS
  local time file
  while read -r time file; do row changed "${time%.*}" "$file"; done < <(
    timeout 3 find /etc /usr/local/{bin,sbin} /usr/lib/ocf -xdev -regextype posix-extended -type f -size -1000k \
      -newerct "@$(($1 - 86400))" ! -newerct "@$(($1 + 2))" ! -regex "$own_files" -printf '%C@ %p\n' | sort -rn | head -n 20
  )
  # shellcheck disable=SC2016
  timeout 3 dpkg-query -W -f '${db:Status-Status} package\t${Package}\t${Version}\n' | sed -n 's/^installed //p'
  [[ -e /var/lib/dpkg/status ]] || timeout 3 rpm -qa --qf 'package\t%{NAME}\t%{VERSION}-%{RELEASE}\n'
}

details() {
  [[ -z ${in_trouble:-} || ${#present[@]} = 0 ]] || timeout 3 stat -L --printf 'details\t%n\t%U:%G %a\n' -- "${present[@]}"
}

signatures() { # PATH
  local types
  # shellcheck disable=SC2086
  types=$(timeout 3 wipefs --noheadings --output TYPE -- "$1") && row signatures "$1" $types
}

# A file that only some users may read counts as a secret.
content() { # PATH
  local line reader=(head -c 100000 -- "$1")
  [[ $(find -L "$1" -maxdepth 0 -type f -perm -o=r -size -97k) ]] && grep -qI '' -- "$1" && ! grep -q 'PRIVATE KEY' -- "$1" || return
  ((EUID != 0)) || reader=(setpriv --reuid=65534 --regid=65534 --clear-groups "${reader[@]}")
  "${reader[@]}" | while IFS= read -r line || [[ $line ]]; do row content "$1" "$line"; done
}

log() {
  local lines line now age minute minutes=()
  printf -v now '%(%s)T' -1
  lines=$(timeout 2 journalctl -q --no-pager -u corosync.service --since=-5min -n 300 -o cat)
  if [[ -z $lines ]]; then
    for age in 0 60 120 180 240; do
      LC_ALL=C printf -v minute '%(%b %d %H:%M:)T' $((now - age))
      minutes+=(-e "$minute")
    done
    lines=$(tail -q -n 300 /var/log/{corosync,cluster}/corosync.log | grep -aF "${minutes[@]}")
  fi
  while IFS= read -r line; do [[ -z $line ]] || row logged "${line:0:300}"; done <<<"$lines"
}

# Since Pacemaker 3.0.2, cib.auto.* is a folder. Only root and hacluster may read the files.
saved_cibs() {
  local folder=/var/lib/pacemaker/cib file newest='' header admin_epoch=0 epoch=0
  file=$folder/cib.xml
  if [[ -f $file && (! -s $file || -r $file) ]] && ! grep -aqs '</cib>' -- "$file"; then
    row saved damaged "$(stat -c %Y -- "$file")" "$file"
  fi
  while IFS= read -r file; do
    [[ -z $newest || $file -nt $newest ]] && grep -aq '</cib>' -- "$file" && newest=$file
  done < <(timeout 5 grep -alsE -D skip -d skip '<(primitive|bundle)[[:space:]]' -- "$folder"/{cib.xml,cib-*.raw,cib.auto.*,cib.auto.*/cib.xml})
  [[ $newest ]] || return 0
  IFS= read -r -d '' -n 2000 header <"$newest"
  [[ ! $header =~ [[:space:]]admin_epoch=[\"\']([0-9]+) ]] || admin_epoch=${BASH_REMATCH[1]}
  [[ ! $header =~ [[:space:]]epoch=[\"\']([0-9]+) ]] || epoch=${BASH_REMATCH[1]}
  row saved resources "$(stat -c %Y -- "$newest")" "$newest" "$admin_epoch" "$epoch"
}
