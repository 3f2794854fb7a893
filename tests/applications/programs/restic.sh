mkdir -p 'documents/a b'
echo small > 'documents/a b/ü+.txt'
random_file documents/large 30
random_file documents/removed 10
bash -e init.sh
bash -e backup.sh

# restic keeps the oldest backup as long as it has fewer than seven days, so the test forgets it.
rm documents/removed
random_file documents/added 10
bash -e backup.sh
. ./restic.env
before=$(keys restic | grep '^data/')
restic forget --keep-last 1 --prune --max-unused 0
[ -n "$(comm -23 <(echo "$before") <(keys restic))" ] || fail "restic has pruned nothing"
expect_equal 1 "$(keys restic | grep -c '^snapshots/')"

bash -e restore.sh
diff -r documents restored/documents
