# A cluster on one machine, with separate containers for each service:
#
#   cp deploy/compose/cluster.env.example deploy/compose/cluster.env      # then set the secrets in it
#   docker compose --env-file deploy/compose/cluster.env -f deploy/compose/cluster.yml up -d
#   docker compose ... up -d --scale gateway=4 --scale gc-worker=3
#
# Clients use 127.0.0.1:9000 (S3) and 127.0.0.1:50051 (gRPC). The console is at 127.0.0.1:9001, and the administration
# API only at 127.0.0.1:9051.
#
# Services can start in any order, because each waits for those that it needs. The conditions below only avoid warnings
# in the first lines of the logs.

x-service: &service
  tmpfs:
    - /tmp
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  stop_grace_period: 60s

x-common: &common
  REGION: ${REGION:-us-east-1}
  ANVIL_CLUSTER_SECRET: ${ANVIL_CLUSTER_SECRET:?set it in cluster.env}
  ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED: ${ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED:-}
  ANVIL_LOG_FORMAT: ${ANVIL_LOG_FORMAT:-}
  ANVIL_LOG_LEVEL: ${ANVIL_LOG_LEVEL:-}
  # The services share one machine, so each divides only this much memory.
  JDK_JAVA_OPTIONS: ${JDK_JAVA_OPTIONS:--XX:MaxRAM=2g}

x-gateway: &gateway
  <<: *common
  METADATA_ADDRS: metadata:50061
  MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
  JWT_SECRET: ${JWT_SECRET:?set it in cluster.env}
  JWT_SECRET_ALSO_ACCEPTED: ${JWT_SECRET_ALSO_ACCEPTED:-}
  ANVIL_SECRET_ENCRYPTION_KEY: ${ANVIL_SECRET_ENCRYPTION_KEY:?set it in cluster.env}
  ANVIL_SECRET_DECRYPTION_KEYS: ${ANVIL_SECRET_DECRYPTION_KEYS:-}
  ANVIL_SHARED_CACHE_URL: redis://:${REDIS_PASSWORD}@redis:6379

x-postgres: &postgres
  image: postgres:18
  restart: unless-stopped
  stop_grace_period: 60s

