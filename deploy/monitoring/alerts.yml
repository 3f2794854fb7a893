# Every alert has a section in docs/operations/monitoring.md. Test: promtool test rules alerts-test.yml
groups:
  - name: anvil
    rules:
      - alert: AnvilServiceDown
        expr: up{job=~".*anvil.*"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.instance }} cannot be scraped"
          description: "The process has ended or hangs, or its management port is unreachable."
          runbook: docs/operations/monitoring.md#anvilservicedown
      - alert: AnvilS3Errors
        expr: sum(rate(anvil_s3_requests_seconds_count{status=~"5..",code!="SlowDown"}[5m])) / sum(rate(anvil_s3_requests_seconds_count[5m])) > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the S3 requests fail with a server error"
          description: "More than 1 % of the requests got a status of 500 or above, other than SlowDown."
          runbook: docs/operations/monitoring.md#anvils3errors
      - alert: AnvilS3Slow
        expr: histogram_quantile(0.99, sum by (le, operation) (rate(anvil_s3_first_byte_seconds_bucket{operation=~"GetObject|HeadObject|ListObjectsV2"}[5m]))) > 5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.operation }} needs {{ $value }} s for the first byte at the 99th percentile"
          description: "Drives, databases or gateways are overloaded. The time that clients need for the download does not count."
          runbook: docs/operations/monitoring.md#anvils3slow
      - alert: AnvilGrpcErrors
        # Excludes membership: its streams last as long as the services, so a restart ends all of them with an error.
        expr: sum by (rpc_service) (rate(grpc_server_seconds_count{rpc_service=~"anvil.*",rpc_service!~"anvil.membership.*",grpc_status_code=~"UNKNOWN|INTERNAL|DATA_LOSS|UNAVAILABLE"}[5m])) / sum by (rpc_service) (rate(grpc_server_seconds_count[5m])) > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.rpc_service }} fail with a server error"
          description: "More than 1 % of the calls ended with UNAVAILABLE, INTERNAL, UNKNOWN or DATA_LOSS."
          runbook: docs/operations/monitoring.md#anvilgrpcerrors
      - alert: AnvilGrpcSlow
        expr: histogram_quantile(0.99, sum by (le, rpc_service, rpc_method) (rate(grpc_server_seconds_bucket{rpc_method=~"HeadObject|DeleteObject|LookUp.*|Commit.*"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.rpc_method }} of {{ $labels.rpc_service }} takes more than a second at the 99th percentile"
          description: "Calls without content are slow, because databases or services are overloaded."
          runbook: docs/operations/monitoring.md#anvilgrpcslow
      - alert: AnvilGatewaysFull
        expr: sum(rate(anvil_s3_requests_seconds_count{code="SlowDown"}[5m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Gateways refuse requests with SlowDown"
          description: "A gateway has reached its limit of concurrent requests (ANVIL_MAX_REQUESTS), and requests have waited too long."
          runbook: docs/operations/monitoring.md#anvilgatewaysfull
      - alert: AnvilObjectsUnreadable
        expr: max(anvil_redundancy_unreadable_objects) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} objects have too few shards to be read"
          description: "More drives are missing than their parity allows. Keep the missing disks."
          runbook: docs/operations/monitoring.md#anvilobjectsunreadable
      - alert: AnvilObjectsAtRisk
        expr: max(anvil_redundancy_degraded_objects) > 0 and min(anvil_redundancy_survives{part="objects",domain="disk"}) == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} objects lack shards, and one more failed disk can lose data"
          description: "Do not stop a node or remove a drive until they are repaired."
          runbook: docs/operations/monitoring.md#anvilobjectsatrisk
      - alert: AnvilObjectsDegraded
        expr: max(anvil_redundancy_degraded_objects) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} objects lack shards"
          description: "They survive fewer failures until they are repaired. `anvil status` shows the progress."
          runbook: docs/operations/monitoring.md#anvilobjectsdegraded
      - alert: AnvilRedundancyUnknown
        expr: max(anvil_redundancy_known) == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No gateway knows which failures the store survives"
          description: "A database does not answer, or there are no drives. The other alerts about redundancy cannot fire."
          runbook: docs/operations/monitoring.md#anvilredundancyunknown
      - alert: AnvilCatalogueCopiesMissing
        expr: max(anvil_catalogue_standbys_missing) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The catalogue lacks {{ $value }} synchronous standbys"
          description: "No object can be read without the catalogue."
          runbook: docs/operations/monitoring.md#anvilcataloguecopiesmissing
      - alert: AnvilCatalogueIsWeakest
        expr: count(anvil_redundancy_survives{part="store",domain!="zone"} == 0 and ignoring (part) anvil_redundancy_survives{part="objects"} > 0) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The objects survive the loss of a disk or a node, but the catalogue is not known to"
          description: "`anvil status` names the place of the catalogue and its copies."
          runbook: docs/operations/monitoring.md#anvilcatalogueisweakest
      - alert: AnvilCatalogueClocksDiffer
        expr: max(anvil_catalogue_clock_difference_seconds) > 10
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The clocks of the catalogue's members differ by {{ $value }} seconds"
          description: "A failover would shift the times of the history and of retention periods."
          runbook: docs/operations/monitoring.md#anvilcatalogueclocksdiffer
      - alert: AnvilBackupFailing
        expr: max(anvil_backup_failing) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The last backup of the catalogue has failed, or the scheduled one is overdue"
          description: "`anvil status` has the reason and the time of the last backup."
          runbook: docs/operations/monitoring.md#anvilbackupfailing
      - alert: AnvilDeletionsHalted
        expr: max(anvil_deletions_halted) == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The deletion of shards is halted after a restore or a recovery"
          description: "No space is freed until an administrator resumes it."
          runbook: docs/operations/monitoring.md#anvildeletionshalted
      - alert: AnvilBackgroundTaskStuck
        expr: max by (instance) (anvil_background_task_stuck) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A background task of {{ $labels.instance }} hangs or keeps failing"
          description: "`anvil status` and the console name the task and the reason."
          runbook: docs/operations/monitoring.md#anvilbackgroundtaskstuck
      - alert: AnvilDriveFailed
        expr: anvil_storage_drive_failed == 1
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} has failed"
          description: "After an I/O error no more shards are written to it."
          runbook: docs/operations/monitoring.md#anvildrivefailed
      - alert: AnvilDriveSlow
        expr: anvil_storage_drive_slow == 1
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} is much slower than its peers"
          description: "Requests avoid it where that costs no redundancy."
          runbook: docs/operations/monitoring.md#anvildriveslow
      - alert: AnvilDriveCorruption
        expr: increase(anvil_storage_drive_corruptions_total[1h]) > 0
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} returned corrupt records"
          description: "Checksums did not match. Clients got the correct data from other shards. The drive may be failing."
          runbook: docs/operations/monitoring.md#anvildrivecorruption
      - alert: AnvilDriveAlmostFull
        expr: anvil_storage_drive_usable_bytes / (anvil_storage_drive_usable_bytes + anvil_storage_drive_used_bytes) < 0.04
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free space"
          description: "Full drives refuse writes."
          runbook: docs/operations/monitoring.md#anvildrivealmostfull
      - alert: AnvilMembersDown
        expr: max(sum by (instance) (anvil_membership_services{role="storage",state=~"down|lost"})) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} storage nodes are down or lost"
          description: "Objects are read without their shards. Further failures may make objects unreadable."
          runbook: docs/operations/monitoring.md#anvilmembersdown
      - alert: AnvilAddressUnreachable
        expr: anvil_cluster_unreachable_addresses > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Other nodes do not reach {{ $value }} addresses of {{ $labels.instance }}"
          description: "If the drives of a node are unreachable, its shards count as lost when other nodes read."
          runbook: docs/operations/monitoring.md#anviladdressunreachable
      - alert: AnvilTasksOverdue
        expr: max by (type) (anvil_tasks_overdue_seconds{state="pending"}) > 3600
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Tasks {{ $labels.type }} have been due for {{ $value | humanizeDuration }}"
          description: "There are too few workers, or they are down or fail."
          runbook: docs/operations/monitoring.md#anviltasksoverdue
      - alert: AnvilDeadLetters
        expr: max by (type) (anvil_tasks_queued{state="dead_letter"}) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} tasks {{ $labels.type }} are dead letters"
          description: "They failed too often. Only drains are repeated automatically."
          runbook: docs/operations/monitoring.md#anvildeadletters
      - alert: AnvilReplicationDelayed
        expr: max(anvil_replication_lag_seconds) > 900
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The replication to another site is {{ $value | humanizeDuration }} behind"
          description: "If this site was lost now, the other one would not have the latest versions."
          runbook: docs/operations/monitoring.md#anvilreplicationdelayed
      - alert: AnvilNotificationsDelayed
        expr: max by (target) (anvil_events_lag_seconds) > 900
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The notifications for {{ $labels.target }} are {{ $value | humanizeDuration }} behind"
          description: "Events that leave the change feed before they are sent are lost for this target."
          runbook: docs/operations/monitoring.md#anvilnotificationsdelayed
      - alert: AnvilMassDeletion
        expr: max by (tenant, bucket, undo_at, author) (anvil_bucket_mass_deletion_objects) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} objects of the bucket {{ $labels.bucket }} were deleted or overwritten in a short time"
          description: "To undo this, run the command that is printed by anvil history {{ $labels.bucket }}"
          runbook: docs/operations/monitoring.md#anvilmassdeletion
      - alert: AnvilOutboxStuck
        expr: max(anvil_outbox_entries) > 10000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} tasks of the region wait in the outbox"
          description: "The global database is unreachable or slow. No data is lost, but deleted objects still use space."
          runbook: docs/operations/monitoring.md#anviloutboxstuck
      - alert: AnvilShardsMissing
        expr: sum(rate(anvil_blob_damages_total[15m])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Reads find missing shards"
          description: "Shards are repeatedly missing, corrupt or unreachable. Clients still get their data."
          runbook: docs/operations/monitoring.md#anvilshardsmissing
      - alert: AnvilDatabaseDiskAlmostFull
        expr: min by (instance) (anvil_database_free_bytes) < 2 * 1024^3
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The file system of PostgreSQL on {{ $labels.instance }} has only {{ $value | humanize1024 }}B free"
          description: "Uploads, copies and other additions are refused when it is nearly full."
          runbook: docs/operations/monitoring.md#anvildatabasediskalmostfull
      - alert: AnvilDatabaseFull
        expr: max(anvil_database_full) == 1
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "The file system of PostgreSQL is nearly full, so additions are refused"
          description: "Uploads, copies and other additions fail with 507 InsufficientStorage. Reads and deletions work."
          runbook: docs/operations/monitoring.md#anvildatabasefull
      - alert: AnvilDatabasePoolFull
        expr: max by (instance, pool) (hikaricp_connections_pending) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Calls wait for connections to the {{ $labels.pool }} database on {{ $labels.instance }}"
          description: "The pool (ANVIL_DATABASE_POOL_SIZE) or PostgreSQL is too small for the load."
          runbook: docs/operations/monitoring.md#anvildatabasepoolfull
      - alert: AnvilCertificateEnds
        expr: min by (job, bundle) (ssl_chain_expiry_seconds) < 7 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "A certificate of {{ $labels.job }} expires within a week (bundle {{ $labels.bundle }})"
          description: "After that, connections fail: those of clients for the bundle public, those of other services for cluster-files."
          runbook: docs/operations/monitoring.md#anvilcertificateends
      - alert: AnvilHeapFull
        expr: sum by (instance) (jvm_memory_used_bytes{area="heap",job=~".*anvil.*"}) / sum by (instance) (jvm_memory_max_bytes{area="heap",job=~".*anvil.*"} > 0) > 0.95
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The heap of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
          description: "The process may end with an OutOfMemoryError. Give it more memory or limit its requests."
          runbook: docs/operations/monitoring.md#anvilheapfull
