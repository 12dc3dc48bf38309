rule_files: [../../../../../../deploy/prometheus/alerts.yml]
tests:
  - name: the lag grows
    interval: 1m
    input_series:
      - series: partita_replication_lag_seconds{job="partita", instance="a", table="orders", from="east", to="west"}
        values: 1x5 61x6
      - series: partita_replication_failing{job="partita", instance="a", table="orders", from="east", to="west"}
        values: 0x12
    alert_rule_test:
      - {alertname: PartitaReplicationBehind, eval_time: 5m, exp_alerts: []}
      - {alertname: PartitaReplicationBehind, eval_time: 10m, exp_alerts: []}
      - alertname: PartitaReplicationBehind
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, table: orders, from: east, to: west}
            exp_annotations:
              summary: "orders is not replicating from east to west in time"

  - name: attempts fail without a lag
    interval: 1m
    input_series:
      - series: partita_replication_lag_seconds{job="partita", instance="a", table="orders", from="east", to="west"}
        values: 0x9
      - series: partita_replication_failing{job="partita", instance="a", table="orders", from="east", to="west"}
        values: 0 1x8
    alert_rule_test:
      - {alertname: PartitaReplicationBehind, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaReplicationBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, table: orders, from: east, to: west}
            exp_annotations:
              summary: "orders is not replicating from east to west in time"

  - name: a scan is reported for an hour
    interval: 1m
    input_series:
      - series: partita_replication_resyncs_total{job="partita", instance="a", table="orders", from="east", to="west"}
        values: 0 0 1x70
    alert_rule_test:
      - {alertname: PartitaReplicationResync, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaReplicationResync
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, table: orders, from: east, to: west}
            exp_annotations:
              summary: "east scans orders to repair its replica in west"
      - {alertname: PartitaReplicationResync, eval_time: 63m, exp_alerts: []}

  - name: a link is cut
    interval: 1m
    input_series:
      - series: partita_region_link_up{job="partita", instance="a", from="east", to="west"}
        values: 1 0 0 0 1
    alert_rule_test:
      - {alertname: PartitaRegionLinkDown, eval_time: 2m, exp_alerts: []}
      - alertname: PartitaRegionLinkDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, from: east, to: west}
            exp_annotations:
              summary: "a in east has no link to west"
      - {alertname: PartitaRegionLinkDown, eval_time: 4m, exp_alerts: []}

  - name: the clock of a region falls behind
    interval: 1m
    input_series:
      - series: partita_region_clock_ahead_seconds{job="partita", instance="a", from="east", to="west"}
        values: 0.1x3 -2x3
    alert_rule_test:
      - {alertname: PartitaRegionClockSkew, eval_time: 3m, exp_alerts: []}
      - {alertname: PartitaRegionClockSkew, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaRegionClockSkew
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, from: east, to: west}
            exp_annotations:
              summary: "The clocks of east and west differ by 2s"

  - name: changes wait in two tables, and only one has a sender that reports it
    interval: 1m
    input_series:
      - series: partita_table_backlog_age_seconds{job="partita", instance="a", table="orders", consumer="replication"}
        values: 61x6
      - series: partita_table_backlog_age_seconds{job="partita", instance="a", table="carts", consumer="replication"}
        values: 61x6
      - series: partita_replication_lag_seconds{job="partita", instance="b", table="orders", from="east", to="west"}
        values: 61x6
    alert_rule_test:
      - alertname: PartitaReplicationBehind
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, table: orders, from: east, to: west}
            exp_annotations:
              summary: "orders is not replicating from east to west in time"
          - exp_labels: {severity: critical, job: partita, table: carts}
            exp_annotations:
              summary: "carts is not replicating in time"
