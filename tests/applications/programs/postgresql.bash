# A PostgreSQL server in the working folder, which only has a Unix socket, for the tests of backup programs.
PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1):$PATH
export PGDATA=$PWD/data PGHOST=$PWD PGDATABASE=postgres

# PostgreSQL does not run as root.
if [ "$(id -u)" = 0 ]; then
  chown -R postgres .
  as_owner() { setpriv --reuid postgres --regid postgres --init-groups "$@"; }
else
  as_owner() { "$@"; }
fi

sql() {
  as_owner psql --no-psqlrc --tuples-only --no-align --command "$1"
}

# await QUERY: waits until the query returns true.
await() {
  local deadline=$((SECONDS + 300))
  until [ "$(sql "$1")" = t ]; do
    [ $SECONDS -lt $deadline ] || fail "Waited in vain for: $1"
    sleep 0.2
  done
}

start_server() {
  as_owner pg_ctl start --timeout 300 --log server.log --options "-c listen_addresses= -k $PGHOST"
}

stop_server() {
  if [ -e "$PGDATA/postmaster.pid" ]; then as_owner pg_ctl stop --mode immediate; fi
}

# create_server SETTINGS_FILE: the table is large enough for an upload in parts.
create_server() {
  as_owner initdb --no-sync --auth trust
  cat "$1" >> "$PGDATA/postgresql.conf"
  trap 'stop_server; tail -n 20 server.log' EXIT
  start_server
  sql 'create table entry (id bigserial, value uuid default gen_random_uuid())'
  add_rows 500000
}

add_rows() {
  sql "insert into entry select from generate_series(1, $1)"
}

rows() {
  sql 'select count(*), sum(hashtext(id || value::text)) from entry'
}

# expect_recovery COMMAND...: loses the server, with rows that are in no backup but only in the archived WAL.
expect_recovery() {
  local expected segment
  add_rows 1000
  expected=$(rows)
  segment=$(sql 'select pg_walfile_name(pg_switch_wal())')
  await "select last_archived_wal >= '$segment' from pg_stat_archiver"
  expect_equal 0 "$(sql 'select failed_count from pg_stat_archiver')"
  stop_server
  find "$PGDATA" -mindepth 1 -delete
  as_owner "$@"
  start_server
  await 'select not pg_is_in_recovery()'
  expect_equal "$expected" "$(rows)"
}
