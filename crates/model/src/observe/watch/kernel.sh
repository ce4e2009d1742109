# shellcheck shell=bash disable=SC1007,SC2034,SC2086
# Sets kernel: the newest one that is installed, or nothing. `ls -v` would put 427.el9 after 427.13.1.el9.
newest_kernel() {
  kernel= highest=
  set +f
  set -- /boot/vmlinuz-[1-9]*
  set -f
  for image; do
    name=${image##*/vmlinuz-} numbers=${name%%.el[0-9]*}
    # The digits of a flavour, as in -amd64, are no part of the version.
    numbers=${numbers%%-[a-z]*}
    [ -e "/lib/modules/$name/modules.dep" ] || continue
    printf -v rank '%12s' ${numbers//[!0-9]/ }
    [[ $rank < $highest ]] || kernel=$name highest=$rank
  done
}
