# Runs one of three nodes of another S3 store for `anvil bench compare --cluster`, with two folders as drives. The store
# acknowledges a write when the data is on disk, and survives the loss of a node.
# Arguments: the program, an empty folder (node0, node1 or node2), the port, the access key id and the secret access key.
# The nodes have consecutive ports.
program=$1 folder=$2 port=$3 key=$4 secret=$5
cluster=${folder%/*} own=${folder##*node}
cd "$folder" || exit
mkdir drive1 drive2
case $program in
    minio)
        set --
        for node in 0 1 2; do
            url=http${BENCH_CERTIFICATES:+s}://$BENCH_NODE_ADDRESS:$((port - own + node))$cluster/node$node
            set -- "$@" "$url/drive1" "$url/drive2"
        done
        # MINIO_CI_CD permits drives that are folders of the system's disk.
        exec env MINIO_ROOT_USER="$key" MINIO_ROOT_PASSWORD="$secret" MINIO_CI_CD=on MINIO_BROWSER=off MINIO_UPDATE=off \
            MINIO_STORAGE_CLASS_STANDARD=EC:2 minio server --address ":$port" \
            --certs-dir "${BENCH_CERTIFICATES:-$folder/certificates}" "$@"
        ;;
    garage)
        cat >garage.toml <<END
metadata_dir = "$folder/metadata"
data_dir = [$(printf '{ path = "%s", capacity = "100G" }, ' "$folder/drive1" "$folder/drive2")]
db_engine = "lmdb"
metadata_fsync = true
data_fsync = true
replication_factor = 3
rpc_bind_addr = "$BENCH_NODE_ADDRESS:$((port + 3))"
rpc_public_addr = "$BENCH_NODE_ADDRESS:$((port + 3))"
rpc_secret = "$secret"
[s3_api]
s3_region = "us-east-1"
api_bind_addr = "127.0.0.1:$port"
END
        export GARAGE_CONFIG_FILE="$folder/garage.toml"
        if [ "$own" = 0 ]; then
            for node in 0 1 2; do
                until address=$(garage -c "$cluster/node$node/garage.toml" node id -q) &&
                    { [ "$node" = 0 ] || garage node connect "$address"; } &&
                    garage layout assign -z "zone$node" -c 100G "${address%@*}"; do sleep 1; done
            done
            garage layout apply --version 1
            until garage key info "$key" || garage key import --yes -n bench "$key" "$secret"; do sleep 1; done
            until garage key allow --create-bucket "$key"; do sleep 1; done
        fi &
        exec garage server
        ;;
esac
