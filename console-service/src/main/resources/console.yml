spring:
  application:
    name: console-service
  output:
    ansi:
      # The log escapes control characters, which include those of colours.
      enabled: never
  main:
    banner-mode: "off"
    # Most consoles are opened seldom. The clients of the gateways are created with the first sign-in.
    lazy-initialization: true
  # Requests run on platform threads, which the limit for connections bounds. Virtual threads are not preempted, so two long
  # previews would delay all other requests on two cores.
  web:
    resources:
      add-mappings: false
  mvc:
    servlet:
      # Otherwise the first request initializes the servlet, and deadlocks with a shutdown at the same time.
      load-on-startup: 1
    formcontent:
      filter:
        # It reads the whole body of a PUT request into memory if the content type is that of a form.
        enabled: false
  lifecycle:
    timeout-per-shutdown-phase: 25s

server:
  address: ${ANVIL_CONSOLE_BIND:0.0.0.0}
  port: ${ANVIL_CONSOLE_PORT:9001}
  shutdown: graceful
  # ForwardedRequestFilter evaluates X-Forwarded-* headers of trusted proxies.
  forward-headers-strategy: none
  max-http-request-header-size: 16KB
  compression:
    enabled: true
    mime-types: text/html,text/css,text/plain,text/javascript,application/json,image/svg+xml
  tomcat:
    # SessionFilter limits the size of requests, and LimitConfiguration the number of connections.
    max-http-form-post-size: 512KB
    max-swallow-size: 1MB
    threads:
      min-spare: 2
    servlet:
      # Redirects then keep the scheme of the browser, also behind a proxy that is not trusted.
      use-relative-redirects: true
    connection-timeout: 20s
    keep-alive-timeout: 60s

logging:
  level:
    # A line for each request of an unknown path, which anybody can send.
    org.springframework.web.servlet.PageNotFound: error
    # At the stop, Tomcat takes the shared threads of gRPC for a leak, although they end with the process.
    org.apache.catalina.loader.WebappClassLoaderBase: error
  structured:
    format:
      console: ${ANVIL_LOG_FORMAT:}

# Spring binds ANVIL_* by name. Only variables with other names need an entry (ADR 44).
anvil:
  console:
    cluster-secret: ${ANVIL_CLUSTER_SECRET:${CLUSTER_SECRET:}}
    public-s3-endpoint: ${ANVIL_PUBLIC_URL:}
    region: ${REGION:us-east-1}
