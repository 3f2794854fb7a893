# The Debian package joins a cluster as in docs/operations/scaling.md. The inviting node has other ports on the same machine.
dpkg -i /release/anvil_*.deb
useradd --create-home first
first() { runuser -l first -c "anvil $*"; }
first up --detach --network 192.0.2.1 --api 0.0.0.0:7051 --s3 0.0.0.0:7000 --management 127.0.0.1:7052 --console off \
    --cluster /ip4/0.0.0.0/udp/7543/quic-v1
first mb photos --data anvil-data
first cp /opt/anvil/VERSION s3://photos/version --data anvil-data
token=$(first admin nodes invite --data anvil-data | sed -n 's/^ *anvil join //p')

# A folder that cannot be written does not use up the invitation.
runuser -u anvil -- anvil join "$token" --data /var/lib/other --no-start 2>&1 | grep 'cannot write to /var/lib'

runuser -u anvil -- anvil join "$token" --data /var/lib/anvil --no-start
systemctl enable --now anvil
timeout 300 sh -c 'until [ -e /var/lib/anvil/anvil.env ]; do sleep 0.2; done'
anvil cp s3://photos/version - --data /var/lib/anvil | cmp - /opt/anvil/VERSION
[ "$(anvil admin nodes list --data /var/lib/anvil | grep -c ' up ')" = 2 ]
systemctl stop anvil
first down --data anvil-data
