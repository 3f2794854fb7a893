# All services in one container, with PostgreSQL and six drives in one volume:
#
#   docker compose -f deploy/compose/all-in-one.yml up -d --wait
#   docker compose -f deploy/compose/all-in-one.yml exec anvil cat /data/anvil.env      # the access keys
#   docker compose -f deploy/compose/all-in-one.yml exec anvil anvil status
#
# The console is at http://127.0.0.1:9001.

services:
  anvil:
    image: ${ANVIL_IMAGES:-localhost/anvil}:${ANVIL_TAG:-0.1.0}
    # Removes ended processes of PostgreSQL, which could not be started again beside them.
    init: true
    environment:
      REGION: ${REGION:-us-east-1}
      # The access key of the administrator in a new volume. It is generated if both are empty.
      ANVIL_ADMIN_CLIENT_ID: ${ANVIL_ADMIN_CLIENT_ID:-}
      ANVIL_ADMIN_CLIENT_SECRET: ${ANVIL_ADMIN_CLIENT_SECRET:-}
      # Created if they do not exist, for example photos,website:public-read.
      ANVIL_BUCKETS: ${ANVIL_BUCKETS:-}
      # A bucket of another store for daily backups: https://HOST/BUCKET/PREFIX.
      ANVIL_BACKUP_TO: ${ANVIL_BACKUP_TO:-}
      ANVIL_BACKUP_ACCESS_KEY: ${ANVIL_BACKUP_ACCESS_KEY:-}
      ANVIL_BACKUP_SECRET_KEY: ${ANVIL_BACKUP_SECRET_KEY:-}
      ANVIL_BACKUP_REGION: ${ANVIL_BACKUP_REGION:-}
      # logstash, ecs or gelf: the log is written as JSON, for log collectors.
      ANVIL_LOG_FORMAT: ${ANVIL_LOG_FORMAT:-}
    ports:
      - "127.0.0.1:9000:9000"
      - "127.0.0.1:9001:9001"
      - "127.0.0.1:50051:50051"
    volumes:
      - data:/data
    tmpfs:
      - /tmp
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 90s
    restart: unless-stopped

volumes:
  data:
