# Prometheus for a cluster that `aegis init` created. List its nodes here, and put its ca.pem and alerts.yml next to
# this file. (For compose.yaml use compose.yml, and for `make run` use local.yml.)
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # Use one job for each cluster, since each has its own certificate authority, and since alerts and dashboards
  # distinguish clusters by their jobs. You can choose the name.
  - job_name: aegis
    scheme: https
    tls_config:
      # Not needed if `api.certificate` is signed by a public authority.
      ca_file: ca.pem
    static_configs:
      - targets:
          - 10.0.0.1:8003
          - 10.0.0.2:8003
          - 10.0.0.3:8003
          # Remove the next line if the cluster has three nodes.
          - 10.0.0.4:8003
  # The registrar, the notifier and the relay get a job each, with the address in their option --metrics-listen.
  # - job_name: aegis-notifier
  #   static_configs:
  #     - targets:
  #         - 10.0.0.9:8041
