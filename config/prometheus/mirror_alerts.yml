# Alerts for a mirror (docs/mirrors.md). Add this file to `rule_files` in the configuration of Prometheus.
groups:
  - name: aegis-mirror
    rules:
      - alert: AegisMirrorDistrusts
        expr: aegis_mirror_alarm{kind=~"fork|lost_decisions|invalid_bundle"} == 1
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }}: the mirror has the alarm {{ $labels.kind }}"
          description: "The committee has signed two histories, a restore has lost a decision, or a recount does not confirm a result."
          runbook: "docs/mirrors.md#aegismirrordistrusts"

      - alert: AegisMirrorAlarm
        expr: aegis_mirror_alarm{kind!~"fork|lost_decisions|invalid_bundle"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the mirror has the alarm {{ $labels.kind }}"
          description: "The mirror's page /mirror says more."
          runbook: "docs/mirrors.md#aegismirroralarm"

      - alert: AegisMirrorAlone
        expr: aegis_mirror_neighbours == 0 and aegis_mirror_gossip_failures_total > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: no other mirror answers"
          description: "The mirror cannot notice if the cluster shows another history to others."
          runbook: "docs/mirrors.md#aegismirroralone"
