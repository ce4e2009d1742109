# shellcheck shell=sh
# The watcher for a CIB in a file: NODE NONCE FEED. It sends each document once, then beats until its input is closed.
node=$1 nonce=$2 feed=$3
frame() {
  kind=$1
  shift
  out=$("$@" 2>/dev/null </dev/null)
  printf '@hatui %s %s rc=%d bytes=%d\n%s\n' "$nonce" "$kind" $? ${#out} "$out"
}
printf '@hatui %s hello v=1 feed=%s uid=0 host=%s node=%s pid=%d\n' "$nonce" "$feed" "$node" "$node" $$
if [ "$feed" = pacemaker ]; then
  frame cib cibadmin -Q -n
  frame options cibadmin -Q -o crm_config
  frame attributes cibadmin -Q -o nodes
  frame constraints cibadmin -Q -o constraints
  frame 'document ms=0' crm_mon -1 --output-as=xml -r -R --fence-history=0
fi
while timeout 2 cat >/dev/null; [ $? = 124 ]; do printf '@hatui %s beat\n' "$nonce"; done
