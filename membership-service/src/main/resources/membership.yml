spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: membership-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      address: ${ANVIL_MEMBERSHIP_BIND:0.0.0.0}
      port: ${ANVIL_MEMBERSHIP_PORT:50081}
      servlet:
        enabled: false
      keepalive:
        time: 20s
        timeout: 10s
      shutdown:
        grace-period: 5s

server:
  address: ${ANVIL_MEMBERSHIP_BIND:0.0.0.0}
  port: ${ANVIL_MEMBERSHIP_MANAGEMENT_PORT:20082}
  shutdown: graceful

# Spring binds ANVIL_* by name. Only variables with other names need an entry (ADR 44).
anvil:
  membership:
    public-addr: ${PUBLIC_GRPC_ADDR:}
  cluster:
    listen: ${CLUSTER_LISTEN_ADDR:${QUIC_BIND_ADDR:/ip4/0.0.0.0/udp/7443/quic-v1}}
    announce: ${PUBLIC_CLUSTER_ADDRS:${PUBLIC_ADDRS:}}
    public-grpc: ${PUBLIC_API_ADDR:${PUBLIC_GRPC_ADDR:}}
    bootstrap: ${BOOTSTRAP_ADDRS:}
    mdns: ${ENABLE_MDNS:true}
    initialise: ${INIT_CLUSTER:false}