services:
  postgres-global:
    <<: *postgres
    environment:
      POSTGRES_DB: anvil_global
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in cluster.env}
      POSTGRES_INITDB_ARGS: --encoding=UTF8
    volumes:
      - postgres-global:/var/lib/postgresql
      - ./postgres.sql:/docker-entrypoint-initdb.d/anvil.sql:ro
    healthcheck:
      test: [CMD, pg_isready, -U, anvil, -d, anvil_global]
      interval: 2s
      timeout: 3s
      retries: 30

  postgres-regional:
    <<: *postgres
    environment:
      POSTGRES_DB: anvil_regional
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in cluster.env}
      POSTGRES_INITDB_ARGS: --encoding=UTF8
    volumes:
      - postgres-regional:/var/lib/postgresql
      - ./postgres.sql:/docker-entrypoint-initdb.d/anvil.sql:ro
    healthcheck:
      test: [CMD, pg_isready, -U, anvil, -d, anvil_regional]
      interval: 2s
      timeout: 3s
      retries: 30

  # The cache that gateways share. It needs no volume, and gateways work without it.
  redis:
    <<: *service
    image: redis:8
    user: redis
    command: [redis-server, --requirepass, "${REDIS_PASSWORD:?set it in cluster.env}", --save, "", --maxmemory, 128mb, --maxmemory-policy, allkeys-lru]

  membership-1:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/membership-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      PUBLIC_GRPC_ADDR: membership-1:50081
      PUBLIC_CLUSTER_ADDRS: /dns4/membership-1/udp/7443/quic-v1
      BOOTSTRAP_ADDRS: /dns4/membership-1/udp/7443/quic-v1,/dns4/membership-2/udp/7443/quic-v1,/dns4/membership-3/udp/7443/quic-v1
      ENABLE_MDNS: "false"
      ANVIL_MEMBERSHIP_DATA: /data
    volumes:
      - membership-1:/data

  membership-2:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/membership-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      PUBLIC_GRPC_ADDR: membership-2:50081
      PUBLIC_CLUSTER_ADDRS: /dns4/membership-2/udp/7443/quic-v1
      BOOTSTRAP_ADDRS: /dns4/membership-1/udp/7443/quic-v1,/dns4/membership-2/udp/7443/quic-v1,/dns4/membership-3/udp/7443/quic-v1
      ENABLE_MDNS: "false"
      ANVIL_MEMBERSHIP_DATA: /data
    volumes:
      - membership-2:/data

  membership-3:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/membership-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      PUBLIC_GRPC_ADDR: membership-3:50081
      PUBLIC_CLUSTER_ADDRS: /dns4/membership-3/udp/7443/quic-v1
      BOOTSTRAP_ADDRS: /dns4/membership-1/udp/7443/quic-v1,/dns4/membership-2/udp/7443/quic-v1,/dns4/membership-3/udp/7443/quic-v1
      ENABLE_MDNS: "false"
      ANVIL_MEMBERSHIP_DATA: /data
    volumes:
      - membership-3:/data

  metadata:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/metadata-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      GLOBAL_DATABASE_URL: postgres://anvil:${POSTGRES_PASSWORD}@postgres-global:5432/anvil_global
      REGIONAL_DATABASE_URL: postgres://anvil:${POSTGRES_PASSWORD}@postgres-regional:5432/anvil_regional
      ANVIL_SECRET_ENCRYPTION_KEY: ${ANVIL_SECRET_ENCRYPTION_KEY:?set it in cluster.env}
      ANVIL_SECRET_DECRYPTION_KEYS: ${ANVIL_SECRET_DECRYPTION_KEYS:-}
      ANVIL_ADMIN_CLIENT_ID: ${ANVIL_ADMIN_CLIENT_ID:?set it in cluster.env}
      ANVIL_ADMIN_CLIENT_SECRET: ${ANVIL_ADMIN_CLIENT_SECRET:?set it in cluster.env}
    deploy:
      replicas: 2
    depends_on:
      postgres-global: { condition: service_healthy }
      postgres-regional: { condition: service_healthy }

  storage-1:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/storage-node-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      ANVIL_NODE_NAME: storage-1
      ANVIL_STORAGE_DRIVES: /drives/1
    volumes:
      - storage-1:/drives/1
    depends_on: [membership-1, membership-2, membership-3]

  storage-2:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/storage-node-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      ANVIL_NODE_NAME: storage-2
      ANVIL_STORAGE_DRIVES: /drives/1
    volumes:
      - storage-2:/drives/1
    depends_on: [membership-1, membership-2, membership-3]

  storage-3:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/storage-node-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      ANVIL_NODE_NAME: storage-3
      ANVIL_STORAGE_DRIVES: /drives/1
    volumes:
      - storage-3:/drives/1
    depends_on: [membership-1, membership-2, membership-3]

  storage-4:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/storage-node-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      ANVIL_NODE_NAME: storage-4
      ANVIL_STORAGE_DRIVES: /drives/1
    volumes:
      - storage-4:/drives/1
    depends_on: [membership-1, membership-2, membership-3]

  storage-5:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/storage-node-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      ANVIL_NODE_NAME: storage-5
      ANVIL_STORAGE_DRIVES: /drives/1
    volumes:
      - storage-5:/drives/1
    depends_on: [membership-1, membership-2, membership-3]

  storage-6:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/storage-node-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
      ANVIL_NODE_NAME: storage-6
      ANVIL_STORAGE_DRIVES: /drives/1
    volumes:
      - storage-6:/drives/1
    depends_on: [membership-1, membership-2, membership-3]

  gateway:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/gateway-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *gateway
      ANVIL_SHUTDOWN_DELAY: 5s
    deploy:
      replicas: 2
    depends_on: [metadata, redis, membership-1, membership-2, membership-3]

  # The management node: the only gateway with the administration API. The proxy sends it no requests.
  admin-gateway:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/gateway-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *gateway
      ANVIL_ADMIN_API: "true"
      ANVIL_REPLICATION_CONCURRENCY: "0"
    ports:
      - "127.0.0.1:9051:50051"
    depends_on: [metadata, redis, membership-1, membership-2, membership-3]

  console:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/console-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      ANVIL_CONSOLE_S3_ENDPOINT: http://admin-gateway:9000
      ANVIL_CONSOLE_API_ENDPOINT: http://admin-gateway:50051
      ANVIL_PUBLIC_URL: ${ANVIL_PUBLIC_URL:-http://127.0.0.1:9000}
    ports:
      - "127.0.0.1:9001:9001"
    depends_on: [admin-gateway]

  gc-worker:
    <<: *service
    image: ${ANVIL_IMAGES:-localhost/anvil}/gc-worker-service:${ANVIL_TAG:-0.1.0}
    environment:
      <<: *common
      METADATA_ADDRS: metadata:50061
      MEMBERSHIP_ADDRS: membership-1:50081,membership-2:50081,membership-3:50081
    deploy:
      replicas: 2
    depends_on: [metadata]

  proxy:
    image: haproxy:3.0
    restart: unless-stopped
    ports:
      - "127.0.0.1:9000:9000"
      - "127.0.0.1:50051:50051"
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    depends_on: [gateway]

volumes:
  postgres-global:
  postgres-regional:
  membership-1:
  membership-2:
  membership-3:
  storage-1:
  storage-2:
  storage-3:
  storage-4:
  storage-5:
  storage-6:
