spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: storage-node-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      address: ${ANVIL_STORAGE_BIND:0.0.0.0}
      port: ${ANVIL_STORAGE_PORT:50071}
      servlet:
        enabled: false
      shutdown:
        grace-period: 20s

server:
  address: ${ANVIL_STORAGE_BIND:0.0.0.0}
  port: ${ANVIL_STORAGE_MANAGEMENT_PORT:20072}
  shutdown: graceful

management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,drives,membership

logging:
  level:
    # Readers cancel a stream when they have the data that they need. Netty logs a warning for each cancellation.
    io.grpc.netty.NettyServerHandler: error

anvil:
  cluster-secret: ${ANVIL_CLUSTER_SECRET:${CLUSTER_SECRET:}}
  cluster-secret-also-accepted: ${ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED:}
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
    process-node-id: ${ANVIL_PROCESS_NODE_ID:}
  storage:
    drives: ${ANVIL_STORAGE_DRIVES:}
    drives-root: ${ANVIL_STORAGE_DRIVES_ROOT:}
    drive-count: ${ANVIL_STORAGE_DRIVE_COUNT:6}
    adopt-drives: ${ANVIL_STORAGE_ADOPT_DRIVES:false}
    segment-size: ${ANVIL_STORAGE_SEGMENT_SIZE:}
    reserve: ${ANVIL_STORAGE_RESERVE:256MB}
    open-shard-limit: ${ANVIL_STORAGE_OPEN_SHARD_LIMIT:1h}
    compaction-rate: ${ANVIL_STORAGE_COMPACTION_RATE:64MB}
    scrub-rate: ${ANVIL_STORAGE_SCRUB_RATE:}
    scrub-every: ${ANVIL_STORAGE_SCRUB_EVERY:24h}
    zone: ${ANVIL_ZONE:}
    public-address: ${PUBLIC_GRPC_ADDR:}
