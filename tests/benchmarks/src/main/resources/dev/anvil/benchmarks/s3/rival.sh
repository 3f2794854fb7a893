# Runs another S3 store for `anvil bench compare`, with six folders as drives. Where the store offers it, it acknowledges
# a write when the data is on disk and survives the loss of two drives.
# Arguments: the program, its folder, the port, the access key id, the secret access key, and optionally the drives.
program=$1 folder=$2 port=$3 key=$4 secret=$5
cd "$folder" || exit
shift 5
[ $# -gt 0 ] || set -- "$folder/drive1" "$folder/drive2" "$folder/drive3" "$folder/drive4" "$folder/drive5" "$folder/drive6"
mkdir -p "$@"
if [ -e started ]; then configured=true; else configured=false; fi
: >started
case $program in
    minio)
        # MINIO_CI_CD permits drives that are folders of the system's disk.
        exec env MINIO_ROOT_USER="$key" MINIO_ROOT_PASSWORD="$secret" MINIO_CI_CD=on MINIO_BROWSER=off MINIO_UPDATE=off \
            MINIO_STORAGE_CLASS_STANDARD=EC:2 minio server --address "127.0.0.1:$port" \
            --certs-dir "${BENCH_CERTIFICATES:-$folder/certificates}" "$@"
        ;;
    rustfs)
        exec env RUSTFS_ACCESS_KEY="$key" RUSTFS_SECRET_KEY="$secret" RUSTFS_UNSAFE_BYPASS_DISK_CHECK=true \
            RUSTFS_CONSOLE_ENABLE=false RUSTFS_DURABILITY_MODE=strict RUSTFS_STORAGE_CLASS_STANDARD=EC:2 \
            rustfs server --address "127.0.0.1:$port" "$@"
        ;;
    weed)
        cat >s3.json <<END
{"identities": [{"name": "bench", "credentials": [{"accessKey": "$key", "secretKey": "$secret"}],
    "actions": ["Admin", "Read", "Write", "List", "Tagging"]}]}
END
        # Without -fsync, SeaweedFS acknowledges writes that are only in memory.
        $configured || until echo "fs.configure -locationPrefix=/buckets/ -fsync=true -apply" |
            weed shell -master=127.0.0.1:9333 -filer=127.0.0.1:8888 | grep fsync; do sleep 1; done &
        exec weed server -ip=127.0.0.1 -dir="$(IFS=,; echo "$*")" -master.volumeSizeLimitMB=1024 -volume.max=32 \
            -volume.preStopSeconds=0 -s3 -s3.port="$port" -s3.config=s3.json
        ;;
    garage)
        cat >garage.toml <<END
metadata_dir = "$folder/metadata"
data_dir = [$(printf '{ path = "%s", capacity = "100G" }, ' "$@")]
db_engine = "lmdb"
metadata_fsync = true
data_fsync = true
replication_factor = 1
rpc_bind_addr = "127.0.0.1:3901"
rpc_public_addr = "127.0.0.1:3901"
rpc_secret = "$secret"
[s3_api]
s3_region = "us-east-1"
api_bind_addr = "127.0.0.1:$port"
END
        export GARAGE_CONFIG_FILE="$folder/garage.toml"
        $configured || {
            until garage status; do sleep 0.1; done
            garage layout assign -z here -c 100G "$(garage node id -q | cut -d@ -f1)"
            garage layout apply --version 1
            garage key import --yes -n bench "$key" "$secret"
            garage key allow --create-bucket "$key"
        } &
        exec garage server
        ;;
esac
