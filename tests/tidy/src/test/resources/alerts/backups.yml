rule_files: [../../../../../../deploy/prometheus/alerts.yml]
tests:
  - name: uploads stop
    interval: 1m
    input_series:
      - series: partita_recovery_lag_seconds{job="partita", instance="a", table="orders"}
        values: 5x5 120x6
    alert_rule_test:
      - {alertname: PartitaRecoveryBehind, eval_time: 5m, exp_alerts: []}
      - {alertname: PartitaRecoveryBehind, eval_time: 10m, exp_alerts: []}
      - alertname: PartitaRecoveryBehind
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, table: orders}
            exp_annotations:
              summary: "The latest restorable time of orders is 2m 0s old"

  - name: a gap is reported for an hour
    interval: 1m
    input_series:
      - series: partita_backup_gaps_total{job="partita", instance="a"}
        values: 0 0 1x70
    alert_rule_test:
      - {alertname: PartitaBackupGap, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaBackupGap
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a}
            exp_annotations:
              summary: "a reports a recovery gap or a failed backup"
      - {alertname: PartitaBackupGap, eval_time: 63m, exp_alerts: []}

  - name: a failed job is reported for an hour
    interval: 1m
    input_series:
      - series: partita_backup_failed_jobs_total{job="partita", instance="a"}
        values: 0 0 1x70
    alert_rule_test:
      - {alertname: PartitaBackupJobFailed, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaBackupJobFailed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "A restore, export or import failed on a"
      - {alertname: PartitaBackupJobFailed, eval_time: 63m, exp_alerts: []}

  - name: one failure, later constant failures
    interval: 1m
    input_series:
      - series: partita_kinesis_failures_total{job="partita", instance="a"}
        values: 0 1x18 2+1x15
    alert_rule_test:
      - {alertname: PartitaKinesisFailing, eval_time: 11m, exp_alerts: []}
      - {alertname: PartitaKinesisFailing, eval_time: 29m, exp_alerts: []}
      - alertname: PartitaKinesisFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a keeps failing to deliver to Kinesis"

  - name: changes are dropped
    interval: 1m
    input_series:
      - series: partita_kinesis_gaps_total{job="partita", instance="a"}
        values: 0 0 1
      - series: partita_kinesis_skipped_records_total{job="partita", instance="a"}
        values: 0 0 0
    alert_rule_test:
      - {alertname: PartitaKinesisLoss, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaKinesisLoss
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a}
            exp_annotations:
              summary: "a dropped changes for Kinesis"

  - name: a record is skipped
    interval: 1m
    input_series:
      - series: partita_kinesis_gaps_total{job="partita", instance="a"}
        values: 0 0 0
      - series: partita_kinesis_skipped_records_total{job="partita", instance="a"}
        values: 0 0 1
    alert_rule_test:
      - {alertname: PartitaKinesisLoss, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaKinesisLoss
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a}
            exp_annotations:
              summary: "a dropped changes for Kinesis"

  - name: changes wait for an archive that reports no lag
    interval: 1m
    input_series:
      - series: partita_table_backlog_age_seconds{job="partita", instance="a", table="orders", consumer="archive"}
        values: 60+60x9
      - series: partita_table_backlog_age_seconds{job="partita", instance="a", table="carts", consumer="kinesis"}
        values: 60+60x9
    alert_rule_test:
      - {alertname: PartitaRecoveryBehind, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaRecoveryBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, table: orders}
            exp_annotations:
              summary: "The latest restorable time of orders is 7m 0s old"

  - name: Kinesis throttles briefly, then through a restart, then recovers
    interval: 1m
    input_series:
      - series: partita_backlog_age_seconds{job="partita", instance="a", consumer="kinesis"}
        values: 0 90 0x7 120+60x6 stale 600 0x5
      - series: partita_backlog_age_seconds{job="partita", instance="a", consumer="archive"}
        values: 900x24
    alert_rule_test:
      - {alertname: PartitaKinesisBehind, eval_time: 6m, exp_alerts: []}
      - {alertname: PartitaKinesisBehind, eval_time: 14m, exp_alerts: []}
      - alertname: PartitaKinesisBehind
        eval_time: 18m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita}
            exp_annotations:
              summary: "The oldest change that Kinesis has not accepted is 10m 0s old"
      - {alertname: PartitaKinesisBehind, eval_time: 21m, exp_alerts: []}
