# shellcheck shell=bash
# The system below the layers of each node: the files of this host, or a suite of Debian.

# choose_systems SUITE[,SUITE...]: one for each node; the last one also for the remaining nodes.
choose_systems() {
  local name suite=host
  local -a suites
  IFS=, read -r -a suites <<<"$1"
  for name in $(node_names); do
    suite=${suites[$(number_of "$name") - 1]:-$suite}
    "$LAB_HOME/debian-root" "$suite" >"$RUN/$name.system" || return 1
  done
}

system_of() { cat "$RUN/$1.system"; }

# The owner of Pacemaker's files as UID:GID. Each system has its own numbers.
cluster_owner() { grep '^hacluster:' "$(system_of "$1")/etc/passwd" | cut -d: -f3,4; }

# The newest schema that all nodes have, as in a cluster that the oldest one has founded.
common_schema() {
  local name
  for name in $(node_names); do
    basename -s .rng "$(system_of "$name")"/usr/share/pacemaker/pacemaker-[0-9]*.rng | sort -V | tail -n 1
  done | sort -V | sed -n 1p
}

# Rewrites the XML on standard input for the schemas of Pacemaker 2.0, which lack the roles Promoted and Unpromoted.
with_known_roles() {
  case $(common_schema) in
    pacemaker-3.[0-6]) sed 's/"Promoted"/"Master"/g; s/"Unpromoted"/"Slave"/g' ;;
    *) cat ;;
  esac
}
