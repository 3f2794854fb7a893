# The RPM package as a service of systemd. Its dependencies are not in the database of RPM, as this system is Debian.
rpm -i --nodeps /release/anvil-*.rpm
systemctl enable --now anvil
timeout 300 sh -c 'until [ -e /var/lib/anvil/anvil.env ]; do sleep 0.2; done'
anvil mb photos --data /var/lib/anvil
anvil status --data /var/lib/anvil

process=$(systemctl show -p MainPID anvil)
rpm -U --force --nodeps /release/anvil-*.rpm
[ "$(systemctl show -p MainPID anvil)" != "$process" ]

rpm -e anvil-object-store
[ "$(systemctl is-active anvil)" = inactive ]
[ ! -e /opt/anvil ]
[ ! -e /var/cache/anvil ]
[ -e /var/lib/anvil/drives ]
