. "$PROGRAMS/postgresql.bash"
export PGBACKREST_CONFIG=$PWD/pgbackrest.conf PGBACKREST_PG1_PATH=$PGDATA PGBACKREST_PG1_SOCKET_PATH=$PGHOST
export PGBACKREST_LOG_PATH=$PWD PGBACKREST_LOCK_PATH=$PWD/locks PGBACKREST_SPOOL_PATH=$PWD/spool
s3 PUT /pgbackrest
create_server pgbackrest-archive.conf

# The first round of archiving fails, because the stanza does not exist yet.
as_owner bash -e pgbackrest-backup.sh
sql "select pg_stat_reset_shared('archiver')"
first=$(keys pgbackrest | grep -E '/backup\.manifest$|/0{7}1[0-9A-F]{16}-')
for _ in 2 3; do
  add_rows 1000
  as_owner bash -e pgbackrest-backup.sh
done
remaining=$(keys pgbackrest)
expect_equal 2 "$(grep -c '/backup\.manifest$' <<< "$remaining")"
expect_equal '' "$(comm -12 <(echo "$first") <(echo "$remaining"))"

add_rows 1000
as_owner pgbackrest --stanza=main --type=incr backup
expect_recovery bash -e pgbackrest-restore.sh

stop_server
as_owner pgbackrest --stanza=main stop
as_owner pgbackrest --stanza=main stanza-delete --force
expect_empty pgbackrest
