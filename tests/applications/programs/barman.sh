. "$PROGRAMS/postgresql.bash"
s3 PUT /barman

# The keys must come from .aws/credentials.
export -n AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
create_server barman-archive.conf

for _ in 1 2 3; do
  add_rows 1000
  as_owner bash -e barman-backup.sh
done
backups=$(keys barman | sed -n 's#^main/base/\(.*\)/backup\.info$#\1#p')
expect_equal 2 "$(wc -l <<< "$backups")"

expect_recovery env BACKUP_ID="$(tail -1 <<< "$backups")" bash -e barman-restore.sh
