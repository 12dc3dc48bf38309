rule_files: [../../../../../../deploy/prometheus/alerts.yml]
tests:
  - name: a leader changes, and is then lost
    interval: 1m
    input_series:
      - series: partita_group_leader{job="partita", instance="a", group="1"}
        values: 1 0x5
      - series: partita_group_leader{job="partita", instance="b", group="1"}
        values: 0 1 1 0 0 1
    alert_rule_test:
      - {alertname: PartitaNoLeader, eval_time: 2m, exp_alerts: []}
      - {alertname: PartitaNoLeader, eval_time: 3m, exp_alerts: []}
      - alertname: PartitaNoLeader
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, group: "1"}
            exp_annotations:
              summary: "Replication group 1 has no leader: its items cannot be written"
              runbook: docs/operate/lost-quorum.md
      - {alertname: PartitaNoLeader, eval_time: 5m, exp_alerts: []}

  - name: a group is an hour ahead of its leader's clock, another only of a follower's
    interval: 1m
    input_series:
      - series: partita_group_leader{job="partita", instance="a", group="1"}
        values: 1x4
      - series: partita_group_time_ahead_seconds{job="partita", instance="a", group="1"}
        values: -5 3660 3600 1 -5
      - series: partita_group_leader{job="partita", instance="a", group="2"}
        values: 0x4
      - series: partita_group_time_ahead_seconds{job="partita", instance="a", group="2"}
        values: 60x4
    alert_rule_test:
      - {alertname: PartitaGroupTimeAhead, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaGroupTimeAhead
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, group: "1"}
            exp_annotations:
              summary: "The time of group 1 is 1h 0m 0s ahead of the clock"
              runbook: docs/operate/wrong-clock.md#group-time-ahead
      - {alertname: PartitaGroupTimeAhead, eval_time: 3m, exp_alerts: []}

  - name: a file is found damaged
    interval: 1m
    input_series:
      - series: partita_group_damaged_files{job="partita", instance="a", group="1"}
        values: 0 1
    alert_rule_test:
      - {alertname: PartitaDamagedFiles, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaDamagedFiles
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "a has damaged data in group 1"
              runbook: docs/operate/damaged-data.md

  - name: a repair takes long
    interval: 1m
    input_series:
      - series: partita_group_fenced{job="partita", instance="a", group="1"}
        values: 0 1x6 0
    alert_rule_test:
      - {alertname: PartitaReplicaFenced, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaReplicaFenced
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "The damaged replica of group 1 on a is not rebuilt yet"
              runbook: docs/operate/damaged-replica.md
      - {alertname: PartitaReplicaFenced, eval_time: 8m, exp_alerts: []}

  - name: a repair is reported for an hour
    interval: 1m
    input_series:
      - series: partita_group_repairs_total{job="partita", instance="a", group="1"}
        values: 0 0 1x70
    alert_rule_test:
      - {alertname: PartitaReplicaRepaired, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaReplicaRepaired
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "a rebuilt its replica of group 1: check its disk"
              runbook: docs/operate/damaged-replica.md
      - {alertname: PartitaReplicaRepaired, eval_time: 62m, exp_alerts: []}

  - name: a comparison is overdue after two days, even if one replica is new
    interval: 1m
    input_series:
      - series: partita_group_comparison_age_seconds{job="partita", instance="a", group="1"}
        values: 172800+60x70 0
      - series: partita_group_comparison_age_seconds{job="partita", instance="b", group="1"}
        values: 0+60x70 0
    alert_rule_test:
      - {alertname: PartitaComparisonOverdue, eval_time: 60m, exp_alerts: []}
      - alertname: PartitaComparisonOverdue
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, group: "1"}
            exp_annotations:
              summary: "The replicas of group 1 were not all compared for two days"
              runbook: docs/operate/diverged-replica.md
      - {alertname: PartitaComparisonOverdue, eval_time: 71m, exp_alerts: []}

  - name: a halted replica is reported at once
    interval: 1m
    input_series:
      - series: partita_group_halted{job="partita", instance="a", group="1"}
        values: 0 1 0
    alert_rule_test:
      - {alertname: PartitaReplicaHalted, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaReplicaHalted
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "The replica of group 1 on a has diverged and is halted"
              runbook: docs/operate/diverged-replica.md
      - {alertname: PartitaReplicaHalted, eval_time: 2m, exp_alerts: []}

  - name: replicas without a majority are reported once for their group
    interval: 1m
    input_series:
      - series: partita_group_disputed{job="partita", instance="a", group="1"}
        values: 0 1 0
      - series: partita_group_disputed{job="partita", instance="b", group="1"}
        values: 0 1 0
    alert_rule_test:
      - {alertname: PartitaReplicasDisagree, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaReplicasDisagree
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, group: "1"}
            exp_annotations:
              summary: "The replicas of group 1 differ, and no majority agrees"
              runbook: docs/operate/diverged-replica.md
      - {alertname: PartitaReplicasDisagree, eval_time: 2m, exp_alerts: []}

  - name: a replica falls behind
    interval: 1m
    input_series:
      - series: partita_group_behind_seconds{job="partita", instance="a", group="1"}
        values: 1x3 90x3
    alert_rule_test:
      - {alertname: PartitaReplicaBehind, eval_time: 3m, exp_alerts: []}
      - {alertname: PartitaReplicaBehind, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaReplicaBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "a is 1m 30s behind in group 1"

  - name: two nodes take turns as the leader
    interval: 1m
    input_series:
      - series: partita_group_leaderships_total{job="partita", instance="a", group="1"}
        values: 1x30 2 3 4x5
      - series: partita_group_leaderships_total{job="partita", instance="b", group="1"}
        values: 1x30 2 3 4x5
    alert_rule_test:
      - {alertname: PartitaElections, eval_time: 32m, exp_alerts: []}
      - alertname: PartitaElections
        eval_time: 33m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, group: "1"}
            exp_annotations:
              summary: "Group 1 had 6 leaders within half an hour"

  - name: rounds take up to a second
    interval: 1m
    input_series:
      - series: partita_group_log_round_seconds_bucket{job="partita", instance="a", group="1", le="0.05"}
        values: 0+60x15 900x20
      - series: partita_group_log_round_seconds_bucket{job="partita", instance="a", group="1", le="1.05"}
        values: 0+60x36
      - series: partita_group_log_round_seconds_bucket{job="partita", instance="a", group="1", le="+Inf"}
        values: 0+60x36
    alert_rule_test:
      - {alertname: PartitaSlowLog, eval_time: 15m, exp_alerts: []}
      - {alertname: PartitaSlowLog, eval_time: 25m, exp_alerts: []}
      - alertname: PartitaSlowLog
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "Writes to group 1 take 1.04s"

  - name: compaction slows writes down
    interval: 1m
    input_series:
      - series: partita_group_stall{job="partita", instance="a", group="1"}
        values: 0 1x6 0
    alert_rule_test:
      - {alertname: PartitaWritesStalled, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaWritesStalled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, group: "1"}
            exp_annotations:
              summary: "The disk of a is too slow for the writes to group 1"
      - {alertname: PartitaWritesStalled, eval_time: 8m, exp_alerts: []}

  - name: the lag on two nodes adds up
    interval: 1m
    input_series:
      - series: partita_table_index_lag_changes{job="partita", instance="a", table="orders"}
        values: 6000x25
      - series: partita_table_index_lag_changes{job="partita", instance="b", table="orders"}
        values: 0x10 6000x14
    alert_rule_test:
      - {alertname: PartitaIndexesBehind, eval_time: 10m, exp_alerts: []}
      - {alertname: PartitaIndexesBehind, eval_time: 20m, exp_alerts: []}
      - alertname: PartitaIndexesBehind
        eval_time: 21m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, table: orders}
            exp_annotations:
              summary: "The global indexes of orders lack 12k changes"
