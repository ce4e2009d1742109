# The first part of each program that answers once in frames. The nonce is its first argument. Needs POSIX sh.
nonce=$1
# say HEAD
say() { printf '@hatui %s %s\n' "$nonce" "$1"; }
# frame HEAD PAYLOAD. The length is in bytes, because the programs run with LC_ALL=C.
frame() { printf '@hatui %s %s bytes=%d\n%s\n' "$nonce" "$1" "${#2}" "$2"; }
