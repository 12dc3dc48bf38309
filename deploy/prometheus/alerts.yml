# Alert rules for Prometheus. docs/operate/monitoring.md says what each alert means and what to do.
# All clusters whose nodes are collected in jobs of their own are watched separately.
groups:
  - name: partita
    rules:
      - alert: PartitaNodeDown
        expr: >
          up{job=~"partita.*"} == 0
          or (up == 0 and on (job, instance) last_over_time(partita_node_info[1d]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: PartitaNoMetrics
        # A single server has no label cluster, and gets one when it is adopted, so its job names it.
        expr: >
          (count by (cluster) (last_over_time(partita_node_info{cluster!=""}[1d])
          unless on (instance) partita_node_info) unless on (cluster) partita_node_info)
          or (count by (job) (last_over_time(partita_node_info{cluster=""}[1d])
          unless on (instance) partita_node_info) unless on (job) partita_node_info)
          or on () absent(partita_node_info)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ if $labels.job }}job {{ $labels.job }}{{ else }}cluster {{ $labels.cluster }}{{ end }} is being scraped"
          runbook: docs/operate/disaster-recovery.md
      - alert: PartitaNoLeader
        expr: sum by (job, group) (partita_group_leader) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Replication group {{ $labels.group }} has no leader: its items cannot be written"
          runbook: docs/operate/lost-quorum.md
      - alert: PartitaErrors
        expr: >
          sum by (job) (rate(partita_request_errors_total{status=~"5.."}[5m]))
          > 0.01 * sum by (job) (rate(partita_request_duration_seconds_count[5m]))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanize }} requests per second fail in the server"
      - alert: PartitaOverloaded
        expr: >
          sum by (job, instance) (rate(partita_refused_requests_total[5m]))
          > 0.01 * sum by (job, instance) (rate(partita_request_duration_seconds_count[5m]))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | humanize }} requests per second for overload"
      - alert: PartitaDiskFull
        expr: partita_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes: its disk is full"
          runbook: docs/operate/full-disk.md
      - alert: PartitaDiskSoonFull
        expr: >
          partita_disk_free_bytes < 3 * partita_disk_reserved_bytes
          or (partita_disk_free_bytes
          and predict_linear(partita_disk_free_bytes[6h], 86400) < partita_disk_reserved_bytes)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} will soon refuse writes: {{ $value | humanize1024 }}B left"
          runbook: docs/operate/full-disk.md
      - alert: PartitaDamagedFiles
        expr: partita_group_damaged_files > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged data in group {{ $labels.group }}"
          runbook: docs/operate/damaged-data.md
      - alert: PartitaReplicaFenced
        expr: partita_group_fenced == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The damaged replica of group {{ $labels.group }} on {{ $labels.instance }} is not rebuilt yet"
          runbook: docs/operate/damaged-replica.md
      - alert: PartitaReplicaRepaired
        expr: partita_group_repairs_total > 0 unless partita_group_repairs_total == partita_group_repairs_total offset 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rebuilt its replica of group {{ $labels.group }}: check its disk"
          runbook: docs/operate/damaged-replica.md
      - alert: PartitaReplicaHalted
        expr: partita_group_halted == 1
        labels: {severity: critical}
        annotations:
          summary: "The replica of group {{ $labels.group }} on {{ $labels.instance }} has diverged and is halted"
          runbook: docs/operate/diverged-replica.md
      - alert: PartitaComparisonOverdue
        expr: max by (job, group) (partita_group_comparison_age_seconds) > 2 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The replicas of group {{ $labels.group }} were not all compared for two days"
          runbook: docs/operate/diverged-replica.md
      - alert: PartitaReplicasDisagree
        expr: max by (job, group) (partita_group_disputed) == 1
        labels: {severity: critical}
        annotations:
          summary: "The replicas of group {{ $labels.group }} differ, and no majority agrees"
          runbook: docs/operate/diverged-replica.md
      - alert: PartitaReplicaBehind
        expr: partita_group_behind_seconds > 10
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind in group {{ $labels.group }}"
      - alert: PartitaGroupTimeAhead
        expr: max by (job, group) (partita_group_time_ahead_seconds and partita_group_leader == 1) > 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The time of group {{ $labels.group }} is {{ $value | humanizeDuration }} ahead of the clock"
          runbook: docs/operate/wrong-clock.md#group-time-ahead
      - alert: PartitaElections
        expr: sum by (job, group) (increase(partita_group_leaderships_total[30m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} had {{ $value | humanize }} leaders within half an hour"
      - alert: PartitaSlowLog
        expr: >
          histogram_quantile(0.99,
          sum by (job, instance, group, le) (rate(partita_group_log_round_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Writes to group {{ $labels.group }} take {{ $value | humanizeDuration }}"
      - alert: PartitaWritesStalled
        expr: partita_group_stall > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is too slow for the writes to group {{ $labels.group }}"
      - alert: PartitaIndexesBehind
        expr: sum by (job, table) (partita_table_index_lag_changes) > 10000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The global indexes of {{ $labels.table }} lack {{ $value | humanize }} changes"
      - alert: PartitaGarbage
        expr: rate(partita_gc_seconds_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} stands still for {{ $value | humanizePercentage }} of the time"
      - alert: PartitaNodesDisconnected
        expr: partita_peer_connected == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach node {{ $labels.peer }}"
      - alert: PartitaPartialPartition
        expr: partita_node_broken_links > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a broken link with a running node"
          runbook: docs/operate/partial-partition.md
      - alert: PartitaNodeNotReady
        expr: partita_node_not_ready == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready: {{ $labels.reason }}"
      - alert: PartitaClocksDiffer
        expr: abs(partita_peer_clock_ahead_seconds) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of {{ $labels.instance }} and {{ $labels.peer }} differ by {{ $value }} s"
          runbook: docs/operate/wrong-clock.md
      - alert: PartitaClockNotFollowed
        expr: abs(partita_clock_machine_ahead_seconds) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the confirmed time by {{ $value }} s"
          runbook: docs/operate/wrong-clock.md
      - alert: PartitaDeletionPaused
        expr: partita_clock_deletion_paused == 1 unless partita_clock_deletion_held == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} doubts the time and has paused deletion by age"
          runbook: docs/operate/wrong-clock.md
      - alert: PartitaDeletionHeld
        expr: partita_clock_deletion_held == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} holds deletion by age: correct its clock, or run 'partita admin confirm-clock'"
          runbook: docs/operate/wrong-clock.md#deletion-is-held
      - alert: PartitaCertificateEnds
        expr: partita_certificate_days < 14 or partita_link_certificate_days_left < 14
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value }} days"
          runbook: docs/operate/expired-certificates.md
      - alert: PartitaRecoveryBehind
        expr: >
          max by (job, table) (partita_recovery_lag_seconds) > 60
          or max by (job, table) (partita_table_backlog_age_seconds{consumer="archive"}) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The latest restorable time of {{ $labels.table }} is {{ $value | humanizeDuration }} old"
      - alert: PartitaBackupGap
        expr: increase(partita_backup_gaps_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reports a recovery gap or a failed backup"
      - alert: PartitaBackupJobFailed
        expr: increase(partita_backup_failed_jobs_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A restore, export or import failed on {{ $labels.instance }}"
      - alert: PartitaKinesisFailing
        expr: increase(partita_kinesis_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps failing to deliver to Kinesis"
      - alert: PartitaKinesisBehind
        # The range keeps the alert firing through a restart or a failover.
        expr: max by (job) (max_over_time(partita_backlog_age_seconds{consumer="kinesis"}[2m])) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The oldest change that Kinesis has not accepted is {{ $value | humanizeDuration }} old"
      - alert: PartitaKinesisLoss
        expr: increase(partita_kinesis_gaps_total[1h]) + increase(partita_kinesis_skipped_records_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} dropped changes for Kinesis"
      - alert: PartitaTlsCertificateExpires
        expr: partita_tls_certificate_days_left < 14
        labels: {severity: warning}
        annotations:
          summary: "The certificate that {{ $labels.instance }} shows to clients expires in {{ $value | humanize }} days"
          runbook: docs/operate/expired-certificates.md
      - alert: PartitaTlsReloadFailing
        expr: partita_tls_reload_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use its new certificate files"
      - alert: PartitaAuditRecordsDropped
        expr: increase(partita_audit_records_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The audit log of {{ $labels.instance }} has gaps"
      - alert: PartitaReplicationBehind
        expr: >
          max by (job, table, from, to) (partita_replication_lag_seconds) > 60
          or max by (job, table, from, to) (partita_replication_failing) == 1
          or on (job, table)
          max by (job, table) (partita_table_backlog_age_seconds{consumer="replication"}) > 60
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.table }} is not replicating{{ if $labels.to }} from {{ $labels.from }} to {{ $labels.to }}{{ end }} in time"
      - alert: PartitaReplicationResync
        expr: increase(partita_replication_resyncs_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.from }} scans {{ $labels.table }} to repair its replica in {{ $labels.to }}"
      - alert: PartitaRegionLinkDown
        expr: partita_region_link_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} in {{ $labels.from }} has no link to {{ $labels.to }}"
      - alert: PartitaRegionClockSkew
        expr: abs(partita_region_clock_ahead_seconds) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of {{ $labels.from }} and {{ $labels.to }} differ by {{ $value | humanizeDuration }}"
