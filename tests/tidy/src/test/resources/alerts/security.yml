rule_files: [../../../../../../deploy/prometheus/alerts.yml]
tests:
  - name: a node certificate expires and is renewed
    interval: 1m
    input_series:
      - series: partita_certificate_days{job="partita", instance="a"}
        values: 14 13 365
    alert_rule_test:
      - {alertname: PartitaCertificateEnds, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaCertificateEnds
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "The certificate of a ends in 13 days"
              runbook: docs/operate/expired-certificates.md
      - {alertname: PartitaCertificateEnds, eval_time: 2m, exp_alerts: []}

  - name: a link certificate expires
    interval: 1m
    input_series:
      - series: partita_certificate_days{job="partita", instance="a"}
        values: 365 365
      - series: partita_link_certificate_days_left{job="partita", instance="a"}
        values: 14 13
    alert_rule_test:
      - {alertname: PartitaCertificateEnds, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaCertificateEnds
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "The certificate of a ends in 13 days"
              runbook: docs/operate/expired-certificates.md

  - name: the certificate for clients expires
    interval: 1m
    input_series:
      - series: partita_tls_certificate_days_left{job="partita", instance="a"}
        values: 14 13 90
    alert_rule_test:
      - {alertname: PartitaTlsCertificateExpires, eval_time: 0m, exp_alerts: []}
      - alertname: PartitaTlsCertificateExpires
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "The certificate that a shows to clients expires in 13 days"
              runbook: docs/operate/expired-certificates.md
      - {alertname: PartitaTlsCertificateExpires, eval_time: 2m, exp_alerts: []}

  - name: the new files are unusable
    interval: 1m
    input_series:
      - series: partita_tls_reload_failing{job="partita", instance="a"}
        values: 0 1x6 0
    alert_rule_test:
      - {alertname: PartitaTlsReloadFailing, eval_time: 5m, exp_alerts: []}
      - alertname: PartitaTlsReloadFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "a cannot use its new certificate files"
      - {alertname: PartitaTlsReloadFailing, eval_time: 8m, exp_alerts: []}

  - name: records are dropped once
    interval: 1m
    input_series:
      - series: partita_audit_records_dropped_total{job="partita", instance="a"}
        values: 0 0 7x15
    alert_rule_test:
      - {alertname: PartitaAuditRecordsDropped, eval_time: 1m, exp_alerts: []}
      - alertname: PartitaAuditRecordsDropped
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: partita, instance: a}
            exp_annotations:
              summary: "The audit log of a has gaps"
      - {alertname: PartitaAuditRecordsDropped, eval_time: 13m, exp_alerts: []}
