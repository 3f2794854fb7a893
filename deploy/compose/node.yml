# One node of a cluster; use this file on every host: docker-compose -f node.yml up -d
# The settings of a host are in .env in the same folder: HOST_IP, and BOOTSTRAP_ADDRS on every host except the first.
# The databases run elsewhere. See docs/operations/scaling.md.
services:
  anvil:
    image: ${ANVIL_IMAGES:-localhost/anvil}:${ANVIL_TAG:-0.1.0}
    restart: unless-stopped
    environment:
      # Passwords must be URL-encoded.
      GLOBAL_DATABASE_URL: ${GLOBAL_DATABASE_URL:?postgres://user:password@host:5432/anvil_global}
      REGIONAL_DATABASE_URL: ${REGIONAL_DATABASE_URL:?postgres://user:password@host:5432/anvil_regional}
      REGION: ${REGION:-us-east-1}
      # Must be the same on all hosts. Generate it with: openssl rand -hex 32
      JWT_SECRET: ${JWT_SECRET:?}
      ANVIL_SECRET_ENCRYPTION_KEY: ${ANVIL_SECRET_ENCRYPTION_KEY:?}
      ANVIL_CLUSTER_SECRET: ${ANVIL_CLUSTER_SECRET:?}
      # `anvil admin` uses port 50051, which other hosts may reach. Set it to false if you do not need it.
      ANVIL_ADMIN_API: ${ANVIL_ADMIN_API:-true}
      # The process listens on all interfaces of the container. Other hosts use the address of the host.
      MANAGEMENT_BIND_ADDR: 0.0.0.0:20052
      QUIC_BIND_ADDR: /ip4/0.0.0.0/udp/7443/quic-v1
      ANVIL_STORAGE_PORT: "50071"
      PUBLIC_ADDRS: /ip4/${HOST_IP:?the address of this host}/udp/7443/quic-v1
      PUBLIC_GRPC_ADDR: http://${HOST_IP}:50051
      # Empty on the first host; /ip4/THE-FIRST-HOST/udp/7443/quic-v1 on the others.
      BOOTSTRAP_ADDRS: ${BOOTSTRAP_ADDRS:-}
      # logstash, ecs or gelf: the log is written as JSON, for log collectors.
      ANVIL_LOG_FORMAT: ${ANVIL_LOG_FORMAT:-}
      ANVIL_LOG_LEVEL: ${ANVIL_LOG_LEVEL:-}
      # Multicast does not leave the network of a container.
      ENABLE_MDNS: "false"
    ports:
      - "9000:9000"
      - "50051:50051"
      - "7443:7443/udp"
      # The storage service, for the gateways on other hosts.
      - "50071:50071"
      # Health and metrics, only for this host.
      - "127.0.0.1:20052:20052"
    volumes:
      - anvil:/data
    tmpfs:
      - /tmp
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # The time for running requests to finish.
    stop_grace_period: 60s

volumes:
  anvil:
