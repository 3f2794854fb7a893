spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: metadata-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      address: ${ANVIL_METADATA_BIND:0.0.0.0}
      port: ${ANVIL_METADATA_PORT:50061}
      servlet:
        enabled: false
      shutdown:
        grace-period: 20s

server:
  address: ${ANVIL_METADATA_BIND:0.0.0.0}
  port: ${ANVIL_METADATA_MANAGEMENT_PORT:20062}
  shutdown: graceful

management:
  health:
    db:
      # The indicator "catalogue" replaces it. It reports which database does not answer, and whether the service can
      # work without it.
      enabled: false
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,catalogue

logging:
  level:
    # When a database becomes unreachable, HikariCP logs a stack trace for every connection. The health indicator and
    # the relay report it in one line.
    com.zaxxer.hikari.pool.ProxyConnection: error
    com.zaxxer.hikari.pool.PoolBase: error

anvil:
  # Gateway and worker of the same process call the methods directly. Their duration is limited by that of SQL statements.
  calls-on-calling-thread: true
  cluster-secret: ${ANVIL_CLUSTER_SECRET:${CLUSTER_SECRET:}}
  cluster-secret-also-accepted: ${ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED:}
  secret-encryption-key: ${ANVIL_SECRET_ENCRYPTION_KEY:}
  secret-decryption-keys: ${ANVIL_SECRET_DECRYPTION_KEYS:}
  region: ${REGION:}
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
    bind: ${ANVIL_METADATA_BIND:0.0.0.0}
    zone: ${ANVIL_ZONE:}
  first-admin:
    client-id: ${ANVIL_ADMIN_CLIENT_ID:}
    client-secret: ${ANVIL_ADMIN_CLIENT_SECRET:}
  database:
    global-url: ${GLOBAL_DATABASE_URL:}
    regional-url: ${REGIONAL_DATABASE_URL:}
  blob:
    commit-age: ${ANVIL_COMMIT_AGE:24h}
    sweep-age: ${ANVIL_SWEEP_AGE:48h}
    reclaim-delay: ${ANVIL_RECLAIM_DELAY:30s}
  history:
    retention: ${ANVIL_HISTORY_RETENTION:24h}
