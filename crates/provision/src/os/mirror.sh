# The facts about the mirror of Debian or Ubuntu, for facts.sh and host.sh.
# HATUI_MIRROR and HATUI_PROXY are those of the cluster file. Without HATUI_ASKS_MIRROR, no request is sent.

# Reports the source lists of the distribution, and asks their mirror for the release of this node.
apt_sources() {
  local file url first='' release seconds=20
  for file in /etc/apt/sources.list.d/{ubuntu,debian}.sources /etc/apt/sources.list; do
    [ -r "$file" ] || continue
    while read -r url; do
      # sources.list can begin with the source of a vendor.
      if [[ $file = *.sources || ${url%/} =~ /(ubuntu|ubuntu-ports|debian|debian\.list)$ || ${url%/} = "${HATUI_MIRROR-}" ]]; then
        first=${first:-$url}
      fi
      # A login is a secret.
      [[ $url = *@* ]] || say apt-source file="$file" url="${url%/}"
    done < <(grep -E '^\s*(deb|URIs:)' "$file" | grep -oE '(https?|mirror\+file)://\S+')
  done
  [[ -n $first && (-n ${HATUI_MIRROR-} || $first = *.ubuntu.com/*) ]] || return
  # shellcheck source=/dev/null
  release=$(. /etc/os-release && echo "$ID/$VERSION_CODENAME")
  # The plan for a cluster that runs without a way to the internet must not be slow.
  [ ! -e /etc/corosync/authkey ] || seconds=2
  ask_mirror "$release" "$seconds"
}

# Reports whether the mirror has a release. Ubuntu moves a release to another server some time after its end.
ask_mirror() { # SYSTEM/CODENAME SECONDS
  local mirror=${HATUI_MIRROR:-http://archive.ubuntu.com/ubuntu} proxy=${HATUI_PROXY-} codename=${1#*/} state lts supported=''
  [[ -n ${HATUI_ASKS_MIRROR-} && $codename =~ ^[a-z]+$ && (-n ${HATUI_MIRROR-} || $1 = ubuntu/*) ]] && has curl || return
  [ -n "$proxy" ] || ! has apt-config || proxy=$(apt-config dump --format '%v%n' Acquire::http::Proxy | head -n 1)
  state=$(release_state "$mirror" "$codename" "$2" "$proxy")
  if [[ $state = missing && -z ${HATUI_MIRROR-} ]]; then
    state=$(release_state http://old-releases.ubuntu.com/ubuntu "$codename" 20 "$proxy")
    state=${state/current/ended}
    for lts in resolute/26.04 noble/24.04; do
      [ "$(release_state "$mirror" "${lts%/*}" "$2" "$proxy")" != current ] || { supported=${lts#*/}; break; }
    done
  fi
  say mirror state="$state" supported="$supported"
}

# The proxy is passed in the environment, because that of apt can contain a password.
release_state() { # MIRROR CODENAME SECONDS PROXY
  case $(http_proxy=$4 https_proxy=$4 curl -q -sIL -m "$3" -o /dev/null -w '%{http_code}' "$1/dists/$2/Release" </dev/null) in
    200) echo current ;;
    404 | 410) echo missing ;;
    *) echo unreachable ;;
  esac
}
