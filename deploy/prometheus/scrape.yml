# Scrape configuration for nodes with auth: required and TLS. Add it to prometheus.yml.
scrape_configs:
  - job_name: partita
    scheme: https
    metrics_path: /_partita/metrics
    authorization:
      # partita iam tokens create prometheus --output partita.token
      credentials_file: /etc/prometheus/partita.token
    tls_config:
      ca_file: /etc/prometheus/partita-authority.pem
      # If the certificate does not name the addresses of the targets, as with pods:
      # server_name: partita
    static_configs:
      - targets: ["10.0.1.5:8000", "10.0.2.5:8000", "10.0.3.5:8000"]
