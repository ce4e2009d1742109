# shellcheck shell=bash
# Real databases that replicate themselves, for the sets `paf`, `pgsql`, `redis` and `galera`: their setup, their troubles, and a client.

DB_ADDRESS=10.77.0.100
PG_CONFIG=/etc/lab-postgresql
PG_DATA=/var/lib/postgresql/lab

database() { cat "$RUN/database" 2>/dev/null; }
need_database() { database >/dev/null || die "this lab has no database: up --set paf|pgsql|redis|galera"; }

pg_programs() { # pg_programs SYSTEM: the folder of its newest PostgreSQL
  local versions=("$1"/usr/lib/postgresql/*/bin/initdb) newest
  newest=$(printf '%s\n' "${versions[@]#"$1"}" | sort -V | tail -n 1)
  printf '%s' "${newest%/*}"
}
node_pg_programs() { pg_programs "$(system_of ha-node-1)"; }

# The CIB

operations() { # operations RESOURCE ACTION=TIMEOUT...
  local rsc=$1 p
  shift
  printf '<operations>\n'
  for p in "$@"; do printf '<op id="%s-%s" name="%s" interval="0" timeout="%s"/>\n' "$rsc" "${p%=*}" "${p%=*}" "${p#*=}"; done
  printf '<op id="%s-monitor-promoted" name="monitor" interval="5s" timeout="20s" role="Promoted"/>\n' "$rsc"
  printf '<op id="%s-monitor-unpromoted" name="monitor" interval="6s" timeout="20s" role="Unpromoted"/>\n' "$rsc"
  printf '</operations>'
}

database_resources() { # database_resources RESOURCE AGENT CONTENT [PRIMARIES]
  properties dc-deadtime=2s stonith-enabled=true
  printf '<resources>\n'
  fence_devices
  printf '<clone id="%s-clone">' "$1"
  nvpairs meta_attributes "$1-clone" promotable=true "promoted-max=${4:-1}" notify=true
  printf '<primitive id="%s" class="ocf" provider="heartbeat" type="%s">%s</primitive></clone>\n' "$1" "$2" "$3"
  printf '<primitive id="db-ip" class="ocf" provider="heartbeat" type="IPaddr2">'
  nvpairs instance_attributes db-ip "ip=$DB_ADDRESS" cidr_netmask=24 nic=mgmt
  printf '%s</primitive></resources>\n' "$(monitor db-ip 5s)"
}

# The address stays until the demotion is done, so that the standbys receive all that the primary wrote.
set_paf() {
  printf '<configuration>'
  database_resources pgsqld pgsqlms "$(
    nvpairs instance_attributes pgsqld "bindir=$(node_pg_programs)" "pgdata=$PG_CONFIG" "datadir=$PG_DATA" pghost=/tmp
    operations pgsqld start=60s stop=60s promote=30s demote=120s notify=60s
  )"
  cat <<END
<constraints>
<rsc_colocation id="db-ip-with-pgsqld" rsc="db-ip" with-rsc="pgsqld-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="promote-then-db-ip" first="pgsqld-clone" first-action="promote" then="db-ip" then-action="start" kind="Mandatory" symmetrical="false"/>
<rsc_order id="demote-then-db-ip" first="pgsqld-clone" first-action="demote" then="db-ip" then-action="stop" kind="Mandatory" symmetrical="false"/>
</constraints>
<rsc_defaults>$(nvpairs meta_attributes rsc-options resource-stickiness=10 migration-threshold=5)</rsc_defaults>
</configuration>
END
}

set_pgsql() {
  local mode=async
  [ -z "${LAB_SYNCHRONOUS:-}" ] || mode=sync
  printf '<configuration>'
  database_resources pgsql pgsql "$(
    nvpairs instance_attributes pgsql "pgctl=$(node_pg_programs)/pg_ctl" "psql=$(node_pg_programs)/psql" "pgdata=$PG_DATA" socketdir=/tmp \
      tmpdir=/var/lib/postgresql/tmp "rep_mode=$mode" "node_list=$(member_names | xargs)" "master_ip=$DB_ADDRESS" restore_command=false \
      primary_conninfo_opt=connect_timeout=2 xlog_check_count=1
    operations pgsql start=60s stop=60s promote=60s demote=60s notify=60s
  )"
  cat <<END
<constraints>
<rsc_colocation id="db-ip-with-pgsql" rsc="db-ip" with-rsc="pgsql-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="promote-then-db-ip" first="pgsql-clone" first-action="promote" then="db-ip" then-action="start" kind="Mandatory" symmetrical="false"/>
<rsc_order id="demote-then-db-ip" first="pgsql-clone" first-action="demote" then="db-ip" then-action="stop" kind="Optional" symmetrical="false"/>
</constraints>
<rsc_defaults>$(nvpairs meta_attributes rsc-options resource-stickiness=100 migration-threshold=1)</rsc_defaults>
</configuration>
END
}

set_galera() {
  printf '<configuration>'
  database_resources galera galera "$(
    nvpairs instance_attributes galera "wsrep_cluster_address=gcomm://$(member_names | paste -sd,)" enable_creation=true
    operations galera start=120s stop=120s promote=180s demote=120s
  )" "$(member_count)" | sed 's/name="notify" value="true"/name="notify" value="false"/'
  cat <<END
<constraints>
<rsc_colocation id="db-ip-with-galera" rsc="db-ip" with-rsc="galera-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="promote-then-db-ip" first="galera-clone" first-action="promote" then="db-ip" then-action="start" kind="Optional"/>
</constraints>
<rsc_defaults>$(nvpairs meta_attributes rsc-options resource-stickiness=100)</rsc_defaults>
</configuration>
END
}

# All instances get the same score. The constraint `first-primary` decides, and is deleted once it has.
set_redis() {
  printf '<configuration>'
  database_resources redis redis "$(
    nvpairs instance_attributes redis config=/etc/redis/redis.conf
    operations redis start=30s stop=30s promote=30s demote=30s notify=30s
  )"
  cat <<END
<constraints>
<rsc_location id="first-primary" rsc="redis-clone" role="Promoted" node="ha-node-1" score="100"/>
<rsc_colocation id="db-ip-with-redis" rsc="db-ip" with-rsc="redis-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="promote-then-db-ip" first="redis-clone" first-action="promote" then="db-ip" then-action="start" kind="Mandatory"/>
</constraints>
<rsc_defaults>$(nvpairs meta_attributes rsc-options resource-stickiness=100)</rsc_defaults>
</configuration>
END
}

# PostgreSQL

as_postgres() { in_node "$1" env -C / "PATH=$(node_pg_programs):$NODE_PATH" PGHOST=/tmp setpriv --reuid postgres --regid postgres --init-groups "${@:2}"; }
node_sql() { ask_node "$1" "$(node_pg_programs)/psql" -XAtq -h /tmp -U postgres -c "$2"; }

postgresql_conf() {
  cat <<END
data_directory = '$PG_DATA'
listen_addresses = '*'
unix_socket_directories = '/tmp'
shared_buffers = 16MB
logging_collector = on
wal_keep_size = 128MB
wal_retrieve_retry_interval = 500ms
hot_standby_feedback = on
hba_file = '$PG_CONFIG/pg_hba.conf'
END
  # The agent pgsql sets these itself.
  [ "$(database)" = paf ] || return 0
  printf "primary_conninfo = 'host=%s application_name=%s connect_timeout=2'\n" "$DB_ADDRESS" "$1"
  [ -z "${LAB_SYNCHRONOUS:-}" ] || printf "synchronous_standby_names = 'ANY %s (*)'\n" "$LAB_SYNCHRONOUS"
}

# No instance may replicate from itself. Written in place on the disk, so also for a node that is off.
write_pg_hba() {
  local name
  {
    printf 'host replication all %s/32 reject\n' "$DB_ADDRESS"
    for name in $(node_names); do
      [[ $name != "$1" && ! -e $RUN/$name.broken ]] || printf 'host replication all 10.77.0.1%s/32 reject\n' "$(number_of "$name")"
    done
    printf 'host all,replication all 10.77.0.0/24 trust\nlocal all all trust\n'
  } >"$(disks)/$1/upper$PG_CONFIG/pg_hba.conf"
}
reload_pg_hba() {
  local name
  for name in $(node_names); do
    write_pg_hba "$name"
    node_sql "$name" 'select pg_reload_conf()' >/dev/null 2>&1 || true
  done
}

# All instances begin as copies of one that was shut down.
prepare_postgresql() {
  local name
  for name in $(member_names); do
    in_node "$name" test -x /usr/lib/ocf/resource.d/heartbeat/pgsqlms -a -x "$(node_pg_programs)/initdb" ||
      { warn "$name lacks PAF, or the PostgreSQL of ha-node-1"; return 1; }
  done
  for name in $(node_names); do
    postgresql_conf "$name" | in_node "$name" install -D -m 644 /dev/stdin "$PG_CONFIG/postgresql.conf" || return 1
    in_node "$name" touch "$PG_CONFIG"/pg_{hba,ident}.conf
    write_pg_hba "$name"
  done
  as_postgres ha-node-1 initdb --no-sync --auth=trust "$PG_DATA" >/dev/null || return 1
  as_postgres ha-node-1 postgres --single -D "$PG_DATA" postgres <<<'create table rows (run bigint, number int)' >/dev/null 2>&1 || return 1
  for name in $(member_names | tail -n +2); do
    in_node ha-node-1 tar -c -C / "${PG_DATA#/}" | in_node "$name" tar -x -C / || return 1
    as_postgres "$name" touch "$PG_DATA/standby.signal" || return 1
  done
}

# The score says which instance is promoted.
prepare_paf() { prepare_postgresql && in_node ha-node-1 crm_attribute --node ha-node-1 --name master-pgsqld --update 1; }

prepare_pgsql() {
  local name state=LATEST
  prepare_postgresql || return 1
  for name in $(member_names); do
    as_postgres "$name" cp "$PG_CONFIG/postgresql.conf" "$PG_DATA/" || return 1
    in_node ha-node-1 crm_attribute --node "$name" --name pgsql-data-status --update "$state" || return 1
    state=DISCONNECT
  done
}
pgsql_is_published() { [[ $(ask_node "$1" crm_attribute --node "$1" --name pgsql-data-status --query --quiet) =~ LATEST|STREAMING ]]; }

paf_streams() { [ "$(paf_ask "select count(*) from pg_stat_replication where application_name = '$1' and state = 'streaming'")" = 1 ]; }
paf_is_standby() { [ "$(node_sql "$1" 'select pg_is_in_recovery()' 2>/dev/null)" = t ]; }
# PAF scores a standby at the next monitor of the primary.
paf_has_score() { [ "$(ask_node "$1" crm_attribute --node "$1" --name master-pgsqld --query --quiet)" -gt 1 ]; }

paf_break() {
  touch "$RUN/$1.broken"
  reload_pg_hba
  wait_for 10 "$1 to lose its link" paf_drop_sender "$1"
}
paf_drop_sender() { [ "$(paf_ask "select count(pg_terminate_backend(pid)) from pg_stat_replication where application_name = '$1'")" = 0 ]; }
signal_receiver() { ask_node "$2" pkill "-$1" -u postgres -f '^postgres: walreceiver'; }
paf_stall() { signal_receiver STOP "$1" || die "$1 has no WAL receiver"; }
paf_repair() {
  rm -f "$RUN/$1.broken"
  reload_pg_hba
  signal_receiver CONT "$1" || true
}
# PAF takes a fresh backup for a crashed primary, until it has once been started and shut down.
paf_rebuild() {
  node_pid "$1" >/dev/null
  ! in_node "$1" pgrep -x postgres >/dev/null || die "PostgreSQL runs on $1: stop it first, as with a standby of the node"
  # shellcheck disable=SC2016
  as_postgres "$1" sh -ec 'rm -rf "$1.new"
    pg_basebackup --host "$3" --pgdata "$1.new" --checkpoint fast --no-sync
    rm -rf "$1"
    mv "$1.new" "$1"
    touch "$1/standby.signal"
    pg_ctl --silent -D "$2" --log /dev/null -o "-c primary_conninfo=" start
    pg_ctl --silent -D "$2" stop' sh "$PG_DATA" "$PG_CONFIG" "$DB_ADDRESS" || die "$1 was not rebuilt"
}

paf_ask() { in_switch_net timeout 2 "${HOST_PSQL:-$(pg_programs /)/psql}" -XAtq -h "$DB_ADDRESS" -p 5432 -U postgres -d postgres -c "$1"; }
paf_put() { paf_ask "insert into rows values ($1, $2)"; }
paf_rows() { paf_ask "select number from rows where run = $1"; }
paf_serves() { [ "$(paf_ask 'select pg_is_in_recovery()')" = f ]; }

# Redis

node_redis() { ask_node "$1" redis-cli -e -s /run/redis/redis.sock "${@:2}"; }

prepare_redis() {
  local name
  for name in $(member_names); do
    in_node "$name" test -x /usr/bin/redis-server || { warn "$name lacks Redis"; return 1; }
    in_node "$name" install -m 644 /dev/stdin /etc/redis/redis.conf <<'END' || return 1
protected-mode no
dir /var/lib/redis/lab
logfile /var/lib/redis/lab/redis.log
appendonly yes
repl-diskless-sync-delay 0
END
    in_node "$name" install -d -o redis -g redis /var/lib/redis/lab || return 1
  done
}

redis_streams() { [[ $(node_redis "$1" info replication) == *master_link_status:up* ]]; }
redis_is_standby() { [[ $(node_redis "$1" info replication 2>/dev/null) == *role:slave* ]]; }

redis_break() {
  node_redis "$1" config set masteruser nobody masterauth wrong >/dev/null
  node_redis "$1" client kill type master >/dev/null
}
redis_repair() { node_redis "$1" config set masteruser '' masterauth '' >/dev/null 2>&1 || true; }

redis_ask() { in_switch_net timeout 2 redis-cli -e -h "$DB_ADDRESS" "$@"; }
redis_put() { redis_ask sadd "rows-$1" "$2"; }
redis_rows() { redis_ask smembers "rows-$1"; }
redis_serves() { [[ $(redis_ask info replication) == *role:master* ]]; }

# Galera

# The first node has a database with the table. The others fetch it when they join.
prepare_galera() {
  local name small=(--no-defaults --user=mysql --datadir=/var/lib/mysql --innodb-log-file-size=8M --innodb-use-native-aio=0)
  for name in $(member_names); do
    in_node "$name" test -e /usr/lib/galera/libgalera_smm.so || { warn "$name lacks Galera: use --suite trixie"; return 1; }
    in_node "$name" rm -rf /var/lib/mysql
    in_node "$name" install -d -o mysql -g mysql /var/lib/mysql /var/log/mysql || return 1
    in_node "$name" install -m 644 /dev/stdin /etc/mysql/mariadb.conf.d/99-lab.cnf <<END || return 1
[mysqld]
bind_address = *
skip_name_resolve = on
binlog_format = row
innodb_buffer_pool_size = 24M
innodb_log_file_size = 8M
innodb_use_native_aio = off
wsrep_on = on
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = gcache.size=8M
wsrep_cluster_address = gcomm://$(member_names | paste -sd,)
wsrep_node_address = 10.77.0.1$(number_of "$name")
END
  done
  in_node ha-node-1 mariadb-install-db "${small[@]}" --skip-test-db >/dev/null || return 1
  in_node ha-node-1 mariadbd "${small[@]}" --bootstrap 2>/dev/null <<'END' || return 1
flush privileges;
create database lab;
create table lab.written (run bigint, number int, primary key (run, number));
create user client;
grant select, insert on lab.* to client;
END
  for name in $(member_names | tail -n +2); do
    in_node ha-node-1 tar -c -C / var/lib/mysql | in_node "$name" tar -x -C / || return 1
  done
}

node_mariadb() { ask_node "$1" mariadb -Ne "$2"; }
galera_streams() { [[ $(node_mariadb "$1" "show status like 'wsrep_local_state_comment'") == *[[:space:]]Synced ]]; }
galera_is_standby() { true; }
galera_break() { node_mariadb "$1" 'set global wsrep_desync = on'; }
galera_repair() { node_mariadb "$1" 'set global wsrep_desync = off'; }

# The host needs no client of its own.
galera_ask() { in_switch_net timeout 2 chroot "$(cat "$RUN/ha-node-1.system")" mariadb --skip-ssl -h "$DB_ADDRESS" -u client -Ne "$1" lab; }
galera_put() { galera_ask "insert into written values ($1, $2)"; }
galera_rows() { galera_ask "set wsrep_sync_wait = 1; select number from written where run = $1"; }
galera_serves() { galera_rows 0; }

# All of them

# The prefix of the functions for this database. Both agents of PostgreSQL share them.
database_family() { database | sed s/pgsql/paf/; }

member_names() { node_names | sed -n "1,$(member_count)p"; }

database_ready() {
  local kind name
  kind=$(database_family)
  "${kind}_serves" || return 1
  for name in $(member_names); do
    ! "${kind}_is_standby" "$name" || "${kind}_streams" "$name" || return 1
    case $(database) in
      paf) paf_has_score "$name" ;;
      pgsql) pgsql_is_published "$name" ;;
      redis) node_redis "$name" ping ;;
    esac || return 1
  done
}

wait_database() {
  PAUSE=0.3 wait_for 240 "the primary to serve and all standbys to stream" database_ready || return 1
  [ "$(database)" != redis ] || in_node ha-node-1 cibadmin --delete --xml-text '<rsc_location id="first-primary"/>'
}

copy_trouble() { # copy_trouble NODE TROUBLE
  local kind
  kind=$(database_family)
  case $kind,$2 in
    *,break | paf,stall)
      "${kind}_is_standby" "$1" || die "no standby runs on $1"
      "${kind}_$2" "$1"
      ;;
    *,repair)
      "${kind}_repair" "$1"
      if "${kind}_is_standby" "$1" && "${kind}_serves" 2>/dev/null; then wait_for 30 "$1 to replicate" "${kind}_streams" "$1"; fi
      ;;
    paf,rebuild) paf_rebuild "$1" ;;
    *,follows) "${kind}_streams" "$1" ;;
    *) die "copy NODE break|repair|follows, and with PostgreSQL also stall|rebuild" ;;
  esac
}

# The client

# Writes while its mark exists. Prints "NUMBER MILLISECONDS" for each acknowledged row, and "end MILLISECONDS".
client_loop() {
  local kind run number=0
  kind=$(database_family)
  run=$(cat "$RUN/client.run")
  HOST_PSQL=$(pg_programs /)/psql
  # shellcheck disable=SC2317
  in_switch_net() { "$@"; } # it is there already
  while [ -e "$RUN/client.writes" ]; do
    sleep 0.1 &
    number=$((number + 1))
    if "${kind}_put" "$run" "$number" >/dev/null 2>&1; then printf '%s %s\n' "$number" "$(now_ms)"; fi
    wait
  done
  printf 'end %s\n' "$(now_ms)"
}

client_start() {
  ! pid_lives client || die "the client runs already"
  now_ms >"$RUN/client.run"
  touch "$RUN/client.writes"
  : >"$RUN/client.rows"
  # Below the switch, so that it ends with the lab. /proc is still the host's, and so is the pid in it.
  # shellcheck disable=SC2016
  setsid env -i --default-signal PATH="$NODE_PATH" nsenter -t "$(switch_pid)" -n -p -- bash -c '. "$1/lib/common.sh" && . "$1/lib/databases.sh" &&
    use_dir "$2" && read -r pid _ </proc/self/stat && record_pid client "$pid" && client_loop' \
    bash "$LAB_HOME" "$LAB_DIR" </dev/null >>"$RUN/client.rows" 2>>"$LAB_DIR/log/client.log" &
  wait_for 30 "the first acknowledged row" test -s "$RUN/client.rows" || { client_end; rm "$RUN/client.run"; return 1; }
}
client_end() {
  rm -f "$RUN/client.writes"
  wait_for 10 "the client to end" gone client
}

read_back() { "$(database_family)_rows" "$(cat "$RUN/client.run")" >"$RUN/client.stored"; }

client_stop() {
  client_end
  client_count
}

# Only the rows count that were acknowledged before they are read back.
client_count() {
  [ -e "$RUN/client.run" ] || die "no client was started"
  cp "$RUN/client.rows" "$RUN/client.counted"
  wait_for 30 "the rows at $DB_ADDRESS" read_back || die "the rows can be counted once the database serves"
  awk 'FILENAME == ARGV[1] { stored[$1]; next }
    FNR > 1 && $2 - last > pause { pause = $2 - last }
    { last = $2 }
    $1 != "end" { acknowledged++; lost += !($1 in stored) }
    END { printf "acknowledged=%d lost=%d longest-pause-ms=%d\n", acknowledged, lost, pause }' "$RUN/client.stored" "$RUN/client.counted"
}
