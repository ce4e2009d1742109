# Makes a cloud image with the installer of Debian or Ubuntu, without a question. Written by hatui.
#   install-image ISO POOL IMAGE BYTES NETWORK kvm|qemu [debian|ubuntu]
# Standard input has the answers for the installer: a preseed file for Debian, a NoCloud disk for Ubuntu.
# The image gets its name last. After a failure, the last line is the reason. Members of the group libvirt can run this.
set -euo pipefail
iso=$1 pool=$2 image=$3 size=$4 network=$5 kind=$6 system=${7:-debian}
export LIBVIRT_DEFAULT_URI=qemu:///system
name=${image%.*} new=$image.new
die() { printf '%s\n' "$2" >&2; exit "$1"; }
[[ $system = debian || $system = ubuntu ]] || die 64 "no installer for $system: expected debian or ubuntu"
[ -r "$iso" ] || die 66 "cannot read the installer $iso"

work=$(mktemp -d)
path() { virsh -q vol-path --pool "$pool" "$1"; }
clean() {
  virsh -q destroy "$name" || true
  for part in new console seed iso kernel initrd; do virsh -q vol-delete --pool "$pool" "$image.$part" || true; done
} >/dev/null 2>&1
trap 'clean; rm -rf "$work"' EXIT
trap 'exit 1' HUP INT PIPE TERM
# With both volumes, the host stopped while it copied one to the other.
if path "$new" >/dev/null 2>&1; then virsh -q vol-delete --pool "$pool" "$image" >/dev/null 2>&1 || true; fi
clean
cat >"$work/answers"

# Runs virsh. It ends its errors with an empty line, which would hide the reason.
change() { virsh -q "$@" >/dev/null 2>"$work/errors" || die 1 "$(grep . "$work/errors")"; }
# Copies the file $2 to the volume for the part $1. QEMU may run as a user who cannot reach the file.
upload() {
  change vol-create-as "$pool" "$image.$1" "$(stat -L -c %s "$2")" --allocation 0 --format raw
  change vol-upload --pool "$pool" "$image.$1" "$2"
}

if [ "$system" = debian ]; then
  mv "$work/answers" "$work/preseed.cfg"
  options=(
    --location "$iso,kernel=install.amd/vmlinuz,initrd=install.amd/initrd.gz" --initrd-inject "$work/preseed.cfg" --noreboot
    --extra-args 'auto=true priority=critical DEBIAN_FRONTEND=text mitigations=off console=ttyS0 --- console=ttyS0'
  )
else
  command -v xorriso >/dev/null || die 69 "not installed: xorriso"
  for file in vmlinuz initrd; do
    xorriso -osirrox on -indev "stdio:$iso" -extract "/casper/$file" "$work/$file" >/dev/null 2>&1 ||
      die 65 "$iso has no casper/$file: expected the live-server ISO of Ubuntu"
  done
  echo "copying the installer to the pool $pool"
  upload seed "$work/answers"
  upload kernel "$work/vmlinuz"
  upload initrd "$work/initrd"
  upload iso "$iso"
  options=(
    --disk "path=$(path "$image.seed"),format=raw,bus=virtio,readonly=on"
    --disk "path=$(path "$image.iso"),format=raw,device=cdrom"
    --boot "kernel=$(path "$image.kernel"),initrd=$(path "$image.initrd"),kernel_args=autoinstall console=ttyS0"
    # A reboot would start the installer again.
    --import --events on_reboot=destroy
  )
fi
change vol-create-as "$pool" "$new" "$size" --format qcow2
# Only root can read the logs of libvirt, so the console goes to a volume.
change vol-create-as "$pool" "$image.console" 0 --format raw
disk=$(path "$new")
pools=$(virsh -q pool-list --all --name)
code=0
virt-install --name "$name" --transient --virt-type "$kind" --machine pc --memory 2048 --vcpus $(($(nproc) > 1 ? 2 : 1)) --osinfo debian11 \
  --disk "path=$disk,format=qcow2,bus=virtio,cache=unsafe" --network "network=$network,model=virtio" "${options[@]}" \
  --graphics none --serial "pty,log.file=$(path "$image.console"),log.append=on" --noautoconsole --quiet 2>"$work/errors" || code=$?
# virt-install defines a pool for the folder of the ISO, and without root one for the kernel. Their files stay.
for one in $(virsh -q pool-list --all --name | grep -vxF "$pools"); do
  case $(virsh pool-dumpxml "$one") in
    *"<path>${iso%/*}</path>"* | *"<path>/var/lib/libvirt/boot</path>"*) virsh -q "pool-destroy $one; pool-undefine $one" ;;
  esac
done
[ $code = 0 ] || { cat "$work/errors"; grep -m 1 ERROR "$work/errors"; exit 1; }

