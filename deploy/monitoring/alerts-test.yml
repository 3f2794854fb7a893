# Tests that each alert fires for its condition, and that no alert fires in a healthy cluster.
# Run: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: AnvilServiceDown
    interval: 1m
    input_series:
      - { series: "up{job=\"anvil-gateway\",instance=\"g1\"}", values: "0x10" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilServiceDown",alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilServiceDown",alertstate="firing",severity="critical",job="anvil-gateway",instance="g1"}'
            value: 1
  - name: AnvilS3Errors
    interval: 1m
    input_series:
      - { series: "anvil_s3_requests_seconds_count{status=\"200\"}", values: "0+60x30" }
      - { series: "anvil_s3_requests_seconds_count{status=\"500\"}", values: "0+6x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilS3Errors",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilS3Errors",alertstate="firing",severity="critical"}'
            value: 1
  - name: AnvilS3Slow
    interval: 1m
    input_series:
      - { series: "anvil_s3_first_byte_seconds_bucket{operation=\"GetObject\",le=\"5.0\"}", values: "0+0x30" }
      - { series: "anvil_s3_first_byte_seconds_bucket{operation=\"GetObject\",le=\"30.0\"}", values: "0+60x30" }
      - { series: "anvil_s3_first_byte_seconds_bucket{operation=\"GetObject\",le=\"+Inf\"}", values: "0+60x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilS3Slow",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilS3Slow",alertstate="firing",severity="warning",operation="GetObject"}'
            value: 1
  - name: AnvilGrpcErrors
    interval: 1m
    input_series:
      - { series: "grpc_server_seconds_count{rpc_service=\"anvil.v1.ObjectService\",grpc_status_code=\"OK\"}", values: "0+60x30" }
      - { series: "grpc_server_seconds_count{rpc_service=\"anvil.v1.ObjectService\",grpc_status_code=\"UNAVAILABLE\"}", values: "0+6x30" }
      - { series: "grpc_server_seconds_count{rpc_service=\"anvil.metadata.v1.ObjectCatalogue\",grpc_status_code=\"OK\"}", values: "0+60x30" }
      - { series: "grpc_server_seconds_count{rpc_service=\"anvil.metadata.v1.ObjectCatalogue\",grpc_status_code=\"NOT_FOUND\"}", values: "0+60x30" }
      - { series: "grpc_server_seconds_count{rpc_service=\"anvil.membership.v1.MembershipService\",grpc_status_code=\"UNAVAILABLE\"}", values: "0+1x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilGrpcErrors",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilGrpcErrors",alertstate="firing",severity="critical",rpc_service="anvil.v1.ObjectService"}'
            value: 1
  - name: AnvilGrpcSlow
    interval: 1m
    input_series:
      - { series: "grpc_server_seconds_bucket{rpc_service=\"anvil.metadata.v1.ObjectCatalogue\",rpc_method=\"LookUpObject\",le=\"1.0\"}", values: "0+6x30" }
      - { series: "grpc_server_seconds_bucket{rpc_service=\"anvil.metadata.v1.ObjectCatalogue\",rpc_method=\"LookUpObject\",le=\"5.0\"}", values: "0+60x30" }
      - { series: "grpc_server_seconds_bucket{rpc_service=\"anvil.metadata.v1.ObjectCatalogue\",rpc_method=\"LookUpObject\",le=\"+Inf\"}", values: "0+60x30" }
      - { series: "grpc_server_seconds_bucket{rpc_service=\"anvil.v1.ObjectService\",rpc_method=\"GetObject\",le=\"1.0\"}", values: "0+0x30" }
      - { series: "grpc_server_seconds_bucket{rpc_service=\"anvil.v1.ObjectService\",rpc_method=\"GetObject\",le=\"5.0\"}", values: "0+60x30" }
      - { series: "grpc_server_seconds_bucket{rpc_service=\"anvil.v1.ObjectService\",rpc_method=\"GetObject\",le=\"+Inf\"}", values: "0+60x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilGrpcSlow",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilGrpcSlow",alertstate="firing",severity="warning",rpc_service="anvil.metadata.v1.ObjectCatalogue",rpc_method="LookUpObject"}'
            value: 1
  - name: AnvilGatewaysFull
    interval: 1m
    input_series:
      - { series: "anvil_s3_requests_seconds_count{code=\"SlowDown\",status=\"503\"}", values: "0+6x30" }
      - { series: "anvil_s3_requests_seconds_count{code=\"-\",status=\"200\"}", values: "0+60000x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilGatewaysFull",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilGatewaysFull",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilObjectsUnreadable
    interval: 1m
    input_series:
      - { series: 'anvil_redundancy_unreadable_objects', values: "7x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilObjectsUnreadable",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilObjectsUnreadable",alertstate="firing",severity="critical"}'
            value: 1
  - name: AnvilObjectsAtRisk
    interval: 1m
    input_series:
      - { series: 'anvil_redundancy_degraded_objects', values: "215x30" }
      - { series: 'anvil_redundancy_survives{part="objects",domain="disk"}', values: "0x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilObjectsAtRisk",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilObjectsAtRisk",alertstate="firing",severity="critical"}'
            value: 1
  - name: AnvilObjectsDegraded
    interval: 1m
    input_series:
      - { series: 'anvil_redundancy_degraded_objects', values: "215x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilObjectsDegraded",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilObjectsDegraded",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilRedundancyUnknown
    interval: 1m
    input_series:
      - { series: 'anvil_redundancy_known', values: "0x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilRedundancyUnknown",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilRedundancyUnknown",alertstate="firing",severity="critical"}'
            value: 1
  - name: AnvilCatalogueCopiesMissing
    interval: 1m
    input_series:
      - { series: 'anvil_catalogue_standbys_missing', values: "1x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilCatalogueCopiesMissing",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilCatalogueCopiesMissing",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilCatalogueClocksDiffer
    interval: 1m
    input_series:
      - { series: 'anvil_catalogue_clock_difference_seconds', values: "40x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilCatalogueClocksDiffer",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilCatalogueClocksDiffer",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilCatalogueIsWeakest
    interval: 1m
    input_series:
      - { series: 'anvil_redundancy_survives{part="store",domain="node"}', values: "0x30" }
      - { series: 'anvil_redundancy_survives{part="objects",domain="node"}', values: "1x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilCatalogueIsWeakest",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilCatalogueIsWeakest",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilBackupFailing
    interval: 1m
    input_series:
      - { series: 'anvil_backup_failing', values: "1x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilBackupFailing",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilBackupFailing",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilDeletionsHalted
    interval: 1m
    input_series:
      - { series: 'anvil_deletions_halted', values: "1x90" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDeletionsHalted",alertstate="firing"}
        eval_time: 70m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDeletionsHalted",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilBackgroundTaskStuck
    interval: 1m
    input_series:
      - { series: 'anvil_background_task_stuck{instance="a",task="upkeep"}', values: "1x20" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilBackgroundTaskStuck",alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilBackgroundTaskStuck",alertstate="firing",instance="a",severity="warning"}'
            value: 1
  - name: AnvilDriveFailed
    interval: 1m
    input_series:
      - { series: "anvil_storage_drive_failed{drive=\"d1\",instance=\"s1\"}", values: "0 0 1 1" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDriveFailed",alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDriveFailed",alertstate="firing",severity="critical",drive="d1",instance="s1"}'
            value: 1
  - name: AnvilDriveSlow
    interval: 1m
    input_series:
      - { series: "anvil_storage_drive_slow{drive=\"d1\",instance=\"s1\"}", values: "0 0 1 1" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDriveSlow",alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDriveSlow",alertstate="firing",severity="warning",drive="d1",instance="s1"}'
            value: 1
  - name: AnvilDriveCorruption
    interval: 1m
    input_series:
      - { series: "anvil_storage_drive_corruptions_total{drive=\"d1\",instance=\"s1\"}", values: "0 0 0 1 1 1" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDriveCorruption",alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDriveCorruption",alertstate="firing",severity="critical",drive="d1",instance="s1"}'
            value: 1
  - name: AnvilDriveAlmostFull
    interval: 1m
    input_series:
      - { series: "anvil_storage_drive_usable_bytes{drive=\"d1\",instance=\"s1\"}", values: "3x30" }
      - { series: "anvil_storage_drive_used_bytes{drive=\"d1\",instance=\"s1\"}", values: "95x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDriveAlmostFull",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDriveAlmostFull",alertstate="firing",severity="warning",drive="d1",instance="s1"}'
            value: 1
  - name: AnvilMembersDown
    interval: 1m
    input_series:
      # Placement forgets a lost node after ten minutes. The alert continues until an operator acts.
      - { series: "anvil_membership_services{role=\"storage\",state=\"down\",instance=\"m1\"}", values: "1x9 0x50" }
      - { series: "anvil_membership_services{role=\"storage\",state=\"lost\",instance=\"m1\"}", values: "0x9 1x30 0x20" }
      - { series: "anvil_membership_services{role=\"storage\",state=\"up\",instance=\"m1\"}", values: "5x60" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilMembersDown",alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilMembersDown",alertstate="firing",severity="critical"}'
            value: 1
      - expr: ALERTS{alertname="AnvilMembersDown",alertstate="firing"}
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilMembersDown",alertstate="firing",severity="critical"}'
            value: 1
      - expr: ALERTS{alertname="AnvilMembersDown"}
        eval_time: 45m
        exp_samples: []
  - name: AnvilAddressUnreachable
    interval: 1m
    input_series:
      - { series: "anvil_cluster_unreachable_addresses{instance=\"m1\"}", values: "1x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilAddressUnreachable",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilAddressUnreachable",alertstate="firing",severity="warning",instance="m1"}'
            value: 1
  - name: AnvilTasksOverdue
    interval: 1m
    input_series:
      - { series: "anvil_tasks_overdue_seconds{state=\"pending\",type=\"reclaim_blob\"}", values: "4000+60x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilTasksOverdue",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilTasksOverdue",alertstate="firing",severity="warning",type="reclaim_blob"}'
            value: 1
  - name: AnvilDeadLetters
    interval: 1m
    input_series:
      - { series: "anvil_tasks_queued{state=\"dead_letter\",type=\"repair_blob\"}", values: "2x5" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDeadLetters",alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDeadLetters",alertstate="firing",severity="warning",type="repair_blob"}'
            value: 1
  - name: AnvilReplicationDelayed
    interval: 1m
    input_series:
      - { series: "anvil_replication_lag_seconds", values: "0+60x60" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilReplicationDelayed",alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilReplicationDelayed",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilNotificationsDelayed
    interval: 1m
    input_series:
      - { series: 'anvil_events_lag_seconds{target="webhook/search"}', values: "0+60x60" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilNotificationsDelayed",alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilNotificationsDelayed",alertstate="firing",severity="warning",target="webhook/search"}'
            value: 1
  - name: AnvilMassDeletion
    interval: 1m
    input_series:
      - { series: "anvil_bucket_mass_deletion_objects{tenant=\"t\",bucket=\"b\",undo_at=\"x\"}", values: "5000x5" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilMassDeletion",alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilMassDeletion",alertstate="firing",severity="warning",tenant="t",bucket="b",undo_at="x"}'
            value: 1
  - name: AnvilDatabaseDiskAlmostFull
    interval: 1m
    input_series:
      - { series: "anvil_database_free_bytes{instance=\"a\"}", values: "3000000000-100000000x20" }
      - { series: "anvil_database_free_bytes{instance=\"b\"}", values: "3000000000x20" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDatabaseDiskAlmostFull",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDatabaseDiskAlmostFull",alertstate="firing",severity="warning",instance="a"}'
            value: 1
  - name: AnvilDatabaseFull
    interval: 1m
    input_series:
      - { series: "anvil_database_full", values: "0 0 1 1" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDatabaseFull",alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDatabaseFull",alertstate="firing",severity="critical"}'
            value: 1
  - name: AnvilOutboxStuck
    interval: 1m
    input_series:
      - { series: "anvil_outbox_entries", values: "20000x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilOutboxStuck",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilOutboxStuck",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilShardsMissing
    interval: 1m
    input_series:
      - { series: "anvil_blob_damages_total{failure=\"missing\"}", values: "0+6x60" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilShardsMissing",alertstate="firing"}
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilShardsMissing",alertstate="firing",severity="warning"}'
            value: 1
  - name: AnvilDatabasePoolFull
    interval: 1m
    input_series:
      - { series: "hikaricp_connections_pending{pool=\"regional\",instance=\"md1\"}", values: "3x20" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilDatabasePoolFull",alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilDatabasePoolFull",alertstate="firing",severity="warning",instance="md1",pool="regional"}'
            value: 1
  - name: AnvilCertificateEnds
    interval: 1m
    input_series:
      - { series: "ssl_chain_expiry_seconds{job=\"anvil-gateway\",instance=\"g1\",bundle=\"public\",chain=\"ssl-certificate\"}", values: "600000-60x180" }
      - { series: "ssl_chain_expiry_seconds{job=\"anvil-gateway\",instance=\"g1\",bundle=\"cluster-files\",chain=\"ssl\"}", values: "7000000-60x180" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilCertificateEnds",alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilCertificateEnds",alertstate="firing",severity="warning",job="anvil-gateway",bundle="public"}'
            value: 1
  - name: AnvilHeapFull
    interval: 1m
    input_series:
      - { series: "jvm_memory_used_bytes{area=\"heap\",instance=\"g1\",job=\"anvil-gateway\",id=\"old\"}", values: "98x30" }
      - { series: "jvm_memory_max_bytes{area=\"heap\",instance=\"g1\",job=\"anvil-gateway\",id=\"old\"}", values: "100x30" }
      - { series: "jvm_memory_max_bytes{area=\"heap\",instance=\"g1\",job=\"anvil-gateway\",id=\"eden\"}", values: "-1x30" }
    promql_expr_test:
      - expr: ALERTS{alertname="AnvilHeapFull",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="AnvilHeapFull",alertstate="firing",severity="warning",instance="g1"}'
            value: 1
  - name: all is well
    interval: 1m
    input_series:
      - { series: 'up{job="anvil-gateway",instance="g1"}', values: "1x60" }
      - { series: 'anvil_s3_requests_seconds_count{code="-",status="200"}', values: "0+600x60" }
      - { series: 'anvil_s3_first_byte_seconds_bucket{operation="GetObject",le="5.0"}', values: "0+600x60" }
      - { series: 'anvil_s3_first_byte_seconds_bucket{operation="GetObject",le="+Inf"}', values: "0+600x60" }
      - { series: 'anvil_storage_drive_failed{drive="d1"}', values: "0x60" }
      - { series: 'anvil_storage_drive_corruptions_total{drive="d1"}', values: "0x60" }
      - { series: 'anvil_storage_drive_usable_bytes{drive="d1"}', values: "60x60" }
      - { series: 'anvil_storage_drive_used_bytes{drive="d1"}', values: "40x60" }
      # Clients with slow downloads, and gateways that were removed by scaling down.
      - { series: 'anvil_s3_requests_seconds_bucket{operation="GetObject",le="5.0"}', values: "0x60" }
      - { series: 'anvil_s3_requests_seconds_bucket{operation="GetObject",le="+Inf"}', values: "0+600x60" }
      - { series: 'anvil_membership_services{role="gateway",state="down"}', values: "2x60" }
      - { series: 'anvil_membership_services{role="storage",state="down"}', values: "0x60" }
      - { series: 'anvil_membership_services{role="storage",state="lost"}', values: "0x60" }
      - { series: 'grpc_server_seconds_count{rpc_service="anvil.v1.ObjectService",grpc_status_code="OK"}', values: "0+600x60" }
      - { series: 'grpc_server_seconds_count{rpc_service="anvil.v1.ObjectService",grpc_status_code="CANCELLED"}', values: "0+60x60" }
      - { series: 'anvil_tasks_overdue_seconds{state="pending",type="reclaim_blob"}', values: "20x60" }
      - { series: 'anvil_outbox_entries', values: "3x60" }
      - { series: 'hikaricp_connections_pending{pool="regional",instance="md1"}', values: "0x60" }
      - { series: 'ssl_chain_expiry_seconds{job="anvil-gateway",bundle="public"}', values: "700000x60" }
    promql_expr_test:
      - expr: ALERTS
        eval_time: 60m
        exp_samples: []
