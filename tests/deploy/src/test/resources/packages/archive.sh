# The archive: unpacked and used by a user without further rights.
mount -o remount,noexec /tmp
useradd --create-home stranger
cat >/home/stranger/first <<'END'
tar -xzf /release/anvil-*-linux-*.tar.gz
cd anvil-*/
ANVIL_HISTORY_RETENTION=72h ./anvil up --detach
./anvil mb photos --data anvil-data
./anvil cp VERSION s3://photos/version --data anvil-data
curl -fsS -o /dev/null http://127.0.0.1:9001/sign-in
END
su - stranger -c 'sh -eux first'
grep -q 'PostgreSQL Database Management System' /home/stranger/anvil-*/THIRD-PARTY-LICENSES.txt
# The links in its documents lead to files that it contains.
grep -roE --include='*.md' ']\(\.\./[^):#]+' /home/stranger/anvil-*/ | while IFS=: read -r page link; do
    [ -e "${page%/*}/${link#??}" ] || { echo "$page has a dead link: $link" && exit 1; }
done

# A minute after the first start, the AOT caches are created beside the running instance.
# That run must not get the variables of the node.
training=/home/stranger/.cache/anvil/aot-new/data/anvil.pid
timeout 600 sh -c "until [ -s $training ]; do sleep 0.2; done"
[ "$(grep -c ANVIL_HISTORY_RETENTION "/proc/$(cat $training)/environ")" = 0 ]
timeout 600 sh -c 'until ls /home/stranger/.cache/anvil/aot-[0-9]*/services.aot; do sleep 1; done' 2>/dev/null
cat >/home/stranger/second <<'END'
cd anvil-*/
./anvil down --data anvil-data
./anvil up --detach
grep -q services.aot "/proc/$(cat anvil-data/anvil.pid)/maps"
grep -q app/native/librocksdbjni "/proc/$(cat anvil-data/anvil.pid)/maps"
# RocksDB is included once, and only for this platform.
[ "$(cat app/native/librocksdbjni-* app/lib/rocksdbjni-* | gzip | wc -c)" -lt 10000000 ]
./anvil cp s3://photos/version - --data anvil-data | cmp - VERSION
./anvil status --data anvil-data
./anvil down --data anvil-data
END
su - stranger -c 'sh -eux second'
