# PostgreSQL: its first data, the role and the database `hatui`, and a client that commits one row for each record.
# shellcheck disable=SC2034,SC2154 # client.sh reads and sets variables.
password_file=/etc/hatui/postgresql-password table=hatui_failover_test

as_postgres() { runuser -u postgres -- "$@"; }
# The versions in /usr/bin start Perl first.
newest_psql() { printf '%s\n' /usr/lib/postgresql/*/bin/psql | sort -V | tail -n 1; }
administer() { as_postgres "$(newest_psql)" -X -q -v ON_ERROR_STOP=1 -h /run/postgresql -p 5432 "$@"; }

initialise() { # DIRECTORY LOCAL: /var/lib/postgresql/VERSION/main
  local version=${2%/main}
  chown postgres: "$1" &&
    as_postgres "/usr/lib/postgresql/${version##*/}/bin/initdb" --locale=C.UTF-8 --data-checksums --no-sync --no-instructions \
      --auth=reject "$1" &&
    as_postgres openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=postgresql \
      -keyout "$1/server.key" -out "$1/server.crt" &&
    chmod 600 "$1/server.key" && echo 'ssl = on' >>"$1/postgresql.conf" && rm "$1/pg_hba.conf"
}

# Debian keeps the configuration apart from the data.
complete_copy() { # COPY LOCAL
  local name settings=/etc/postgresql/${2#/var/lib/postgresql/}
  for name in postgresql.conf conf.d pg_ident.conf; do
    [ -e "$1/$name" ] || [ ! -e "$settings/$name" ] || cp -aL "$settings/$name" "$1/" || return
  done
  # Up to PostgreSQL 14 it names a folder that only pg_ctlcluster makes. Without that folder, autovacuum does not run.
  [ ! -e "$1/postgresql.conf" ] || sed -i '/^stats_temp_directory/s/^/#/' "$1/postgresql.conf"
}

# `\password` sends only a hash, so that no log can get the password.
reload_server() {
  local password
  password=$(<"$password_file") || return
  administer -At >/dev/null <<'SQL' || return
SELECT pg_reload_conf();
SELECT 'CREATE ROLE hatui LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'hatui') \gexec
SELECT 'CREATE DATABASE hatui OWNER hatui' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'hatui') \gexec
SQL
  printf '%s\n' "$password" "$password" | administer -c "SET password_encryption = 'scram-sha-256'" -c '\password hatui' 2>&1 |
    sed 's/Enter [^:]*: *//g'
}

# One connection serves many records, because a login costs both sides far more than a commit.
connect() {
  coproc { exec "$psql" -X -q -At -w -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -h "$address" -p 5432 -U hatui hatui 2>&1; }
  exec 3<&"${COPROC[0]}" 4>&"${COPROC[1]}" && is_connected=1
}
disconnect() {
  is_connected=
  { kill %%; wait %%; } 2>/dev/null
}
query() { # SQL: its last statement gives a number. That number, or the error, becomes `answer`.
  local seconds=10
  # A login has a limit of its own.
  [ -n "$is_connected" ] || { connect; seconds=$((seconds + PGCONNECT_TIMEOUT)); }
  # If psql has ended, the signal of the broken pipe hits only this subshell.
  (echo "$1" >&4) 2>/dev/null
  read -r -t "$seconds" answer <&3 || case $? in 1) answer='psql has ended' ;; *) answer="no answer within $seconds s" ;; esac
  [[ $answer =~ ^[0-9]+$ ]] && return
  disconnect
  echo "$answer" >&2
  return 1
}
open_records() {
  local new=
  is_connected=
  psql=$(newest_psql)
  trap disconnect EXIT
  PGPASSWORD=$(<"$password_file") || return
  export PGPASSWORD PGCONNECT_TIMEOUT=8 PGOPTIONS='-c client_min_messages=error'
  [ "$last" != 0 ] || new="DROP TABLE IF EXISTS $table;"
  query "$new CREATE TABLE IF NOT EXISTS $table (number bigint PRIMARY KEY);
    SELECT count(*) FROM (SELECT number, row_number() OVER (ORDER BY number) AS place FROM $table) AS rows WHERE number = place;" &&
    found=$answer
}
add_record() { # NUMBER
  query "INSERT INTO $table VALUES ($1) ON CONFLICT DO NOTHING; SELECT $1;" && return
  [[ $answer != *42P01* ]] || lost 'the table of the test is gone'
  return 1
}
remove_records() { administer -c "SET client_min_messages = error; DROP TABLE IF EXISTS $table" hatui; }
