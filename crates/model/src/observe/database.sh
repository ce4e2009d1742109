# shellcheck shell=bash
# Asks one instance of a database about its replication, as the database's user, over its local socket. It only reads.
# Arguments: WANTED KIND USER PROGRAM, and those of the kind. A replica gets two seconds to reach the position WANTED.
# Prints lines KEY:VALUE. Exit code 77: the rights are missing, or the login was refused.
wanted=$1 kind=$2 user=$3 program=$4
shift 4
cd / || exit 1
refuse() { echo "$1" >&2; exit 77; }

as_user=(timeout -k 1 4)
if [[ $(id -un) != "$user" ]]; then
  ((EUID == 0)) || refuse "that needs root"
  IFS=: read -r _ _ uid gid _ HOME _ < <(getent passwd -- "$user") || refuse "there is no user $user"
  as_user+=(setpriv --reuid "$uid" --regid "$gid" --init-groups --)
fi

postgresql() { # SOCKET_FOLDER PORT
  local status
  export PGPORT=$2 PGUSER=$user PGDATABASE=postgres PGAPPNAME=hatui PGCONNECT_TIMEOUT=3
  export PGOPTIONS='-c default_transaction_read_only=on -c statement_timeout=3000'
  unset PGHOST PGHOSTADDR PGSERVICE
  [[ $1 != /* ]] || export PGHOST=$1
  "${as_user[@]}" "$program" -XAtqw -c "
    select unnest(case when pg_is_in_recovery()
      then array['role:slave', 'position:' || (greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'),
        'receiver:' || (select status from pg_stat_wal_receiver), 'replayed:' || (pg_last_wal_replay_lsn() - '0/0'),
        'paused:' || pg_is_wal_replay_paused(), 'delay:' || current_setting('recovery_min_apply_delay', true)]
      else array['role:master', 'position:' || (pg_current_wal_flush_lsn() - '0/0')] end)
    union all select 'synchronous_commit:' || current_setting('synchronous_commit')
    union all select 'awaited:' || current_setting('synchronous_standby_names')
    union all select 'sender:' || state || ' ' || sync_state || ' ' || application_name from pg_stat_replication"
  status=$?
  # 2 is any failed connection. If the server accepts connections, it has refused this one.
  ((status != 2)) || ! "${as_user[@]}" "${program%psql}pg_isready" -q || return 77
  return $status
}

controldata() { # DATA_FOLDER [LOCK_FILE]; the program can also be pg_ctl, beside which pg_controldata is
  export LC_ALL=C
  [[ $program != *pg_ctl ]] || program=${program%pg_ctl}pg_controldata
  [[ ! -e ${2-} ]] || echo locked:yes
  # After a reboot, another process can have the pid. A server works in its data folder.
  local pid
  ! read -r pid 2>/dev/null <"$1/postmaster.pid" || [[ ! /proc/$pid/cwd -ef $1 ]] || echo running:yes
  # A base backup has the control file of its primary.
  if [[ -f $1/backup_label ]]; then echo "Database cluster state: backup"; else "${as_user[@]}" "$program" -D "$1"; fi
}

lock() { # FILE
  "${as_user[@]}" "$program" -x "${1%/*}" || return
  if "${as_user[@]}" "$program" -e "$1"; then echo locked:yes; else echo locked:no; fi
}

galera() { # SOCKET
  [[ $program != mysql ]] || ! command -v mariadb >/dev/null || program=mariadb
  "${as_user[@]}" "$program" --protocol=socket ${1:+"--socket=$1"} "--user=$user" -NBe "show global status like 'wsrep%'" | tr '\t' :
  return "${PIPESTATUS[0]}"
}

redis() { # SOCKET CONFIGURATION
  local file=$2 password info save
  [[ -n $file ]] || for file in /etc/redis.conf /etc/redis/redis.conf; do [[ ! -f $file ]] || break; done
  password=$(sed -En 's/^\s*requirepass\s+(["'\'']?)(.*\S)\1\s*$/\2/p' -- "$file" 2>/dev/null | tail -n 1)
  password=${password#[\"\']} password=${password%[\"\']}
  [[ -z $password ]] || export REDISCLI_AUTH=$password
  info=$("${as_user[@]}" "$program" -s "$1" info replication) || return
  printf '%s\n' "$info"
  # It has this line only if writes need replicas.
  [[ $info != *min_slaves_good_slaves:* ]] || echo "needed:$("${as_user[@]}" "$program" -s "$1" config get min-replicas-to-write | tail -n 1)"
  # CONFIG can be renamed or forbidden. Its answer is the name, and then the value.
  save=$("${as_user[@]}" "$program" -s "$1" config get save 2>/dev/null)
  if [[ $save == save?[0-9]* ]]; then echo saves:yes; return; fi
  case $save:$("${as_user[@]}" "$program" -s "$1" info persistence 2>/dev/null) in
    *aof_enabled:1*) echo saves:yes ;;
    save:*aof_enabled:0*) echo saves:no ;;
  esac
}

ask() {
  case $kind in
    postgresql) postgresql "$@" ;;
    controldata) controldata "$@" ;;
    lock) lock "$@" ;;
    galera) galera "$@" ;;
    redis) redis "$@" ;;
  esac </dev/null
}

for pause in 0.2 0.6 1.2 ''; do
  answer=$(ask "$@") || exit
  [[ -n $pause && $answer =~ (position|master_repl_offset):([0-9]{1,18}) && ${BASH_REMATCH[2]} -lt $wanted ]] || break
  sleep "$pause"
done
printf '%s\n' "$answer"
