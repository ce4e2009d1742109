# Writes numbered records to a file on the replicated volume: hatui-proof MOUNT. Prints the last number that is there, then each
# new one when it is on the disk. Ends with its standard input.
file=$1/.hatui-proof
# While this is its directory, the volume stays mounted.
last=$(cd "$1" && mountpoint -q "$PWD" && : >>.hatui-proof && tail -n 1 .hatui-proof) || { echo "$1 is not mounted" >&2; exit 69; }
case $last in '' | *[!0-9]*) last=0 ;; esac
echo "$last"
while read -r -t 0.3 _; [ $? -gt 128 ]; do
  last=$((last + 1))
  # `nocreat`: after the volume is unmounted, no file is left below its mount point.
  echo "$last" | dd of="$file" oflag=append conv=nocreat,notrunc,fsync status=none || exit 74
  echo "$last"
done
