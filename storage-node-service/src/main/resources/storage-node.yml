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
        # Ready, no drive is loading its index, and the next node may stop (RolloutGate).
        rollout:
          include: readinessState,drives,membership,rolloutGate
          status:
            order: down,out-of-service,loading,unknown,up
            http-mapping: { down: 503, out-of-service: 503, loading: 503, unknown: 503 }

logging:
  level:
    # Readers cancel a stream when they have the data that they need. Netty logs a warning for each cancellation.
    io.grpc.netty.NettyServerHandler: error

# Spring binds ANVIL_* by name. Only variables with other names need an entry (ADR 44).
anvil:
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
  storage:
    zone: ${ANVIL_ZONE:}
    public-address: ${PUBLIC_GRPC_ADDR:}
