# The service with disks, HTTPS, settings and a manifest, as in drives.md, https.md, settings.md and apply.md.
dpkg -i /release/anvil_*.deb
configure() { runuser -u anvil -- anvil config "$@" --data /var/lib/anvil; }
disk() { mkdir -p "$1" && mount -t tmpfs -o size=2g,mode=755 disk "$1" && chown anvil: "$1"; }
await() { timeout 300 sh -c "until $1; do sleep 2; done" || { journalctl -u anvil -n 50 && false; }; }
# systemd does this unless it runs in a container. The service then sees later mounts.
mount --make-rshared /
for number in 1 2 3 4 5 6; do disk /mnt/d$number; done

mkdir /etc/anvil/tls
cd /etc/anvil/tls
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=anvil -addext subjectAltName=IP:192.0.2.1 -keyout privkey.pem -out fullchain.pem
chown anvil privkey.pem
awk '/^```$/ { exit } found; /^```yaml/ { found = 1 }' /opt/anvil/docs/operations/apply.md >/etc/anvil/anvil.yml
export SHOP_SECRET=the-secret-of-the-shop
printf '%s\n' SHOP_SECRET=$SHOP_SECRET ANVIL_APPLY_ALLOW=SHOP_SECRET >>/etc/anvil/anvil.conf

# Only the capability of the service allows port 443.
configure set 'ANVIL_DRIVES=/mnt/d{1...6}' ANVIL_TLS_CERTIFICATE="$PWD/fullchain.pem" ANVIL_TLS_KEY="$PWD/privkey.pem" \
    HTTP_BIND_ADDR=0.0.0.0:443 ANVIL_APPLY=/etc/anvil/anvil.yml ANVIL_JAVA_OPTS=-XX:TieredStopAtLevel=1
systemctl enable --now anvil
await '[ -e /var/lib/anvil/anvil.env ]'
grep -q TieredStopAtLevel "/proc/$(cat /var/lib/anvil/anvil.pid)/cmdline"
configure check

anvil cp /opt/anvil/VERSION s3://homepage/version --data /var/lib/anvil
curl -fsS --cacert fullchain.pem https://192.0.2.1/homepage/version | cmp - /opt/anvil/VERSION
await 'curl -fs -o /dev/null --cacert fullchain.pem https://192.0.2.1:9001/sign-in'
sed -i s/500GiB/600GiB/ /etc/anvil/anvil.yml
anvil apply /etc/anvil/anvil.yml --allow SHOP_SECRET --data /var/lib/anvil
anvil export --data /var/lib/anvil | grep 600GiB

disk /mnt/d8
anvil admin drives replace /mnt/d2 /mnt/d8 --yes --data /var/lib/anvil
await 'umount /mnt/d2'
[ "$(anvil admin drives list --data /var/lib/anvil | grep -c '/mnt/d[134568] .* up ')" = 6 ]
curl -fsS --cacert fullchain.pem https://192.0.2.1/homepage/version | cmp - /opt/anvil/VERSION
systemctl stop anvil
