# Scrapes the management port of every service. With `anvil up` the first job is sufficient, because the port of a node
# has the metrics of all its services. On Kubernetes use the chart's ServiceMonitor instead (monitoring.serviceMonitor).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: anvil-gateway
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [gateway-1.internal:20052, gateway-2.internal:20052]
  - job_name: anvil-metadata
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [metadata-1.internal:20062]
  - job_name: anvil-storage
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [storage-1.internal:20072]
  - job_name: anvil-membership
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [membership-1.internal:20082]
  - job_name: anvil-gc-worker
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [worker-1.internal:20092]
