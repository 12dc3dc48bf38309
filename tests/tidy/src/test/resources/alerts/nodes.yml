rule_files: [../../../../../../deploy/prometheus/alerts.yml]
tests:
  - name: a node stops responding
    interval: 1m
    input_series:
      - series: up{job="partita", instance="a"}
        values: 1 1 0x3 1
      - series: up{job="other", instance="a"}
        values: 0x6
    alert_rule_test:
      - {alertname: PartitaNodeDown, eval_time: 2m, exp_alerts: []}
      - alertname: PartitaNodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a does not answer"
      - {alertname: PartitaNodeDown, eval_time: 6m, exp_alerts: []}

  - name: a node in a job of another name stops responding
    interval: 1m
    input_series:
      - series: up{job="db", instance="a"}
        values: 1 1 0x9
      - series: partita_node_info{job="db", instance="a"}
        values: 1 1 stale
    alert_rule_test:
      - {alertname: PartitaNodeDown, eval_time: 2m, exp_alerts: []}
      - alertname: PartitaNodeDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: db, instance: a}
            exp_annotations:
              summary: "a does not answer"

  - name: one of two clusters is no longer scraped
    interval: 1m
    input_series:
      - series: partita_node_info{job="partita", instance="a", cluster="shop"}
        values: 1 1 stale
      - series: partita_node_info{job="partita", instance="b", cluster="blog"}
        values: 1x9
    alert_rule_test:
      - {alertname: PartitaNoMetrics, eval_time: 3m, exp_alerts: []}
      - alertname: PartitaNoMetrics
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop}
            exp_annotations:
              summary: "No node of cluster shop is being scraped"
              runbook: docs/operate/disaster-recovery.md

  - name: a server is adopted, and later its node is down while the others are scraped
    interval: 1m
    input_series:
      - series: partita_node_info{job="partita", instance="a"}
        values: 1 1 stale
      - series: partita_node_info{job="partita", instance="a", cluster="shop"}
        values: _x2 1x9 stale
      - series: partita_node_info{job="partita", instance="b", cluster="shop"}
        values: _x9 1x20
    alert_rule_test:
      - {alertname: PartitaNoMetrics, eval_time: 8m, exp_alerts: []}
      - {alertname: PartitaNoMetrics, eval_time: 25m, exp_alerts: []}

  - name: a server is adopted and moves to another job
    interval: 1m
    input_series:
      - series: partita_node_info{job="partita", instance="a"}
        values: 1 1 stale
      - series: partita_node_info{job="partita-shop", instance="a", cluster="shop"}
        values: _x2 1x9
    alert_rule_test:
      - {alertname: PartitaNoMetrics, eval_time: 8m, exp_alerts: []}

  - name: one of two single servers is no longer scraped
    interval: 1m
    input_series:
      - series: partita_node_info{job="partita-shop", instance="a"}
        values: 1 1 stale
      - series: partita_node_info{job="partita-blog", instance="b"}
        values: 1x9
    alert_rule_test:
      - alertname: PartitaNoMetrics
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita-shop}
            exp_annotations:
              summary: "No node of job partita-shop is being scraped"
              runbook: docs/operate/disaster-recovery.md

  - name: no node was ever scraped
    interval: 1m
    input_series:
      - series: up{job="partita", instance="a"}
        values: 0x9
    alert_rule_test:
      - {alertname: PartitaNoMetrics, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaNoMetrics
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No node of cluster  is being scraped"
              runbook: docs/operate/disaster-recovery.md

  - name: errors rise from 0.5 % to 5 % of the requests
    interval: 1m
    input_series:
      - series: partita_request_duration_seconds_count{job="partita", instance="a", operation="PutItem"}
        values: 0+12000x30
      - series: partita_request_errors_total{job="partita", instance="a", operation="PutItem", status="503"}
        values: 0+60x10 1200+600x19
      - series: partita_request_errors_total{job="partita", instance="a", operation="PutItem", status="400"}
        values: 0+6000x30
    alert_rule_test:
      - {alertname: PartitaErrors, eval_time: 10m, exp_alerts: []}
      - {alertname: PartitaErrors, eval_time: 15m, exp_alerts: []}
      - alertname: PartitaErrors
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita}
            exp_annotations:
              summary: "10 requests per second fail in the server"

  - name: refusals rise from 0.5 % to 5 % of the requests
    interval: 1m
    input_series:
      - series: partita_request_duration_seconds_count{job="partita", instance="a", operation="PutItem"}
        values: 0+12000x30
      - series: partita_refused_requests_total{job="partita", instance="a"}
        values: 0+60x10 1200+600x19
    alert_rule_test:
      - {alertname: PartitaOverloaded, eval_time: 15m, exp_alerts: []}
      - alertname: PartitaOverloaded
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a}
            exp_annotations:
              summary: "a refuses 10 requests per second for overload"

  - name: a disk fills up and is freed
    interval: 1m
    input_series:
      - series: partita_disk_full{job="partita", instance="a"}
        values: 0 1 0
    alert_rule_test:
      - {alertname: PartitaDiskFull, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaDiskFull
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a}
            exp_annotations:
              summary: "a refuses writes: its disk is full"
              runbook: docs/operate/full-disk.md
      - {alertname: PartitaDiskFull, eval_time: 2m, exp_alerts: []}

  - name: less than three reserves are free
    interval: 1m
    input_series:
      - series: partita_disk_free_bytes{job="partita", instance="a"}
        values: 2097152x40
      - series: partita_disk_reserved_bytes{job="partita", instance="a"}
        values: 1048576x40
      - series: partita_disk_free_bytes{job="partita", instance="b"}
        values: 4194304x40
      - series: partita_disk_reserved_bytes{job="partita", instance="b"}
        values: 1048576x40
    alert_rule_test:
      - {alertname: PartitaDiskSoonFull, eval_time: 29m, exp_alerts: []}
      - alertname: PartitaDiskSoonFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a will soon refuse writes: 2MiB left"
              runbook: docs/operate/full-disk.md

  - name: the free space lasts less than a day
    interval: 1m
    input_series:
      - series: partita_disk_free_bytes{job="partita", instance="a"}
        values: 1073741824-1048576x40
      - series: partita_disk_reserved_bytes{job="partita", instance="a"}
        values: 1048576x40
    alert_rule_test:
      - {alertname: PartitaDiskSoonFull, eval_time: 30m, exp_alerts: []}
      - alertname: PartitaDiskSoonFull
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a will soon refuse writes: 993MiB left"
              runbook: docs/operate/full-disk.md

  - name: pauses rise from 5 % to 20 % of the time
    interval: 1m
    input_series:
      - series: partita_gc_seconds_total{job="partita", instance="a"}
        values: 0+3x15 57+12x19
    alert_rule_test:
      - {alertname: PartitaGarbage, eval_time: 15m, exp_alerts: []}
      - {alertname: PartitaGarbage, eval_time: 25m, exp_alerts: []}
      - alertname: PartitaGarbage
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a stands still for 20% of the time"

  - name: a peer becomes unreachable
    interval: 1m
    input_series:
      - series: partita_peer_connected{job="partita", instance="a", peer="b"}
        values: 1 0x6 1
    alert_rule_test:
      - {alertname: PartitaNodesDisconnected, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaNodesDisconnected
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, peer: b}
            exp_annotations:
              summary: "a cannot reach node b"
      - {alertname: PartitaNodesDisconnected, eval_time: 8m, exp_alerts: []}

  - name: a link between running nodes breaks, and a node stays unready
    interval: 1m
    input_series:
      - series: partita_node_broken_links{job="partita", instance="a"}
        values: 0 1x6 0
      - series: partita_node_not_ready{job="partita", instance="a", reason="replica-behind"}
        values: 0 1x6 0
    alert_rule_test:
      - {alertname: PartitaPartialPartition, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaPartialPartition
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: partita, instance: a}
            exp_annotations:
              summary: "a has a broken link with a running node"
              runbook: docs/operate/partial-partition.md
      - {alertname: PartitaPartialPartition, eval_time: 8m, exp_alerts: []}
      - {alertname: PartitaNodeNotReady, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaNodeNotReady
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, reason: replica-behind}
            exp_annotations:
              summary: "a is not ready: replica-behind"

  - name: the clock of a peer falls behind
    interval: 1m
    input_series:
      - series: partita_peer_clock_ahead_seconds{job="partita", instance="a", peer="b"}
        values: -2x9
      - series: partita_peer_clock_ahead_seconds{job="partita", instance="a", peer="c"}
        values: 0.4x9
    alert_rule_test:
      - {alertname: PartitaClocksDiffer, eval_time: 4m, exp_alerts: []}
      - alertname: PartitaClocksDiffer
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a, peer: b}
            exp_annotations:
              summary: "The clocks of a and b differ by 2 s"
              runbook: docs/operate/wrong-clock.md

  - name: the clock of a server steps, and is corrected after three minutes
    interval: 1m
    input_series:
      - series: partita_clock_machine_ahead_seconds{job="partita", instance="a"}
        values: 0 3600x2 0x2
      - series: partita_clock_machine_ahead_seconds{job="partita", instance="b"}
        values: -0.6x6
      - series: partita_clock_deletion_paused{job="partita", instance="a"}
        values: 0 1x2 0x2
    alert_rule_test:
      - {alertname: PartitaClockNotFollowed, eval_time: 1m, exp_alerts: []}
      - {alertname: PartitaDeletionPaused, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaClockNotFollowed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "The clock of a differs from the confirmed time by 3600 s"
              runbook: docs/operate/wrong-clock.md
      - alertname: PartitaDeletionPaused
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a doubts the time and has paused deletion by age"
              runbook: docs/operate/wrong-clock.md
      - {alertname: PartitaClockNotFollowed, eval_time: 4m, exp_alerts: []}
      - {alertname: PartitaDeletionPaused, eval_time: 4m, exp_alerts: []}

  - name: a server starts in the wrong year, and its time is confirmed after three minutes
    interval: 1m
    input_series:
      - series: partita_clock_deletion_paused{job="partita", instance="a"}
        values: 0 1x2 0x2
      - series: partita_clock_deletion_held{job="partita", instance="a"}
        values: 0 1x2 0x2
    alert_rule_test:
      - {alertname: PartitaDeletionHeld, eval_time: 1m, exp_alerts: []}
      - {alertname: PartitaDeletionPaused, eval_time: 2m, exp_alerts: []}
      - alertname: PartitaDeletionHeld
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a holds deletion by age: correct its clock, or run 'partita admin confirm-clock'"
              runbook: docs/operate/wrong-clock.md#deletion-is-held
      - {alertname: PartitaDeletionHeld, eval_time: 4m, exp_alerts: []}
