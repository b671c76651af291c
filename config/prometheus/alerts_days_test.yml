# These tests cover days. With the short interval of alerts_test.yml, they would take minutes.
rule_files:
  - alerts.yml

evaluation_interval: 10m

tests:
  - name: "a vanished cluster alerts for a day, and one that is down for longer"
    interval: 10m
    input_series:
      - series: 'up{job="retired",instance="a:8003"}'
        values: '1x6 stale'
      - series: 'aegis_build_info{job="retired",instance="a:8003"}'
        values: '1x6 stale'
      - series: 'up{job="votes",instance="b:8003"}'
        values: '1x6 0x290'
      - series: 'aegis_build_info{job="votes",instance="b:8003"}'
        values: '1x6 stale'
    alert_rule_test:
      - eval_time: 24h
        alertname: AegisClusterVanished
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "retired"
            exp_annotations:
              summary: "retired: all nodes have vanished from the targets"
              description: "The service discovery finds no node, or the cluster was removed from the configuration of Prometheus."
              runbook: "docs/monitoring.md#aegisclustervanished"
      - eval_time: 26h
        alertname: AegisClusterVanished
        exp_alerts: []
      - eval_time: 48h
        alertname: AegisClusterDown
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "votes"
            exp_annotations:
              summary: "votes: no node can be scraped"
              description: "All nodes are down, or Prometheus cannot reach them. No other alert about this cluster can fire."
              runbook: "docs/monitoring.md#aegisclusterdown"

  - name: "cleaning pending: for three days without a break; a node that has cleaned its files is fine"
    interval: 1h
    input_series:
      - series: 'aegis_cleaning_pending{job="aegis",instance="node-1:8003"}'
        values: '1x100'
      - series: 'aegis_cleaning_pending{job="aegis",instance="node-2:8003"}'
        values: '1x40 0 1x60'
    alert_rule_test:
      - eval_time: 71h
        alertname: AegisCleaningPending
        exp_alerts: []
      - eval_time: 73h
        alertname: AegisCleaningPending
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003: the files still contain erased texts"
              description: "The node has been unable to clean its files for three days. Its log says why."
              runbook: "docs/monitoring.md#aegiscleaningpending"

  - name: "backups: a new cluster has two days for its first one, even if its nodes restart"
    interval: 4m
    input_series:
      - series: 'aegis_backup_last_success_timestamp_seconds{job="aegis",instance="node-1:8003"}'
        values: '_x750 0x900'
      - series: 'aegis_start_timestamp_seconds{job="aegis",instance="node-1:8003"}'
        values: '_x750 180000x600 324000x300'
    alert_rule_test:
      - eval_time: 53h
        alertname: AegisBackupOverdue
        exp_alerts: []
      - eval_time: 100h
        alertname: AegisBackupOverdue
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: no backup for two days"
              description: "No node has sent a complete snapshot to an operator. The data is only on the disks of the nodes."
              runbook: "docs/monitoring.md#aegisbackupoverdue"

  - name: "backups: overdue two days after the last; a certificate: 30 days before its end"
    interval: 4m
    input_series:
      - series: 'aegis_backup_last_success_timestamp_seconds{job="aegis",instance="node-1:8003"}'
        values: '3600x900'
      - series: 'aegis_backup_last_success_timestamp_seconds{job="aegis",instance="node-2:8003"}'
        values: '0x900'
      - series: 'aegis_certificate_end_timestamp_seconds{job="aegis",instance="node-1:8003"}'
        values: '2764800x900'
      - series: 'aegis_certificate_end_timestamp_seconds{job="aegis",instance="node-2:8003"}'
        values: '315360000x900'
    alert_rule_test:
      - eval_time: 40h
        alertname: AegisBackupOverdue
        exp_alerts: []
      - eval_time: 52h
        alertname: AegisBackupOverdue
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: no backup for two days"
              description: "No node has sent a complete snapshot to an operator. The data is only on the disks of the nodes."
              runbook: "docs/monitoring.md#aegisbackupoverdue"
      - eval_time: 40h
        alertname: AegisCertificateEnds
        exp_alerts: []
      - eval_time: 52h
        alertname: AegisCertificateEnds
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003: the certificate for other nodes expires in 29d 20h 0m 0s"
              description: "After that, other nodes refuse this node."
              runbook: "docs/monitoring.md#aegiscertificateends"

  - name: "the API's certificate: 14 days before its end"
    interval: 4m
    input_series:
      - series: 'aegis_api_certificate_end_timestamp_seconds{job="aegis",instance="node-1:8003"}'
        values: '1382400x900'
      - series: 'aegis_api_certificate_end_timestamp_seconds{job="aegis",instance="node-2:8003"}'
        values: '7776000x900'
    alert_rule_test:
      - eval_time: 40h
        alertname: AegisApiCertificateEnds
        exp_alerts: []
      - eval_time: 52h
        alertname: AegisApiCertificateEnds
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003: the certificate for clients expires in 13d 20h 0m 0s"
              description: "After that, clients refuse this node. If a program renews the certificate, it should have done so already."
              runbook: "docs/monitoring.md#aegisapicertificateends"
