# The Debian package as a service of systemd: install, start, store an object, install again, remove, purge.
dpkg -i /release/anvil_*.deb
[ "$(systemctl is-active anvil)" = inactive ]
[ "$(stat -c %U:%a /etc/anvil/anvil.conf)" = root:600 ]
systemctl enable --now anvil
timeout 300 sh -c 'until [ -e /var/lib/anvil/anvil.env ]; do sleep 0.2; done'
anvil mb photos --data /var/lib/anvil
anvil cp /opt/anvil/VERSION s3://photos/version --data /var/lib/anvil
[ "$(stat -c %U /var/lib/anvil/anvil.env)" = anvil ]
[ -n "$(anvil admin nodes invite --data /var/lib/anvil 2>&1 | grep 'sudo -u anvil')" ]

# An upgrade keeps the settings and restarts the service.
echo 'CONSOLE_BIND_ADDR=127.0.0.1:9999' >>/etc/anvil/anvil.conf
runuser -u anvil -- anvil config set HTTP_BIND_ADDR=0.0.0.0:9000 --data /var/lib/anvil
process=$(systemctl show -p MainPID anvil)
dpkg -i /release/anvil_*.deb
[ "$(systemctl show -p MainPID anvil)" != "$process" ]
timeout 300 sh -c 'until curl -fsS http://127.0.0.1:9999/sign-in; do sleep 1; done' >/dev/null 2>&1
anvil config show --data /var/lib/anvil | grep 'HTTP_BIND_ADDR  *0.0.0.0:9000  *settings.env'
anvil cp s3://photos/version - --data /var/lib/anvil | cmp - /opt/anvil/VERSION

dpkg -r anvil-object-store
[ "$(systemctl is-active anvil)" = inactive ]
[ -z "$(find /proc -maxdepth 1 -user anvil)" ]
[ ! -e /opt/anvil ]
[ ! -e /var/cache/anvil ]
[ -e /var/lib/anvil/drives ]
dpkg -P anvil-object-store
[ ! -e /etc/anvil ]
[ -e /var/lib/anvil/drives ]
