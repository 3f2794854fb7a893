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

anvil:
  cluster-secret: ${ANVIL_CLUSTER_SECRET:${CLUSTER_SECRET:}}
  cluster-secret-also-accepted: ${ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED:}
  membership:
    region: ${REGION:}
    zone: ${ANVIL_ZONE:}
    node-name: ${ANVIL_NODE_NAME:${CLUSTER_NODE_NAME:}}
    public-address: ${ANVIL_MEMBERSHIP_PUBLIC_ADDR:${PUBLIC_GRPC_ADDR:}}
    suspect-after: ${ANVIL_SUSPECT_AFTER:3s}
    down-after: ${ANVIL_DOWN_AFTER:10s}
    prune-after: ${ANVIL_PRUNE_AFTER:10m}
  cluster:
    listen: ${CLUSTER_LISTEN_ADDR:${QUIC_BIND_ADDR:/ip4/0.0.0.0/udp/7443/quic-v1}}
    announce: ${PUBLIC_CLUSTER_ADDRS:${PUBLIC_ADDRS:}}
    public-grpc: ${PUBLIC_API_ADDR:${PUBLIC_GRPC_ADDR:}}
    bootstrap: ${BOOTSTRAP_ADDRS:}
    mdns: ${ENABLE_MDNS:true}
    initialise: ${INIT_CLUSTER:false}
    data: ${ANVIL_MEMBERSHIP_DATA:./anvil-membership}
    region: ${REGION:}
    gossip-every: ${ANVIL_GOSSIP_EVERY:1s}
    suspect-after: ${anvil.membership.suspect-after}
    down-after: ${anvil.membership.down-after}
    prune-after: ${anvil.membership.prune-after}
    clock-tolerance: ${ANVIL_CLOCK_TOLERANCE:1m}
