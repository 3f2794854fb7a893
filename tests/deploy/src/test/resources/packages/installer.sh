# install.sh as in the release notes: loads the newest release from a server and installs it for one user, without root.
useradd --create-home stranger
mkdir -p /tmp/releases/latest/download /tmp/java
mount --bind /release /tmp/releases/latest/download
tar -xzf /release/anvil-*-linux-*.tar.gz -C /tmp/java --strip-components=1 --wildcards '*/runtime'
/tmp/java/runtime/bin/java -m jdk.httpserver -b 127.0.0.1 -p 8000 -d /tmp/releases >/dev/null &
timeout 60 sh -c 'until curl -fsS -o /dev/null http://127.0.0.1:8000/; do sleep 0.2; done' 2>/dev/null
cat >/home/stranger/commands <<'END'
export ANVIL_RELEASES=http://127.0.0.1:8000
curl -fsSL "$ANVIL_RELEASES/latest/download/install.sh" | sh
PATH=$HOME/.local/bin:$PATH
anvil up --detach
anvil mb photos --data anvil-data
anvil down --data anvil-data
END
su - stranger -c 'sh -eux commands'
