# Alerts for a mirror (docs/mirrors.md). Add this file to `rule_files` in the configuration of Prometheus.
groups:
  - name: aegis-mirror
    rules:
      - alert: AegisMirrorDown
        # Targets that were mirrors within the last week or whose job is called "mirror", and jobs that have had no targets
        # for less than a day.
        expr: >-
          up == 0 and on (job, instance) last_over_time(aegis_mirror_entries[1w])
          or up{job="mirror"} == 0
          or max by (job, cluster) (last_over_time(aegis_mirror_entries[1d])) unless on (job, cluster) up
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.instance $labels.job }}: the mirror cannot be scraped"
          description: "The mirror does not run, cannot be reached, or has vanished from the targets. None of its other alerts can fire."
          runbook: "docs/mirrors.md#aegismirrordown"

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
