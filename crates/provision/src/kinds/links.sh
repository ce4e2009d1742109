# Prints the first link to a directory that would lead out of a copy: to another place, or back to the original, as an absolute
# link does, or one that names the directory.
outside_link() { # DIRECTORY SECONDS: 0 for no limit
  local real link target
  real=$(readlink -m -- "$1")
  while IFS= read -r -d '' link && IFS= read -r -d '' target; do
    [[ $(readlink -m -- "$1/$link")/ = "$real"/* && $target != /* &&
      $(realpath -ms -- "/hatui-copy/$link/../$target")/ = /hatui-copy/* ]] || { echo "$1/$link"; return; }
  done < <(timeout "$2" find -H "$1" -mindepth 1 -type l -xtype d -printf '%P\0%l\0')
}
