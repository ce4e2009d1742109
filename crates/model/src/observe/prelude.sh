# The first part of each program that answers once in frames. The nonce is its first argument. Needs POSIX sh.
nonce=$1
# say HEAD
say() { printf '@hatui %s %s\n' "$nonce" "$1"; }
# frame HEAD PAYLOAD. The length is in bytes, because the programs run with LC_ALL=C.
frame() { printf '@hatui %s %s bytes=%d\n%s\n' "$nonce" "$1" "${#2}" "$2"; }
# by_sudo COMMAND... A refused `sudo -n` can count as a failed login, so none is made outside sudo's rules.
by_sudo() {
  [ -z "${HATUI_SUDO_RULES-}" ] || printf '%s\n' "$*" | grep -Eq -- "$HATUI_SUDO_RULES" 2>/dev/null
  case $? in 1) echo 'sudo: a password is required' >&2; return 1 ;; esac
  sudo -n "$@"
}