# The lines of the console, without control sequences, and without the status bar that Debian's installer draws each minute.
bar='\[[^][]*\([0-9]\*[a-z]+\)[^][]*\]\[[^][]*\]'
console=$work/console
read_console() {
  virsh -q vol-download --pool "$pool" "$image.console" "$work/raw" >/dev/null 2>&1 || return 0
  LC_ALL=C sed -E -e 's/\x1b[[(][0-9;?]*[A-Za-z]//g' -e "s/$bar//g" "$work/raw" | tr -d '\000-\010\013-\037' |
    grep -a '[a-z]' >"$console" || true
}
: >"$console"
has() { grep -aqE "$1" "$console"; }
last() { grep -aE "$1" "$console" | tail -n 1 | cut -c -300 || true; }
is_running() { virsh -q domstate "$name" >/dev/null 2>&1; }

# The commands of the answers print the marks `hatui-...`. Ubuntu's installer also prints the commands, so only the start of a line counts.
failed='^hatui-failed$|^An error occurred\. Press enter'
no_medium='Unable to find a medium containing a live file system'
no_answers='Continue in rich mode'
question='^Continue with autoinstall\?'
panic='Kernel panic - not syncing'
# On a slow host, Ubuntu's installer prints its question, and goes on without an answer.
is_asking() {
  if [ "$system" = ubuntu ]; then
    [[ $(last "$question|^ *(start|finish): ") =~ $question ]]
  else
    [[ $(last .) =~ Prompt:|Press\ enter ]]
  fi
}
# The installer makes progress while its console or its disk changes. The limits count the looks without any, one each 5 s.
question_limit=36 idle_limit=360
before='' progress='' idle=0
while is_running && [ $idle -lt $idle_limit ]; do
  read_console
  if has "$panic"; then break; fi
  if [ "$system" = ubuntu ] && has "$failed|$no_medium|$no_answers"; then break; fi
  line=$(last .)
  [ "$line" = "$before" ] || printf '%s\n' "$line"
  before=$line
  state="$(wc -c <"$console") $(virsh -q vol-info --bytes --pool "$pool" "$new" 2>&1 || true)"
  if [ "$state" = "$progress" ]; then idle=$((idle + 1)); else idle=0 progress=$state; fi
  if [ $idle -ge $question_limit ] && is_asking; then break; fi
  sleep 5
done
is_running && is_off=no || is_off=yes
read_console

# The title of an error, else the line that introduces the choices.
debian_question() {
  last '^!! ERROR: ' | cut -c 11- | grep -a . || last '^[A-Z].*[:?] *$' | sed 's/: *$//' | grep -a . || last .
}
# Prints why the image is not complete; nothing if it is.
reason() {
  if has '^hatui-reason: .*No space left on device'; then
    echo "no space left on the disk of $((size >> 20)) MiB; fix: increase \`disk\` in [machines]"
  elif has '^hatui-reason: .'; then
    last '^hatui-reason: .' | cut -d ' ' -f 2-
  elif has "$failed"; then
    # The installer failed before it had the commands, or they found no reason.
    grep -avE '^hatui-|subiquity/Error|^ +running |^\[' "$console" | grep -aE -m 1 -B 1 '^An error occurred' | sed -n '1{/^An error/!p}' |
      grep -a . || echo "the installer failed"
  elif has "$panic"; then
    last "$panic"
  elif has "$no_medium"; then
    echo "the installer did not find its ISO"
  elif has "$no_answers"; then
    echo "the installer did not find its answers"
  elif [[ $is_off = no && $idle -ge $idle_limit ]]; then
    echo "no progress for $((idle_limit / 12)) min, at: $(last .)"
  elif [[ $is_off = no && $system = ubuntu ]]; then
    echo "the installer asks: $(last "$question")"
  elif [ "$is_off" = no ]; then
    echo "the installer asks: $(debian_question)"
  elif ! has 'reboot: Power down' || { [ "$system" = ubuntu ] && ! has '^hatui-installed$'; }; then
    echo "the machine stopped early, at: $(last .)"
  fi
}
why=$(reason)
if [ -n "$why" ]; then
  grep -avE '^hatui-failed$|subiquity/Error|^ +running ' "$console" | tail -n 20 | sed -E 's/^hatui-(log|reason): //' | cut -c -300 || true
  die 1 "the installation did not finish: $why"
fi

if [ -w "${disk%/*}" ] && [ -r "$disk" ]; then
  sync "$disk"
  mv "$disk" "${disk%.new}"
  change pool-refresh "$pool"
else
  # libvirt cannot rename a volume. It completes the copy or deletes it, even if this program ends first.
  echo "copying the image"
  trap '' HUP INT PIPE TERM
  change vol-clone --pool "$pool" "$new" "$image"
  sync
fi
