# Sets up the namespaces of a Sandbox, prints `ready`, and waits for the end of its input.
# shellcheck shell=bash
set -euo pipefail

# With `bind`, only the mount in this namespace becomes read-only, not the file system of the host.
mounts=$(findmnt --raw --noheadings --output TARGET)
refused=()
while read -r escaped; do
  printf -v at %b "$escaped"
  mount --internal-only --no-mtab -o remount,bind,ro "$at" 2>/dev/null || refused+=("$at")
done <<<"$mounts"
# A mount that another one covers cannot be changed, but no path leads to it either.
for at in "${refused[@]}"; do
  [ ! -w "$at" ] || { echo "sandbox: cannot make $at read-only" >&2; exit 1; }
done

mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
# A layer hides the mounts below it. So /usr/bin has none, because tests/lab/rust-tools mounts other coreutils there.
for at in /etc /tmp /usr/sbin /var/lib /var/log /var/tmp; do
  mkdir -p "/run/new$at" "/run/work$at"
  chmod --reference="$at" "/run/new$at"
  mount -t overlay overlay -o "lowerdir=$at,upperdir=/run/new$at,workdir=/run/work$at" "$at"
done
: >/run/loops

echo ready
# While bash waits for a child, it also reaps the orphans.
cat >/dev/null
# The kernel frees a disk that is still mounted when the namespace ends.
xargs --no-run-if-empty losetup --detach </run/loops
