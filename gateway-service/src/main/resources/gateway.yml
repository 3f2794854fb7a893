spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: gateway-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      servlet:
        enabled: false
      # Clients need no token for it and could keep any number of its calls open.
      reflection:
        enabled: false
      shutdown:
        grace-period: 20s
  lifecycle:
    timeout-per-shutdown-phase: 25s
  # GatewayServlet handles all requests. Filters, error pages and parsers of Spring MVC must not change them.
  autoconfigure:
    exclude:
      - org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration
      - org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration
      - org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration
      - org.springframework.boot.servlet.autoconfigure.HttpEncodingAutoConfiguration
      - org.springframework.boot.servlet.autoconfigure.MultipartAutoConfiguration
      # On the class path only if metadata-service runs in the same process.
      - org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
      - org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration
      - org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration
      - org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration
      - org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration
      - org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration
      - org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration
      - org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration
      - org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration
      - org.springframework.boot.data.autoconfigure.metrics.DataRepositoryMetricsAutoConfiguration
      - org.springframework.boot.data.autoconfigure.web.DataWebAutoConfiguration

server:
  shutdown: graceful

management:
  server:
    address: ${ANVIL_GATEWAY_MANAGEMENT_BIND:0.0.0.0}
    port: ${ANVIL_GATEWAY_MANAGEMENT_PORT:20052}
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,gateway

logging:
  level:
    # Readers cancel a stream when they have the data that they need. Netty logs a warning for each cancellation.
    io.grpc.netty.NettyServerHandler: error
    # The clients of brokers log their settings and each attempt to connect. The gateway reports an outage in one line.
    org.apache.kafka: "off"
    com.rabbitmq: "off"

anvil:
  cluster-secret: ${ANVIL_CLUSTER_SECRET:${CLUSTER_SECRET:}}
  cluster-secret-also-accepted: ${ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED:}
  gateway:
    region: ${REGION:}
    s3-address: ${HTTP_BIND_ADDR:0.0.0.0:9000}
    api-address: ${API_LISTEN_ADDR:${GRPC_BIND_ADDR:0.0.0.0:50051}}
    s3-domain: ${ANVIL_S3_DOMAIN:localhost}
    website-domain: ${ANVIL_WEBSITE_DOMAIN:${anvil.website-domain-default:}}
    max-requests: ${ANVIL_MAX_REQUESTS:0}
    max-connections: ${ANVIL_MAX_CONNECTIONS:0}
    user-requests-per-second: ${ANVIL_USER_REQUESTS_PER_SECOND:0}
    client-silence: ${ANVIL_CLIENT_SILENCE:60s}
    client-min-rate: ${ANVIL_CLIENT_MIN_RATE:1000}
    sig-v2: ${ANVIL_SIGV2:true}
    trusted-proxies: ${ANVIL_TRUSTED_PROXIES:}
    content:
      coder: ${ANVIL_CODER:AUTO}
    peers:
      metadata-addresses: ${METADATA_ADDRS:}
    cluster:
      listen: ${anvil.gateway.api-address}
      public-address: ${PUBLIC_API_ADDR:${PUBLIC_GRPC_ADDR:}}
      zone: ${ANVIL_ZONE:}
    shared-cache:
      url: ${ANVIL_SHARED_CACHE_URL:}
      fresh: ${ANVIL_SHARED_CACHE_FRESH:500ms}
      ca: ${ANVIL_SHARED_CACHE_CA:}
      key: ${ANVIL_SECRET_ENCRYPTION_KEY:}
    replication:
      concurrency: ${ANVIL_REPLICATION_CONCURRENCY:16}
      ca: ${ANVIL_REPLICATION_CA:}
    outbound:
      allowed-local-hosts: ${ANVIL_ALLOWED_LOCAL_HOSTS:}
    forward:
      enabled: ${ANVIL_FORWARD_TO_REGIONS:}
      domain: ${anvil.gateway.s3-domain}
      website-domain: ${anvil.gateway.website-domain}
      secret: ${JWT_SECRET:}
      secret-also-accepted: ${JWT_SECRET_ALSO_ACCEPTED:}
    api:
      admin: ${ANVIL_ADMIN_API:${anvil.admin-api-default:false}}
      jwt-secret: ${JWT_SECRET:}
      jwt-secret-also-accepted: ${JWT_SECRET_ALSO_ACCEPTED:}
    sts:
      secret: ${JWT_SECRET:}
      secret-also-accepted: ${JWT_SECRET_ALSO_ACCEPTED:}
    encryption:
      installation-key: ${ANVIL_SECRET_ENCRYPTION_KEY:}
      former-keys: ${ANVIL_SECRET_DECRYPTION_KEYS:}
      key-names: ${ANVIL_KMS_KEYS:}
      default-key-name: ${ANVIL_KMS_DEFAULT_KEY:aws/s3}
  # Spring finds ANVIL_IDENTITY_PROVIDERS_0_ISSUER and the like without an entry here.
  identity:
    plaintext-hosts: ${ANVIL_IDENTITY_PLAINTEXT_HOSTS:}
    any-audience: ${ANVIL_IDENTITY_ANY_AUDIENCE:false}
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
    process-node-id: ${ANVIL_PROCESS_NODE_ID:}
