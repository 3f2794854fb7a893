# Runs Anvil's services as separate processes for `anvil bench compare --cluster --services`: three storage nodes with two
# drives each, one of each other service, and a PostgreSQL without standbys. They talk mutual TLS, as joined nodes do.
# Arguments: the root of a built checkout, an empty folder, the first of eight ports, the access key id and the secret key.
root=$1 folder=$2 port=$3 key=$4 secret=$5
set -e
cd "$folder"
PATH=$PATH:$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
# PostgreSQL refuses to run as root. This user may not be able to reach the folder by its path.
user=
[ "$(id -u)" != 0 ] || user="setpriv --reuid=nobody --regid=nogroup --clear-groups --inh-caps=+dac_override --ambient-caps=+dac_override"
$user initdb --auth=trust --username=anvil --encoding=UTF8 --locale=C postgres
$user postgres -D postgres -p $((port + 1)) -k '' -c max_connections=200 &
until psql -h 127.0.0.1 -p $((port + 1)) -U anvil postgres -c 'create database global' -c 'create database regional'; do sleep 1; done

export REGION=us-east-1 ENABLE_MDNS=false \
    GLOBAL_DATABASE_URL="postgres://anvil:none@127.0.0.1:$((port + 1))/global" \
    REGIONAL_DATABASE_URL="postgres://anvil:none@127.0.0.1:$((port + 1))/regional" \
    JWT_SECRET="$secret" ANVIL_SECRET_ENCRYPTION_KEY="$secret" ANVIL_CLUSTER_SECRET="$secret" \
    ANVIL_ADMIN_CLIENT_ID="$key" ANVIL_ADMIN_CLIENT_SECRET="$secret" \
    MEMBERSHIP_ADDRS=127.0.0.1:$((port + 2)) METADATA_ADDRS=127.0.0.1:$((port + 3)) \
    ANVIL_MEMBERSHIP_BIND=127.0.0.1 ANVIL_METADATA_BIND=127.0.0.1 ANVIL_STORAGE_BIND=127.0.0.1 \
    ANVIL_GC_WORKER_BIND=127.0.0.1 ANVIL_GATEWAY_MANAGEMENT_BIND=127.0.0.1

# service NAME VARIABLE...: starts a service with the options of its image.
service() {
    name=$1-service
    shift
    # shellcheck disable=SC2046  # The file is a list of options.
    env "$@" "$BENCH_JAVA" $(grep -v -e '^#' -e /app/ "$root/deploy/images/jvm-options") -XX:MaxRAM=2g \
        -jar "$root/$name/target/$name.jar" &
}
service membership ANVIL_MEMBERSHIP_PORT=$((port + 2)) ANVIL_MEMBERSHIP_MANAGEMENT_PORT=0 \
    PUBLIC_GRPC_ADDR=127.0.0.1:$((port + 2)) CLUSTER_LISTEN_ADDR=/ip4/127.0.0.1/udp/$((port + 2))/quic-v1 \
    ANVIL_MEMBERSHIP_DATA="$folder/membership"
service metadata ANVIL_METADATA_PORT=$((port + 3)) ANVIL_METADATA_MANAGEMENT_PORT=0
for node in 4 5 6; do
    service storage-node ANVIL_STORAGE_PORT=$((port + node)) ANVIL_STORAGE_MANAGEMENT_PORT=0 \
        PUBLIC_GRPC_ADDR=127.0.0.1:$((port + node)) ANVIL_STORAGE_DRIVES_ROOT="$folder/node$node" ANVIL_STORAGE_DRIVE_COUNT=2
done
service gc-worker ANVIL_GC_WORKER_MANAGEMENT_PORT=0
service gateway API_LISTEN_ADDR=127.0.0.1:$((port + 7)) PUBLIC_API_ADDR=127.0.0.1:$((port + 7)) \
    ANVIL_GATEWAY_MANAGEMENT_PORT=0 HTTP_BIND_ADDR="127.0.0.1:$port"
wait
