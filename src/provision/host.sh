# The facts of a libvirt host, besides those of every machine: hatui-facts NONCE NAMES ADDRESSES UNITS PACKAGES AGENTS POOL
# NETWORK VOLUMES.
# Only what belongs to this cluster is asked for, all in one call: a host can have hundreds of machines.
pool=$7 network=$8 volumes=${9//,/ }
host() {
  local line about= value state= cluster= key= version= disks= bridge= kvm=no connected= made= active= folder= name questions
  keys
  case $names$pool$network$volumes in *[!A-Za-z0-9\ /._+:@=-]*) unread libvirt 'unusual names'; return ;; esac
  questions="echo @libvirt; uri; domcapabilities --virttype kvm; echo @network; net-info $network;"
  questions+=" echo @pool; pool-info $pool; pool-dumpxml $pool;"
  for name in $volumes; do questions+=" echo @volume $name; vol-info --bytes $name --pool $pool;"; done
  for name in $names; do questions+=" echo @domain $name; domstate $name; domblklist $name; metadata $name https://hatui.dev/provision;"; done
  said=$(timeout -k 1 20 virsh -c qemu:///system "$questions echo @end" 2>/dev/null </dev/null)
  while read -r line; do
    case $about,$line in
      domain*,@*)
        if [ -n "$state" ]; then
          case $state in 'shut off'|crashed) value=no ;; *) value=yes ;; esac
          tell "$key" domain name="${about#* }" running=$value cluster="$cluster" version="$version" disks="${disks#,}"
        fi
        state= cluster= key= version= disks= ;;
    esac
    case $about,$line in
      *,@*) about=${line#@} ;;
      libvirt,qemu*) connected=yes ;;
      libvirt,*'<domain>kvm</domain>'*) kvm=yes ;;
      network,Bridge:*) bridge=${line##* } ;;
      pool,State:*running) active=yes ;;
      pool,'<path>'*) folder=${line#<path>} folder=${folder%</path>*} ;;
      volume*,Capacity:*) value=${line#*: } value=${value// /}; say volume name="${about#* }" size="${value%bytes}" ;;
      domain*,'<machine '*)
        [[ $line =~ \ cluster=[\"\']([^\"\']*) ]] && cluster=${BASH_REMATCH[1]} made=yes
        [[ $line =~ \ version=[\"\']([0-9]+) ]] && version=${BASH_REMATCH[1]}
        [[ $line =~ \ host-key=[\"\']([^\"\']*) ]] && key=${BASH_REMATCH[1]} ;;
      domain*,vd?\ *) disks+=,${line%% *}:${line##*/} ;;
      domain*,?*) [ -n "$state" ] || state=$line ;;
    esac
  done < <(printf '%s\n' "$said")
  if [ -z "$connected" ] || [ "$about" != end ]; then
    ask virsh -c qemu:///system uri
    unread libvirt "$said"
    return
  fi
  # Without their disks, machines would look unfinished, and be made again.
  if [ -n "$made" ] && [ -z "$active" ]; then
    unread libvirt "the storage pool $pool is off or missing: virsh pool-start $pool"
    return
  fi
  [ -z "$active" ] || tell "$folder" pool
  # Without these features of the processor, /dev/kvm is paravirtual, and boots no stock kernel.
  [ "$HOSTTYPE" != x86_64 ] || grep -qwE 'vmx|svm' /proc/cpuinfo || kvm=no
  say kvm works=$kvm
  # The addresses of the bridge itself: an inactive network has none.
  [ -n "$bridge" ] || return
  ask ip -o addr show dev "$bridge"
  while read -r _ _ _ value _; do
    case $value in fe80:*) ;; */*) say network net="$value" ;; esac
  done < <(printf '%s\n' "$said")
}
# The keys of nodes, with the forced command that hatui gives them.
keys() {
  local line name key form='^restrict,pty,command="/usr/local/sbin/hatui-fence serve ([^"]*)" (ssh-ed25519 [A-Za-z0-9+/=]+) '
  [ -r ~/.ssh/authorized_keys ] || return
  while read -r line; do
    [[ $line =~ $form ]] || continue
    key=${BASH_REMATCH[2]}
    for name in ${BASH_REMATCH[1]}; do tell "$key" key node="$name"; done
  done <~/.ssh/authorized_keys
}
