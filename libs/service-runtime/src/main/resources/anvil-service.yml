# Settings of all services. Each service imports this file, which overrides the service's own file.
anvil:
  own-region: ${REGION:}
  # ANVIL_CLUSTER_SECRET and ANVIL_NODE_NAME override these, like all variables with the name of a property.
  cluster-secret: ${CLUSTER_SECRET:}
  node-name: ${CLUSTER_NODE_NAME:}

server:
  # On Kubernetes, Boot would otherwise trust the X-Forwarded-* headers of all private addresses. TrustedProxies
  # evaluates them instead.
  forward-headers-strategy: none
  # The management port needs no credentials. These limits keep what its clients can use below 20 MiB of the heap.
  tomcat:
    max-connections: 256
    connection-timeout: 10s

spring:
  aop:
    # No bean needs a proxy, and the search for such beans prolongs the start.
    auto: false
  output:
    ansi:
      # The log escapes control characters, which include those of colours.
      enabled: never
  mvc:
    servlet:
      # Otherwise the first request initializes the servlet, and deadlocks with a shutdown at the same time.
      load-on-startup: 1
    formcontent:
      filter:
        # It reads the whole body of a PUT request into memory if the content type is that of a form.
        enabled: false
  servlet:
    multipart:
      enabled: false
  grpc:
    server:
      observation:
        # GrpcCallMetricsInterceptor measures calls at a fraction of the cost.
        enabled: false

logging:
  level:
    # The name of a removed node cannot be resolved, and callers get this as an error. Without this setting the channel
    # would also log several stack traces a second until the node is forgotten.
    io.grpc.internal.ManagedChannelImpl: error
    # A line for each message of a call that was refused, which clients can send without credentials.
    io.netty.handler.codec.http2: warn
    # Two lines for each request of an unknown path, which anybody can send to the management port.
    org.springframework.web.servlet.PageNotFound: error
  pattern:
    # The id of the request that the line belongs to, if any.
    correlation: "[%X{requestId:-}] "
  structured:
    format:
      # Empty: plain text. "logstash", "ecs" or "gelf": one JSON document per line.
      console: ${ANVIL_LOG_FORMAT:}

management:
  endpoints:
    web:
      exposure:
        include: health,info,prometheus
  endpoint:
    health:
      probes:
        enabled: true
      show-details: always
      # A node without configured peers has no health indicator for membership.
      validate-group-membership: false
      group:
        startup:
          include: readinessState
  info:
    java:
      enabled: true
