# Three nodes behind Caddy, of which any one may stop. docs/operations/containers.md shows how to start them.
# S3 is at http://127.0.0.1:9000, and the console at http://127.0.0.1:9001.

x-node: &node
  image: ${ANVIL_IMAGES:-localhost/anvil}:${ANVIL_TAG:-0.1.0}
  # Removes ended processes of PostgreSQL, which could not be started again beside them.
  init: true
  environment:
    ANVIL_CLUSTER_SECRET: ${ANVIL_CLUSTER_SECRET:?see docs/operations/containers.md}
    JWT_SECRET: ${JWT_SECRET:?see docs/operations/containers.md}
    ANVIL_SECRET_ENCRYPTION_KEY: ${ANVIL_SECRET_ENCRYPTION_KEY:?see docs/operations/containers.md}
    ANVIL_ADMIN_CLIENT_SECRET: ${ANVIL_ADMIN_CLIENT_SECRET:?see docs/operations/containers.md}
    ANVIL_ADMIN_CLIENT_ID: ${ANVIL_ADMIN_CLIENT_ID:-administrator}
    # At the first start, node-1 creates the catalogue when both others have answered.
    ANVIL_CATALOGUE_ADDRS: node-1:50051,node-2:50051,node-3:50051
    BOOTSTRAP_ADDRS: /dns4/node-1/udp/7443/quic-v1,/dns4/node-2/udp/7443/quic-v1,/dns4/node-3/udp/7443/quic-v1
    ENABLE_MDNS: "false"
    ANVIL_DRIVES: "2"
    ANVIL_SHUTDOWN_DELAY: 3s
    ANVIL_PUBLIC_URL: ${ANVIL_PUBLIC_URL:-http://127.0.0.1:9000}
    # The nodes publish no ports, so only the proxy reaches them, from one of the ranges of container networks.
    ANVIL_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
  tmpfs:
    - /tmp
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 120s
  restart: unless-stopped

services:
  node-1:
    <<: *node
    hostname: node-1
    command: [up, --network, node-1]
    volumes:
      - node-1:/data

  node-2:
    <<: *node
    hostname: node-2
    command: [up, --network, node-2]
    volumes:
      - node-2:/data

  node-3:
    <<: *node
    hostname: node-3
    command: [up, --network, node-3]
    volumes:
      - node-3:/data

  proxy:
    image: docker.io/library/caddy:2
    ports:
      - "127.0.0.1:9000:9000"
      - "127.0.0.1:9001:9001"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
    restart: unless-stopped

volumes:
  node-1:
  node-2:
  node-3:
