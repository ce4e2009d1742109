# Installs a DRBD module, and converts metadata for it. Written by hatui.
#   drbd-module git VERSION REPOSITORY TAG     puts the source where dkms finds it
#   drbd-module tarball VERSION FILE SHA256    the same
#   drbd-module download VERSION PACKAGE...    downloads packages, if one of them has this version
#   drbd-module build VERSION KERNEL           builds it
#   drbd-module install VERSION KERNEL         installs it; dkms does both for each later kernel
#   drbd-module load VERSION                   loads it instead of the present one
#   drbd-module check DISK                     fails if the metadata of DRBD 8.4 records changes that the peer lacks
#   drbd-module convert DISK                   converts internal metadata from DRBD 8.4 to 9
set -euo pipefail
# Where dkms has its key. The first build makes it, so the system decides and not the file.
key=/var/lib/dkms/mok.pub make_key='dkms generate_mok'
! grep -qsx ID=ubuntu /etc/os-release || key=/var/lib/shim-signed/mok/MOK.der make_key='update-secureboot-policy --new-key'
die() { echo "$*" >&2; exit 1; }

fetch() { # git|tarball VERSION FROM TAG|SHA256
  local target=/usr/src/drbd-$2 conf paths
  [ ! -e "$target/.hatui" ] || [ "$(cat "$target/.hatui")" != "$*" ] || return 0
  [ ! -e "$target" ] || [ -e "$target/.hatui" ] || die "$target exists, and hatui did not make it"
  work=/usr/src/.hatui-drbd
  rm -rf $work
  trap 'rm -rf $work' EXIT
  mkdir -p $work/tree $work/new/src
  cd $work/tree
  if [ "$1" = git ]; then
    # The submodule has a relative URL. git refuses a path there, unless that is allowed.
    case $3 in /* | file://*) paths=always ;; *) paths=user ;; esac
    GIT_TERMINAL_PROMPT=0 git -c advice.detachedHead=false -c protocol.file.allow=$paths clone --recursive --branch "$4" -- "$3" .
    echo "GIT-hash: $(git rev-parse HEAD)" >drbd/.drbd_git_revision
  else
    case $3 in /*) cp -- "$3" ../tarball ;; *) curl -fsSL -o ../tarball -- "$3" ;; esac
    echo "$4  ../tarball" | sha256sum --check --status || die "$3 has another SHA-256 sum"
    tar --extract --no-same-owner --strip-components=1 --file ../tarball
  fi
  for conf in misc/dkms.conf debian/drbd-dkms.dkms ''; do [ ! -e "$conf" ] || break; done
  [ -n "$conf" ] || die "$3 has no misc/dkms.conf: tarballs have it from DRBD 9.2.13 on"
  sed "s/#MODULE_VERSION#/$2/" "$conf" >../new/dkms.conf
  # The folder .git stays behind: in a checkout, DRBD never asks its patch server.
  mv drbd ../new/src/
  echo "$*" >../new/.hatui
  [ ! -e "/var/lib/dkms/drbd/$2" ] || dkms remove "drbd/$2" --all
  rm -rf "$target"
  sync -f ../new
  mv ../new "$target"
}

download() { # VERSION PACKAGE...
  local version=$1 offered apt=(apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends)
  shift
  "${apt[@]}" update || true
  offered=$("${apt[@]}" --simulate install "$@")
  [[ $offered = *[\(:]"$version"[!0-9.]* ]] || die "the repository has no version $version of $*: apt-cache policy $*"
  "${apt[@]}" --download-only install "$@"
  [[ "$* " != *'dkms '* ]] || is_trusted
}

build() { # VERSION KERNEL
  local code
  compgen -G "/var/lib/dkms/drbd/$1/$2/*/module/drbd.ko*" >/dev/null || {
    dkms build "drbd/$1" -k "$2" >/var/lib/dkms/hatui-build.log 2>&1 &
    follow $! "/var/lib/dkms/drbd/$1/build/make.log"
    wait $! && code=0 || code=$?
    cat /var/lib/dkms/hatui-build.log
    rm /var/lib/dkms/hatui-build.log
    [ "$code" = 0 ] || explain "$1"
  }
  is_trusted
}

# Prints the latest line of a log while a process runs. dkms itself prints only dots.
follow() { # PID LOG
  local line before=
  while kill -0 "$1" 2>/dev/null; do
    line=$(tail -n 1 "$2" 2>/dev/null) || true
    [ "$line" = "$before" ] || printf '%s\n' "${line:0:200}"
    before=$line
    sleep 1
  done
}

# Ends with the errors in the log of a build, the first one last: it is the cause of the others.
explain() { # VERSION
  local log=/var/lib/dkms/drbd/$1/build/make.log errors reason
  # DRBD explains in plain sentences why it has no patch for the kernel. The errors of make that follow say nothing about it.
  if reason=$(grep -a -m 1 -oE 'SPAAS is not reachable|spatch-as-a-service was disabled|=== pipestatus' "$log"); then
    grep -aiE 'spatch|spaas|curl:|problem |error' "$log" | tail -n 12
    case $reason in
      SPAAS*) die "build failed: the patch server spaas.drbd.io is not reachable; fix: allow it, or set \`proxy\` under [packages]" ;;
      ===*) die "build failed: spaas.drbd.io returned no patch for DRBD $1 on this kernel; fix: a later \`version\` under [drbd]" ;;
    esac
    reason=$(grep -a -m 1 -oE '(No local spatch|Local spatch|Problem )[^;]*' "$log") || true
    die "build failed: no patch for this kernel: ${reason%.}; fix: under [drbd]: patch-server = true"
  fi
  errors=$(grep -a -m 8 -iE '(error|fatal)[: ]|not found|no such file|no space' "$log" || tail -n 8 "$log") || true
  printf '%s\n' "$log:" "$errors"
  die "build failed: ${errors%%$'\n'*}"
}

# Whether the kernel loads what dkms builds.
is_trusted() {
  local first=''
  [ -e $key ] || first="$make_key; "
  [[ $(mokutil --sb-state 2>&1) != *'SecureBoot enabled'* ]] || [[ $(mokutil --test-key "$key" 2>&1) = *'already enrolled'* ]] ||
    die "Secure Boot would reject the module: ${first}mokutil --import $key, then reboot and confirm at the console"
}

install() { # VERSION KERNEL
  local found
  dkms install --force "drbd/$1" -k "$2"
  # The headers of Debian lack System.map, without which the installation skips this.
  depmod -a "$2"
  found=$(modinfo -k "$2" -F version drbd)
  [[ $found = "$1" || $found = "$1"-[0-9]* ]] || die "the kernel $2 would load DRBD $found, not $1"
  only_version "$1"
}

# A new kernel runs dkms twice, for its image and for its headers. The second run would install another version over the first.
only_version() { # VERSION
  local mark source
  for mark in /usr/src/drbd-*/.hatui; do
    [ -e "$mark" ] || continue
    source=${mark%/*}
    sed -i '/^AUTOINSTALL=$/d' "$source/dkms.conf"
    [ "$source" = "/usr/src/drbd-$1" ] || sed -i '$a AUTOINSTALL=' "$source/dkms.conf"
  done
}

load() { # VERSION
  local holder
  if [ -e /sys/module/drbd ]; then
    for holder in /sys/module/drbd/holders/*; do [ ! -e "$holder" ] || rmmod "${holder##*/}"; done
    rmmod drbd
  fi
  modprobe drbd || die "DRBD $1 cannot be loaded; with Secure Boot: mokutil --import $key, then reboot"
  [[ $1 != 9.* ]] || modprobe drbd_transport_tcp
}

check() { # DISK
  local bitmap consistent primary
  IFS=: read -r _ bitmap _ _ consistent _ primary _ < <(drbdmeta 1000000 v08 "$1" internal get-gi)
  [[ $bitmap = 0000000000000000 && $consistent$primary = 10 ]] || die "$1 is not equal to the other copy: nothing was converted"
}

convert() { # DISK
  # On metadata of DRBD 9, the last command would create new metadata: the first one fails there. The minor is not in use.
  drbdmeta 1000000 v08 "$1" internal apply-al
  drbdmeta --force 1000000 v09 "$1" internal create-md 1
}

case $1 in git | tarball) fetch "$@" ;; download | build | install | load | check | convert) "$@" ;; *) exit 64 ;; esac
