# The archive: unpacked and used by a user without further rights.
mount -o remount,noexec /tmp
useradd --create-home stranger
cat >/home/stranger/first <<'END'
tar -xzf /release/anvil-*-linux-*.tar.gz
cd anvil-*/
./anvil up --detach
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

cat >/home/stranger/second <<'END'
cd anvil-*/
# The first start has used the cache of the package, and no second store is waiting to create one.
grep -q app/trained/services.aot "/proc/$(cat anvil-data/anvil.pid)/maps"
[ -z "$(grep -ls 'create-aot-cach[e]' /proc/[0-9]*/cmdline)" ]
./anvil down --data anvil-data
./anvil up --detach
grep -q app/native/librocksdbjni "/proc/$(cat anvil-data/anvil.pid)/maps"
# RocksDB is included once, and only for this platform.
[ "$(cat app/native/librocksdbjni-* app/lib/rocksdbjni-* | gzip | wc -c)" -lt 10000000 ]
./anvil cp s3://photos/version - --data anvil-data | cmp - VERSION
./anvil status --data anvil-data
./anvil down --data anvil-data
# An ephemeral store unpacks the databases of the package.
mkdir -p ~/seed/fixtures
cp VERSION ~/seed/fixtures/
./anvil up --ephemeral --detach --seed ~/seed
store=$(echo /tmp/anvil-ephemeral-*/*)
[ "$(grep -c 'running bootstrap script' "$store/postgres/postgres.log")" = 0 ]
./anvil cp s3://fixtures/VERSION - --data "$store" | cmp - VERSION
./anvil down --data "$store"
END
su - stranger -c 'sh -eux second'
