# Critical alerts need attention at once; warnings can wait until the next morning.
#
# The alerts distinguish clusters by the name of the scraping job and by the label `cluster`, if the targets have one.
# So two clusters need different jobs or different labels.
#
# Alerts on counters last for 15 minutes after the event. A new counter has no increase yet, so its value is used
# instead.
groups:
  - name: aegis-agreement
    rules:
      - alert: AegisNoLeader
        expr: max by (job, cluster) (aegis_has_leader) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: no node reaches a leader"
          description: "Writes and linearizable reads fail. An election takes about a second, but this has lasted for 15 s, so a majority of the voting nodes cannot reach each other."
          runbook: "docs/monitoring.md#aegisnoleader"

      - alert: AegisNodeCutOff
        expr: aegis_has_leader == 0 and on (job, cluster) sum by (job, cluster) (aegis_is_leader) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} sees no leader, but other nodes do"
          description: "The node answers only stale reads. It cannot reach the leader on the port for nodes, or the leader refuses its certificate or incarnation."
          runbook: "docs/monitoring.md#aegisnodecutoff"

      - alert: AegisLeaderFlapping
        expr: max by (job, cluster) (increase(aegis_leader_changes_total[10m])) > 4
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: the leader changed {{ $value | printf \"%.0f\" }} times in ten minutes"
          description: "This is more often than machines fail. Check for slow disks, an unreliable network, or processes without CPU time."
          runbook: "docs/monitoring.md#aegisleaderflapping"

      - alert: AegisQuorumAtRisk
        expr: aegis_voters_answering < aegis_voters and aegis_voters_answering == floor(aegis_voters / 2) + 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: {{ $value | printf \"%.0f\" }} voting nodes answer; one more failure stops the cluster"
          description: "The leader {{ $labels.instance }} gets answers from just enough voting nodes to commit."
          runbook: "docs/monitoring.md#aegisquorumatrisk"

      - alert: AegisIncarnationsDiffer
        expr: max by (job, cluster) (aegis_incarnation) != min by (job, cluster) (aegis_incarnation)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: nodes from before a restore still run"
          description: "The nodes belong to different incarnations of the cluster, so clients may see different decisions."
          runbook: "docs/monitoring.md#aegisincarnationsdiffer"

      # The value of `up` for nodes: targets that were nodes within the last week, and others if the name of their job
      # contains "aegis" and they are not known to be a service.
      - record: aegis:node_up
        expr: >-
          up and on (job, instance) last_over_time(aegis_build_info[1w])
          or up{job=~"(?i).*aegis.*", job!~"(?i).*(registrar|notif|relay).*"}
          unless on (job, instance) last_over_time(aegis_service_info[1w])

      - alert: AegisClusterDown
        expr: max by (job, cluster) (aegis:node_up) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: no node can be scraped"
          description: "All nodes are down, or Prometheus cannot reach them. No other alert about this cluster can fire."
          runbook: "docs/monitoring.md#aegisclusterdown"

      - alert: AegisClusterVanished
        # It waits for the service discovery of a Prometheus that has just started. It ends a day after a node last
        # answered, since the cluster may have been retired.
        expr: >-
          max by (job, cluster) (max_over_time(aegis:node_up[1d])) == 1
          unless on (job, cluster) aegis:node_up
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: all nodes have vanished from the targets"
          description: "The service discovery finds no node, or the cluster was removed from the configuration of Prometheus."
          runbook: "docs/monitoring.md#aegisclustervanished"

      - alert: AegisNodeDown
        expr: aegis:node_up == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          description: "The process does not run or hangs, its API cannot be reached, or Prometheus lacks the certificate of its authority."
          runbook: "docs/monitoring.md#aegisnodedown"

      - alert: AegisFollowerLags
        expr: max by (job, cluster, peer) (aegis_peer_lag_entries) > 10000
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: node {{ $labels.peer }} lacks {{ $value | printf \"%.0f\" }} entries"
          description: "It cannot take over the leadership. If the missing part of the log is deleted, it needs a snapshot."
          runbook: "docs/monitoring.md#aegisfollowerlags"

      - alert: AegisClockRefused
        expr: sum by (job, cluster, instance) (increase(aegis_appends_refused_total[5m])) > 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses entries whose timestamps are ahead of its clock"
          description: "The clocks of the leader and this node differ by more than raft.clock_tolerance_ms."
          runbook: "docs/monitoring.md#aegisclockrefused"

      - alert: AegisClockOff
        expr: abs(aegis_clock_offset_seconds) > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the clock is off by {{ $value | humanizeDuration }}"
          description: "The clocks of the other nodes show another time. This node cannot lead, and may refuse entries from the leader."
          runbook: "docs/monitoring.md#aegisclockoff"

      - alert: AegisPeerFailures
        expr: >-
          sum by (job, cluster, instance, kind)
          (increase(aegis_peer_failures_total{kind=~"connect|handshake|identity|version|incarnation|store|not-admitted"}[5m])) > 0
          unless on (job, cluster) up == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: connections to or from another node keep failing ({{ $labels.kind }})"
          description: "All nodes run, but two of them cannot connect to each other. The log of this node names the other one and the reason."
          runbook: "docs/monitoring.md#aegispeerfailures"

      - alert: AegisAlarm
        expr: aegis_alarm{code!~"low_space|files_lost|no_leader|clock_off|distrusted_node|backup_behind"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} raises the alarm {{ $labels.code }}"
          description: "`aegis status` shows what is wrong and what to do."
          runbook: "docs/monitoring.md#aegisalarm"

      - alert: AegisUnhealthy
        expr: max by (job, cluster, code) (aegis_finding) == 1 unless on (job, cluster, code) aegis_alarm == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: the doctor finds {{ $labels.code }}"
          description: "`aegis doctor` shows what is wrong and what to do."
          runbook: "docs/monitoring.md#aegisunhealthy"

      - alert: AegisMemberNotScraped
        expr: max by (job, cluster) (aegis_members) - count by (job, cluster) (up) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: Prometheus does not scrape {{ $value | printf \"%.0f\" }} of the nodes"
          description: "No alert can fire for these nodes. `aegis status` lists all nodes; add the missing ones to the job's targets."
          runbook: "docs/monitoring.md#aegismembernotscraped"

  - name: aegis-writes
    rules:
      - alert: AegisProposalsFailing
        expr: sum by (job, cluster, instance) (rate(aegis_proposals_failed_total[5m])) > 0.1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | printf \"%.2f\" }} log entries a second are not committed"
          description: "A change of leader causes a few failures, but these continue."
          runbook: "docs/monitoring.md#aegisproposalsfailing"

      - alert: AegisProposalsPending
        expr: aegis_proposals_pending > 4096
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | printf \"%.0f\" }} writes wait for the log"
          description: "At raft.proposals_max (8192 by default) further writes are refused with 429."
          runbook: "docs/monitoring.md#aegisproposalspending"

      - alert: AegisHttpErrors
        expr: >-
          sum by (job, cluster, instance) (rate(aegis_http_requests_total{status=~"5.."}[5m]))
          / sum by (job, cluster, instance) (rate(aegis_http_requests_total[5m])) > 0.05
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanizePercentage }} of the requests fail with a 5xx status"
          description: "Clients have to repeat requests, or there is a bug. The log has a line for each request."
          runbook: "docs/monitoring.md#aegishttperrors"

  - name: aegis-disk
    rules:
      - alert: AegisFsyncSlow
        expr: histogram_quantile(0.99, sum by (job, cluster, instance, le) (rate(aegis_fsync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the slowest 1 % of synced writes takes at least {{ $value | humanizeDuration }}"
          description: "Every write waits until a majority of the nodes has synced it. If syncs take more than half a second, the cluster replaces the leader."
          runbook: "docs/monitoring.md#aegisfsyncslow"

      - alert: AegisDiskFilling
        expr: aegis_disk_free_bytes < 1073741824 or predict_linear(aegis_disk_free_bytes[1h], 4 * 3600) < 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the data folder's file system is nearly full"
          description: "Less than 1 GiB is free, or the disk will be full within four hours at the present rate."
          runbook: "docs/monitoring.md#aegisdiskfilling"

      - alert: AegisDiskFull
        expr: aegis_alarm{code="low_space"} == 1
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is nearly out of disk space"
          description: "There is less free space than storage.free_floor_mib. Another node leads if it has more. If the disk becomes completely full, the node exits."
          runbook: "docs/monitoring.md#aegisdiskfull"

      - alert: AegisFilesLost
        expr: aegis_alarm{code="files_lost"} == 1
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has lost files of its data folder"
          description: "Do not restart the node: its process may have the last copy of the data. Save a snapshot first."
          runbook: "docs/monitoring.md#aegisfileslost"

      - alert: AegisLimitNear
        expr: >-
          aegis_limit_used_bytes / aegis_limit_bytes >= 0.8
          unless aegis_limit_used_bytes{limit="snapshot_space"} > aegis_limit_bytes
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has reached {{ $value | humanizePercentage }} of its limit {{ $labels.limit }}"
          description: "`aegis doctor` shows the figures and what to do."
          runbook: "docs/monitoring.md#aegislimitnear"

      - alert: AegisNoRoomForSnapshot
        expr: aegis_limit_used_bytes{limit="snapshot_space"} > aegis_limit_bytes
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} lacks the disk space to receive a snapshot"
          description: "It would need about {{ $value | humanize1024 }}B. After an outage, the node could not catch up."
          runbook: "docs/monitoring.md#aegisnoroomforsnapshot"

      - alert: AegisCleaningPending
        expr: min_over_time(aegis_cleaning_pending[6h]) == 1
        for: 3d
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the files still contain erased texts"
          description: "The node has been unable to clean its files for three days. Its log says why."
          runbook: "docs/monitoring.md#aegiscleaningpending"

      - alert: AegisSnapshotOverdue
        expr: aegis_applied_index - aegis_snapshot_index > 50000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | printf \"%.0f\" }} entries since the last snapshot"
          description: "While a node is sent a snapshot, the log after it must be kept. The log grows if the transfer does not end."
          runbook: "docs/monitoring.md#aegissnapshotoverdue"

      - alert: AegisBackupBehind
        # A node that the follower cannot reach does not learn of its progress.
        expr: >-
          min by (job, cluster) (aegis_backup_lag_seconds) > 60
          and on (job, cluster) aegis_alarm{code="backup_behind"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: losing all machines would cost {{ $value | printf \"%.0f\" }} s of writes"
          description: "`aegis snapshot follow` has stopped, or cannot store its files."
          runbook: "docs/monitoring.md#aegisbackupbehind"

      - alert: AegisBackupOverdue
        # Without a backup, the time counts from the first start of a node.
        expr: >-
          time() - (
            max by (job, cluster) (max_over_time(aegis_backup_last_success_timestamp_seconds[3d])) > 0
            or min by (job, cluster) (min_over_time(aegis_start_timestamp_seconds[3d]))
          ) > 172800
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: no backup for two days"
          description: "No node has sent a complete snapshot to an operator. The data is only on the disks of the nodes."
          runbook: "docs/monitoring.md#aegisbackupoverdue"

      - alert: AegisCertificateEnds
        expr: aegis_certificate_end_timestamp_seconds - time() < 2592000
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the certificate for other nodes expires in {{ $value | humanizeDuration }}"
          description: "After that, other nodes refuse this node."
          runbook: "docs/monitoring.md#aegiscertificateends"

      - alert: AegisApiCertificateEnds
        expr: aegis_api_certificate_end_timestamp_seconds - time() < 1209600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the certificate for clients expires in {{ $value | humanizeDuration }}"
          description: "After that, clients refuse this node. If a program renews the certificate, it should have done so already."
          runbook: "docs/monitoring.md#aegisapicertificateends"

  - name: aegis-committee
    rules:
      - alert: AegisUncertified
        # Only the leader: other nodes may not have received a certificate yet.
        expr: aegis_committee_waiting_seconds > 120 and aegis_is_leader == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: a decision has been waiting for its certificate for {{ $value | humanizeDuration }}"
          description: "This normally takes milliseconds. Too few validators agree or can reach each other."
          runbook: "docs/monitoring.md#aegisuncertified"

      - alert: AegisSeatSilent
        expr: min by (job, cluster, seat) (aegis_committee_seat_silent_seconds) > 300
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: no node has held seat {{ $labels.seat }} of the committee for {{ $value | humanizeDuration }}"
          description: "The seat's node is down or disconnected, or no node has the seat's key. The committee tolerates only a few such seats."
          runbook: "docs/monitoring.md#aegisseatsilent"

      - alert: AegisValidatorLags
        expr: max by (job, cluster, seat) (aegis_committee_seat_lag) >= 64
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "seat {{ $labels.seat }} is {{ $value | printf \"%.0f\" }} closings behind the committee"
          description: "The seat's node is down or disconnected, or its ledger differs. The committee tolerates only a few such seats."
          runbook: "docs/monitoring.md#aegisvalidatorlags"

      - alert: AegisViewChanges
        expr: sum by (job, cluster, instance) (increase(aegis_committee_view_changes_total[15m])) > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} asked for {{ $value | printf \"%.0f\" }} view changes in 15 minutes"
          description: "A failed primary causes one view change, but these continue."
          runbook: "docs/monitoring.md#aegisviewchanges"

      - alert: AegisDisagreement
        expr: >-
          sum by (job, cluster, instance, seat, field)
          ((aegis_committee_disagreements_total unless aegis_committee_disagreements_total offset 15m) > 0 or increase(aegis_committee_disagreements_total[15m]) > 0)
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }}: seat {{ $labels.seat }} proposed a different {{ $labels.field }} than this ledger has"
          description: "The ledgers of the two nodes differ, or a validator lies."
          runbook: "docs/monitoring.md#aegisdisagreement"

      - alert: AegisContested
        expr: >-
          sum by (job, cluster, instance) ((aegis_committee_contested_total unless aegis_committee_contested_total offset 15m) > 0 or increase(aegis_committee_contested_total[15m]) > 0)
          or sum by (job, cluster, instance) ((aegis_committee_objections_total unless aegis_committee_objections_total offset 15m) > 0 or increase(aegis_committee_objections_total[15m]) > 0)
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }}: ballots are missing in the result of a vote"
          description: "Validators have ballots that arrived in time but were not counted."
          runbook: "docs/monitoring.md#aegiscontested"

      - alert: AegisLeaderShutOut
        expr: aegis_nodes_distrusted > 0
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not accept {{ $value | printf \"%.0f\" }} nodes as leader any more"
          description: "Validators complained about a node while it was the leader. It cannot lead again until an administrator allows it."
          runbook: "docs/monitoring.md#aegisleadershutout"

      - alert: AegisValidatorFault
        expr: >-
          aegis_committee_alarm == 1
          or ((aegis_committee_evidence_total unless aegis_committee_evidence_total offset 15m) > 0 or increase(aegis_committee_evidence_total[15m]) > 0)
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }}: a validator is faulty"
          description: "Since this node started, a validator did something that an honest validator with a working disk never does."
          runbook: "docs/monitoring.md#aegisvalidatorfault"

  - name: aegis-services
    rules:
      - alert: AegisServiceDown
        # Targets that were such a service within the last week or whose job is named after one, and jobs that have had no
        # targets for less than a day.
        expr: >-
          up == 0 and on (job, instance) last_over_time(aegis_service_info{service=~"registrar|notifier|relay"}[1w])
          or up{job=~"(?i).*aegis.*(registrar|notif|relay).*"} == 0
          or max by (job, cluster) (last_over_time(aegis_service_info{service=~"registrar|notifier|relay"}[1d]))
          unless on (job, cluster) up
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ or $labels.instance \"the service\" }} cannot be scraped"
          description: "A registrar, notifier or relay does not run, runs without --metrics-listen, or has vanished from the targets."
          runbook: "docs/monitoring.md#aegisservicedown"

      - alert: AegisServiceBehind
        expr: aegis_service_behind_seconds > 600
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.task }} on {{ $labels.instance }} is {{ $value | humanizeDuration }} behind"
          description: "The service runs, but cannot do this part of its work. Its log says why."
          runbook: "docs/monitoring.md#aegisservicebehind"

  - name: aegis-attacks
    rules:
      - alert: AegisVoteHalted
        expr: max by (job, cluster) (aegis_proposals{status="halted"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: a vote is halted"
          description: "There is evidence against more than 40 % of its voters. It stays halted until an administrator repeats or cancels it."
          runbook: "docs/monitoring.md#aegisvotehalted"

      - alert: AegisManyVotersFlagged
        expr: >-
          max by (job, cluster) (increase(aegis_flagged_ratio_count[15m])
          - ignoring (le) increase(aegis_flagged_ratio_bucket{le="0.3"}[15m])) > 0.5
        for: 0s
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: more than 30 % of the voters in a vote were flagged"
          description: "Many agents misbehave, or the checks do not fit the voters."
          runbook: "docs/monitoring.md#aegismanyvotersflagged"

      - alert: AegisReputationLow
        expr: max by (job, cluster) (consensus_network_avg_reputation) < 0.4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster $labels.job }}: the mean reputation is {{ $value | printf \"%.2f\" }}"
          description: "Many agents were flagged or outvoted again and again. Their ballots may no longer count."
          runbook: "docs/monitoring.md#aegisreputationlow"

      - alert: AegisRequestFlood
        expr: sum by (job, cluster, instance) (rate(aegis_refusals_total[2m])) > 20
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | printf \"%.0f\" }} requests a second"
          description: "Somebody attacks the node, or a program repeats a wrong request."
          runbook: "docs/monitoring.md#aegisrequestflood"

      - alert: AegisConnectionFlood
        expr: sum by (job, cluster, instance) (rate(aegis_connections_refused_total[2m])) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | printf \"%.0f\" }} connections a second"
          description: "Clients open more connections than the node allows."
          runbook: "docs/monitoring.md#aegisconnectionflood"
