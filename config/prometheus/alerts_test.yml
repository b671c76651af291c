# `promtool test rules config/prometheus/alerts_test.yml`: each alert fires when it should
# and stays silent when it should.
rule_files:
  - alerts.yml
  - mirror_alerts.yml

evaluation_interval: 15s

tests:
  - name: "no leader: fires when nobody knows one, not during an election"
    interval: 15s
    input_series:
      - series: 'aegis_has_leader{job="aegis",instance="node-1:8003"}'
        values: '1x8 0x8 1x4'
      - series: 'aegis_has_leader{job="aegis",instance="node-2:8003"}'
        values: '1x8 0x8 1x4'
      - series: 'aegis_has_leader{job="aegis",instance="node-3:8003"}'
        values: '1x8 0x8 1x4'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisNoLeader
        exp_alerts: []
      - eval_time: 2m15s
        alertname: AegisNoLeader
        exp_alerts: []
      - eval_time: 3m
        alertname: AegisNoLeader
        exp_alerts:
          - exp_labels:
              severity: critical
              job: aegis
            exp_annotations:
              summary: "aegis: no node reaches a leader"
              description: "Writes and linearizable reads fail. An election takes about a second, but this has lasted for 15 s, so a majority of the voting nodes cannot reach each other."
              runbook: "docs/monitoring.md#aegisnoleader"
      - eval_time: 4m45s
        alertname: AegisNoLeader
        exp_alerts: []

  - name: "incarnations: fires while an old node runs beside a restored one"
    interval: 15s
    input_series:
      - series: 'aegis_incarnation{job="aegis",instance="node-1:8003"}'
        values: '0x12 stale'
      - series: 'aegis_incarnation{job="aegis",instance="node-3:8003"}'
        values: '0x3 3905758026x20'
    alert_rule_test:
      - eval_time: 45s
        alertname: AegisIncarnationsDiffer
        exp_alerts: []
      - eval_time: 2m30s
        alertname: AegisIncarnationsDiffer
        exp_alerts:
          - exp_labels:
              severity: critical
              job: aegis
            exp_annotations:
              summary: "aegis: nodes from before a restore still run"
              description: "The nodes belong to different incarnations of the cluster, so clients may see different decisions."
              runbook: "docs/monitoring.md#aegisincarnationsdiffer"
      - eval_time: 4m
        alertname: AegisIncarnationsDiffer
        exp_alerts: []

  - name: "no leader: in one of two clusters that one job scrapes"
    interval: 15s
    input_series:
      - series: 'aegis_has_leader{job="aegis",cluster="board",instance="a:8003"}'
        values: '0x20'
      - series: 'aegis_has_leader{job="aegis",cluster="staff",instance="b:8003"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 3m
        alertname: AegisNoLeader
        exp_alerts:
          - exp_labels:
              severity: critical
              job: aegis
              cluster: board
            exp_annotations:
              summary: "board: no node reaches a leader"
              description: "Writes and linearizable reads fail. An election takes about a second, but this has lasted for 15 s, so a majority of the voting nodes cannot reach each other."
              runbook: "docs/monitoring.md#aegisnoleader"

  - name: "no leader: not while two of three nodes know one; the third is cut off"
    interval: 15s
    input_series:
      - series: 'aegis_has_leader{job="aegis",instance="node-1:8003"}'
        values: '1x20'
      - series: 'aegis_has_leader{job="aegis",instance="node-2:8003"}'
        values: '1x20'
      - series: 'aegis_has_leader{job="aegis",instance="node-3:8003"}'
        values: '0x20'
      - series: 'aegis_is_leader{job="aegis",instance="node-1:8003"}'
        values: '1x20'
      - series: 'aegis_is_leader{job="aegis",instance="node-2:8003"}'
        values: '0x20'
      - series: 'aegis_is_leader{job="aegis",instance="node-3:8003"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisNoLeader
        exp_alerts: []
      - eval_time: 30s
        alertname: AegisNodeCutOff
        exp_alerts: []
      - eval_time: 2m
        alertname: AegisNodeCutOff
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-3:8003"
            exp_annotations:
              summary: "node-3:8003 sees no leader, but other nodes do"
              description: "The node answers only stale reads. It cannot reach the leader on the port for nodes, or the leader refuses its certificate or incarnation."
              runbook: "docs/monitoring.md#aegisnodecutoff"

  - name: "leader flapping: five changes in ten minutes, not one"
    interval: 15s
    input_series:
      - series: 'aegis_leader_changes_total{job="aegis",instance="node-1:8003"}'
        values: '0x20 1x20 2x3 4x3 6x3 8x3 10x3 12x40'
    alert_rule_test:
      - eval_time: 10m
        alertname: AegisLeaderFlapping
        exp_alerts: []
      - eval_time: 15m
        alertname: AegisLeaderFlapping
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: the leader changed 10 times in ten minutes"
              description: "This is more often than machines fail. Check for slow disks, an unreliable network, or processes without CPU time."
              runbook: "docs/monitoring.md#aegisleaderflapping"

  - name: "quorum at risk: two of three answer; also three of five, not four of five, nor two of two, nor one of three"
    interval: 15s
    input_series:
      - series: 'aegis_voters{job="three",instance="a"}'
        values: '3x20'
      - series: 'aegis_voters_answering{job="three",instance="a"}'
        values: '3x8 2x12'
      - series: 'aegis_voters{job="three",instance="b"}'
        values: '0x20'
      - series: 'aegis_voters_answering{job="three",instance="b"}'
        values: '0x20'
      - series: 'aegis_voters{job="five",instance="a"}'
        values: '5x20'
      - series: 'aegis_voters_answering{job="five",instance="a"}'
        values: '4x8 3x12'
      - series: 'aegis_voters{job="stopped",instance="a"}'
        values: '3x20'
      - series: 'aegis_voters_answering{job="stopped",instance="a"}'
        values: '1x20'
      - series: 'aegis_voters{job="two",instance="a"}'
        values: '2x20'
      - series: 'aegis_voters_answering{job="two",instance="a"}'
        values: '2x20'
      - series: 'aegis_voters{job="one",instance="a"}'
        values: '1x20'
      - series: 'aegis_voters_answering{job="one",instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisQuorumAtRisk
        exp_alerts: []
      - eval_time: 4m
        alertname: AegisQuorumAtRisk
        exp_alerts:
          - exp_labels:
              severity: critical
              job: five
              instance: a
            exp_annotations:
              summary: "five: 3 voting nodes answer; one more failure stops the cluster"
              description: "The leader a gets answers from just enough voting nodes to commit."
              runbook: "docs/monitoring.md#aegisquorumatrisk"
          - exp_labels:
              severity: critical
              job: three
              instance: a
            exp_annotations:
              summary: "three: 2 voting nodes answer; one more failure stops the cluster"
              description: "The leader a gets answers from just enough voting nodes to commit."
              runbook: "docs/monitoring.md#aegisquorumatrisk"

  - name: "node down: after a minute, whatever the job is called, and not at a restart or for other programs"
    interval: 15s
    input_series:
      - series: 'up{job="votes",instance="node-1:8003"}'
        values: '1x4 0x1 1x20'
      - series: 'aegis_build_info{job="votes",instance="node-1:8003",version="1"}'
        values: '1x4 _x1 1x20'
      - series: 'up{job="votes",instance="node-2:8003"}'
        values: '1x4 0x20'
      - series: 'aegis_build_info{job="votes",instance="node-2:8003",version="1"}'
        values: '1x4'
      - series: 'up{job="votes",instance="database:9187"}'
        values: '0x24'
      # One that was never scraped.
      - series: 'up{job="prod-aegis",instance="node-3:8003"}'
        values: '0x24'
    alert_rule_test:
      - eval_time: 45s
        alertname: AegisNodeDown
        exp_alerts: []
      - eval_time: 3m
        alertname: AegisNodeDown
        exp_alerts:
          - exp_labels:
              severity: warning
              job: votes
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003 cannot be scraped"
              description: "The process does not run or hangs, its API cannot be reached, or Prometheus lacks the certificate of its authority."
              runbook: "docs/monitoring.md#aegisnodedown"
          - exp_labels:
              severity: warning
              job: prod-aegis
              instance: "node-3:8003"
            exp_annotations:
              summary: "node-3:8003 cannot be scraped"
              description: "The process does not run or hangs, its API cannot be reached, or Prometheus lacks the certificate of its authority."
              runbook: "docs/monitoring.md#aegisnodedown"

  - name: "cluster down: no node answers; not a cluster with one node left, nor a service"
    interval: 15s
    input_series:
      - series: 'up{job="votes",cluster="board",instance="a:8003"}'
        values: '1x4 0x35 1x8'
      - series: 'aegis_build_info{job="votes",cluster="board",instance="a:8003"}'
        values: '1x4 stale _x35 1x8'
      - series: 'up{job="votes",cluster="board",instance="b:8003"}'
        values: '1x4 0x44'
      - series: 'aegis_build_info{job="votes",cluster="board",instance="b:8003"}'
        values: '1x4 stale'
      # A service of the cluster that still answers does not hide the failure.
      - series: 'up{job="votes",cluster="board",instance="a:8040"}'
        values: '1x48'
      - series: 'aegis_service_info{job="votes",cluster="board",instance="a:8040",service="registrar"}'
        values: '1x48'
      - series: 'up{job="votes",cluster="staff",instance="c:8003"}'
        values: '1x48'
      - series: 'aegis_build_info{job="votes",cluster="staff",instance="c:8003"}'
        values: '1x48'
      - series: 'up{job="votes",cluster="staff",instance="d:8003"}'
        values: '1x4 0x44'
      - series: 'aegis_build_info{job="votes",cluster="staff",instance="d:8003"}'
        values: '1x4 stale'
      - series: 'up{job="aegis-copy",instance="e:8020"}'
        values: '1x4 0x44'
      - series: 'aegis_service_info{job="aegis-copy",instance="e:8020",service="mirror"}'
        values: '1x4 stale'
      - series: 'up{job="aegis-notifier",instance="f:8041"}'
        values: '0x48'
      - series: 'up{job="database",instance="g:9187"}'
        values: '0x48'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisClusterDown
        exp_alerts: []
      - eval_time: 2m30s
        alertname: AegisClusterDown
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "votes"
              cluster: "board"
            exp_annotations:
              summary: "board: no node can be scraped"
              description: "All nodes are down, or Prometheus cannot reach them. No other alert about this cluster can fire."
              runbook: "docs/monitoring.md#aegisclusterdown"
      - eval_time: 9m
        alertname: AegisClusterVanished
        exp_alerts: []
      - eval_time: 11m
        alertname: AegisClusterDown
        exp_alerts: []

  - name: "cluster down: its nodes have never answered"
    interval: 15s
    input_series:
      - series: 'up{job="aegis",instance="a:8003"}'
        values: '0x8'
      - series: 'up{job="aegis-staff",instance="b:8003"}'
        values: '1x8'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisClusterDown
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
            exp_annotations:
              summary: "aegis: no node can be scraped"
              description: "All nodes are down, or Prometheus cannot reach them. No other alert about this cluster can fire."
              runbook: "docs/monitoring.md#aegisclusterdown"

  - name: "cluster vanished: all its targets; not one whose nodes get other addresses"
    interval: 15s
    input_series:
      - series: 'up{job="votes",cluster="board",instance="a:8003"}'
        values: '1x4 stale'
      - series: 'aegis_build_info{job="votes",cluster="board",instance="a:8003"}'
        values: '1x4 stale'
      - series: 'up{job="votes",cluster="board",instance="b:8003"}'
        values: '1x4 stale'
      - series: 'aegis_build_info{job="votes",cluster="board",instance="b:8003"}'
        values: '1x4 stale'
      - series: 'up{job="votes",cluster="board",instance="a:8040"}'
        values: '1x40'
      - series: 'aegis_service_info{job="votes",cluster="board",instance="a:8040",service="registrar"}'
        values: '1x40'
      - series: 'up{job="votes",cluster="staff",instance="c:8003"}'
        values: '1x4 stale'
      - series: 'aegis_build_info{job="votes",cluster="staff",instance="c:8003"}'
        values: '1x4 stale'
      - series: 'up{job="votes",cluster="staff",instance="d:8003"}'
        values: '_x12 1x28'
      - series: 'aegis_build_info{job="votes",cluster="staff",instance="d:8003"}'
        values: '_x12 1x28'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisClusterVanished
        exp_alerts: []
      - eval_time: 4m30s
        alertname: AegisClusterVanished
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "votes"
              cluster: "board"
            exp_annotations:
              summary: "board: all nodes have vanished from the targets"
              description: "The service discovery finds no node, or the cluster was removed from the configuration of Prometheus."
              runbook: "docs/monitoring.md#aegisclustervanished"
      - eval_time: 10m
        alertname: AegisClusterVanished
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "votes"
              cluster: "board"
            exp_annotations:
              summary: "board: all nodes have vanished from the targets"
              description: "The service discovery finds no node, or the cluster was removed from the configuration of Prometheus."
              runbook: "docs/monitoring.md#aegisclustervanished"
      - eval_time: 10m
        alertname: AegisClusterDown
        exp_alerts: []

  - name: "service down: stopped, never scraped or vanished; not restarted, nor a node"
    interval: 15s
    input_series:
      - series: 'up{job="helpers",instance="a:8040"}'
        values: '1x4 0x20'
      - series: 'aegis_service_info{job="helpers",instance="a:8040",service="registrar"}'
        values: '1x4 stale'
      - series: 'up{job="helpers",instance="a:8041"}'
        values: '1x4 0x3 1x16'
      - series: 'aegis_service_info{job="helpers",instance="a:8041",service="notifier"}'
        values: '1x4 stale _x3 1x16'
      - series: 'up{job="aegis-relay",instance="b:8042"}'
        values: '0x24'
      - series: 'up{job="mail",instance="c:8041"}'
        values: '1x4 stale'
      - series: 'aegis_service_info{job="mail",instance="c:8041",service="notifier"}'
        values: '1x4 stale'
      - series: 'up{job="aegis",instance="d:8003"}'
        values: '1x4 0x20'
      - series: 'aegis_build_info{job="aegis",instance="d:8003"}'
        values: '1x4 stale'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: AegisServiceDown
        exp_alerts: []
      - eval_time: 5m
        alertname: AegisServiceDown
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "helpers"
              instance: "a:8040"
            exp_annotations:
              summary: "helpers: a:8040 cannot be scraped"
              description: "A registrar, notifier or relay does not run, runs without --metrics-listen, or has vanished from the targets."
              runbook: "docs/monitoring.md#aegisservicedown"
          - exp_labels:
              severity: warning
              job: "aegis-relay"
              instance: "b:8042"
            exp_annotations:
              summary: "aegis-relay: b:8042 cannot be scraped"
              description: "A registrar, notifier or relay does not run, runs without --metrics-listen, or has vanished from the targets."
              runbook: "docs/monitoring.md#aegisservicedown"
          - exp_labels:
              severity: warning
              job: "mail"
            exp_annotations:
              summary: "mail: the service cannot be scraped"
              description: "A registrar, notifier or relay does not run, runs without --metrics-listen, or has vanished from the targets."
              runbook: "docs/monitoring.md#aegisservicedown"

  - name: "service behind: for more than ten minutes, not for five"
    interval: 15s
    input_series:
      - series: 'aegis_service_behind_seconds{job="aegis-notifier",instance="a:8041",task="webhook:deploy"}'
        values: '0+15x48 0x4'
      - series: 'aegis_service_behind_seconds{job="aegis-notifier",instance="a:8041",task="approvers"}'
        values: '0+15x20 0x32'
    alert_rule_test:
      - eval_time: 10m
        alertname: AegisServiceBehind
        exp_alerts: []
      - eval_time: 12m
        alertname: AegisServiceBehind
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "aegis-notifier"
              instance: "a:8041"
              task: "webhook:deploy"
            exp_annotations:
              summary: "aegis-notifier: webhook:deploy on a:8041 is 12m 0s behind"
              description: "The service runs, but cannot do this part of its work. Its log says why."
              runbook: "docs/monitoring.md#aegisservicebehind"
      - eval_time: 13m
        alertname: AegisServiceBehind
        exp_alerts: []

  - name: "mirror down: stopped, never scraped or vanished; not restarted"
    interval: 15s
    input_series:
      - series: 'up{job="copies",instance="a:8020"}'
        values: '1x4 0x20'
      - series: 'aegis_mirror_entries{job="copies",instance="a:8020"}'
        values: '7x4 stale'
      - series: 'up{job="copies",instance="b:8020"}'
        values: '1x4 0x3 1x16'
      - series: 'aegis_mirror_entries{job="copies",instance="b:8020"}'
        values: '7x4 stale _x3 7x16'
      - series: 'up{job="mirror",instance="c:8020"}'
        values: '0x24'
      - series: 'up{job="gone",instance="d:8020"}'
        values: '1x4 stale'
      - series: 'aegis_mirror_entries{job="gone",instance="d:8020"}'
        values: '7x4 stale'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: AegisMirrorDown
        exp_alerts: []
      - eval_time: 5m
        alertname: AegisMirrorDown
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "copies"
              instance: "a:8020"
            exp_annotations:
              summary: "a:8020: the mirror cannot be scraped"
              description: "The mirror does not run, cannot be reached, or has vanished from the targets. None of its other alerts can fire."
              runbook: "docs/mirrors.md#aegismirrordown"
          - exp_labels:
              severity: warning
              job: "mirror"
              instance: "c:8020"
            exp_annotations:
              summary: "c:8020: the mirror cannot be scraped"
              description: "The mirror does not run, cannot be reached, or has vanished from the targets. None of its other alerts can fire."
              runbook: "docs/mirrors.md#aegismirrordown"
          - exp_labels:
              severity: warning
              job: "gone"
            exp_annotations:
              summary: "gone: the mirror cannot be scraped"
              description: "The mirror does not run, cannot be reached, or has vanished from the targets. None of its other alerts can fire."
              runbook: "docs/mirrors.md#aegismirrordown"

  - name: "lagging follower: 20,000 entries behind for minutes, not 20 or for a moment"
    interval: 15s
    input_series:
      - series: 'aegis_peer_lag_entries{job="aegis",instance="node-1:8003",peer="2"}'
        values: '20x20'
      - series: 'aegis_peer_lag_entries{job="aegis",instance="node-1:8003",peer="3"}'
        values: '0x2 20000x18'
      - series: 'aegis_peer_lag_entries{job="aegis",instance="node-2:8003",peer="3"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisFollowerLags
        exp_alerts: []
      - eval_time: 4m
        alertname: AegisFollowerLags
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              peer: "3"
            exp_annotations:
              summary: "aegis: node 3 lacks 20000 entries"
              description: "It cannot take over the leadership. If the missing part of the log is deleted, it needs a snapshot."
              runbook: "docs/monitoring.md#aegisfollowerlags"

  - name: "clock: refused appends"
    interval: 15s
    input_series:
      - series: 'aegis_appends_refused_total{job="aegis",instance="node-1:8003"}'
        values: '0x40'
      - series: 'aegis_appends_refused_total{job="aegis",instance="node-2:8003"}'
        values: '0x8 0+2x32'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisClockRefused
        exp_alerts: []
      - eval_time: 5m
        alertname: AegisClockRefused
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003 refuses entries whose timestamps are ahead of its clock"
              description: "The clocks of the leader and this node differ by more than raft.clock_tolerance_ms."
              runbook: "docs/monitoring.md#aegisclockrefused"

  - name: "clock off: by more than clocks may differ, in either direction"
    interval: 15s
    input_series:
      - series: 'aegis_clock_offset_seconds{job="aegis",instance="node-1:8003"}'
        values: '0.2x40'
      - series: 'aegis_clock_offset_seconds{job="aegis",instance="node-2:8003"}'
        values: '0x8 -600x32'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisClockOff
        exp_alerts: []
      - eval_time: 5m
        alertname: AegisClockOff
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: the clock is off by 10m 0s"
              description: "The clocks of the other nodes show another time. This node cannot lead, and may refuse entries from the leader."
              runbook: "docs/monitoring.md#aegisclockoff"

  - name: "peers: a certificate that is refused again and again, not a node that restarts"
    interval: 15s
    input_series:
      - series: 'up{job="aegis",instance="node-1:8003"}'
        values: '1x120'
      - series: 'up{job="aegis",instance="node-2:8003"}'
        values: '1x120'
      - series: 'aegis_peer_failures_total{job="aegis",instance="node-1:8003",kind="connect"}'
        values: '0x8 0+1x4 4x108'
      - series: 'aegis_peer_failures_total{job="aegis",instance="node-2:8003",kind="identity"}'
        values: '0x8 0+1x112'
      # Calls that are refused or late come and go with the leader.
      - series: 'aegis_peer_failures_total{job="aegis",instance="node-2:8003",kind="refused"}'
        values: '0+1x120'
      # A node is down, as another alert says.
      - series: 'up{job="other",instance="node-1:8003"}'
        values: '0x120'
      - series: 'aegis_peer_failures_total{job="other",instance="node-2:8003",kind="connect"}'
        values: '0+1x120'
    alert_rule_test:
      - eval_time: 10m
        alertname: AegisPeerFailures
        exp_alerts: []
      - eval_time: 20m
        alertname: AegisPeerFailures
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
              kind: identity
            exp_annotations:
              summary: "node-2:8003: connections to or from another node keep failing (identity)"
              description: "All nodes run, but two of them cannot connect to each other. The log of this node names the other one and the reason."
              runbook: "docs/monitoring.md#aegispeerfailures"

  - name: "lost files"
    interval: 15s
    input_series:
      - series: 'aegis_alarm{job="aegis",instance="node-1:8003",code="files_lost"}'
        values: '0x8 1x32'
    alert_rule_test:
      - eval_time: 1m
        alertname: AegisFilesLost
        exp_alerts: []
      - eval_time: 5m
        alertname: AegisFilesLost
        exp_alerts:
          - exp_labels:
              severity: critical
              job: aegis
              instance: "node-1:8003"
              code: files_lost
            exp_annotations:
              summary: "node-1:8003 has lost files of its data folder"
              description: "Do not restart the node: its process may have the last copy of the data. Save a snapshot first."
              runbook: "docs/monitoring.md#aegisfileslost"

  - name: "a continuous backup is behind, and a nightly one is not"
    interval: 15s
    input_series:
      - series: 'aegis_backup_lag_seconds{job="aegis",instance="node-1:8003"}'
        values: '300x40'
      - series: 'aegis_alarm{job="aegis",instance="node-1:8003",code="backup_behind"}'
        values: '0x20 1x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisBackupBehind
        exp_alerts: []
      - eval_time: 8m
        alertname: AegisBackupBehind
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: losing all machines would cost 300 s of writes"
              description: "`aegis snapshot follow` has stopped, or cannot store its files."
              runbook: "docs/monitoring.md#aegisbackupbehind"

  - name: "alarms that have no alert of their own"
    interval: 15s
    input_series:
      - series: 'aegis_alarm{job="aegis",instance="node-1:8003",code="low_space"}'
        values: '1x40'
      - series: 'aegis_alarm{job="aegis",instance="node-1:8003",code="shared_seat"}'
        values: '0x8 1x32'
    alert_rule_test:
      - eval_time: 5m
        alertname: AegisAlarm
        exp_alerts: []
      - eval_time: 8m
        alertname: AegisAlarm
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
              code: shared_seat
            exp_annotations:
              summary: "node-1:8003 raises the alarm shared_seat"
              description: "`aegis status` shows what is wrong and what to do."
              runbook: "docs/monitoring.md#aegisalarm"

  - name: "findings that are no alarms, and members that are no targets"
    interval: 1m
    input_series:
      - series: 'aegis_finding{job="aegis",instance="a",code="cluster_set_back"}'
        values: '1x40'
      - series: 'aegis_finding{job="aegis",instance="a",code="low_space"}'
        values: '1x40'
      - series: 'aegis_alarm{job="aegis",instance="b",code="low_space"}'
        values: '1x40'
      - series: 'aegis_members{job="aegis",instance="a"}'
        values: '4x40'
      - series: 'up{job="aegis",instance="a"}'
        values: '1x40'
      - series: 'up{job="aegis",instance="b"}'
        values: '0x40'
    alert_rule_test:
      - eval_time: 20m
        alertname: AegisUnhealthy
        exp_alerts: []
      - eval_time: 20m
        alertname: AegisMemberNotScraped
        exp_alerts: []
      - eval_time: 35m
        alertname: AegisUnhealthy
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              code: cluster_set_back
            exp_annotations:
              summary: "aegis: the doctor finds cluster_set_back"
              description: "`aegis doctor` shows what is wrong and what to do."
              runbook: "docs/monitoring.md#aegisunhealthy"
      - eval_time: 35m
        alertname: AegisMemberNotScraped
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: Prometheus does not scrape 2 of the nodes"
              description: "No alert can fire for these nodes. `aegis status` lists all nodes; add the missing ones to the job's targets."
              runbook: "docs/monitoring.md#aegismembernotscraped"

  - name: "proposals failing: one a second for minutes, not a few at a change of leader"
    interval: 15s
    input_series:
      - series: 'aegis_proposals_failed_total{job="aegis",instance="node-1:8003",reason="discarded"}'
        values: '0x10 5x50'
      - series: 'aegis_proposals_failed_total{job="aegis",instance="node-2:8003",reason="discarded"}'
        values: '0x10 0+15x50'
    alert_rule_test:
      - eval_time: 2m
        alertname: AegisProposalsFailing
        exp_alerts: []
      - eval_time: 10m
        alertname: AegisProposalsFailing
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: 1.00 log entries a second are not committed"
              description: "A change of leader causes a few failures, but these continue."
              runbook: "docs/monitoring.md#aegisproposalsfailing"

  - name: "proposals pending: half of the queue, not a burst"
    interval: 15s
    input_series:
      - series: 'aegis_proposals_pending{job="aegis",instance="node-1:8003"}'
        values: '10x4 5000x2 10x20'
      - series: 'aegis_proposals_pending{job="aegis",instance="node-2:8003"}'
        values: '10x4 5000x22'
    alert_rule_test:
      - eval_time: 1m15s
        alertname: AegisProposalsPending
        exp_alerts: []
      - eval_time: 4m
        alertname: AegisProposalsPending
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: 5000 writes wait for the log"
              description: "At raft.proposals_max (8192 by default) further writes are refused with 429."
              runbook: "docs/monitoring.md#aegisproposalspending"

  - name: "HTTP errors: a tenth of the answers, not a hundredth; 4xx does not count"
    interval: 15s
    input_series:
      - series: 'aegis_http_requests_total{job="aegis",instance="node-1:8003",method="POST",route="/votes",status="201"}'
        values: '0+99x40'
      - series: 'aegis_http_requests_total{job="aegis",instance="node-1:8003",method="POST",route="/votes",status="409"}'
        values: '0+99x40'
      - series: 'aegis_http_requests_total{job="aegis",instance="node-1:8003",method="POST",route="/votes",status="503"}'
        values: '0+2x40'
      - series: 'aegis_http_requests_total{job="aegis",instance="node-2:8003",method="POST",route="/votes",status="201"}'
        values: '0+90x40'
      - series: 'aegis_http_requests_total{job="aegis",instance="node-2:8003",method="GET",route="/readyz",status="503"}'
        values: '0+10x40'
    alert_rule_test:
      - eval_time: 1m
        alertname: AegisHttpErrors
        exp_alerts: []
      - eval_time: 8m
        alertname: AegisHttpErrors
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: 10% of the requests fail with a 5xx status"
              description: "Clients have to repeat requests, or there is a bug. The log has a line for each request."
              runbook: "docs/monitoring.md#aegishttperrors"

  - name: "slow sync: half of the syncs beyond a quarter of a second, not below four milliseconds"
    interval: 15s
    input_series:
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-1:8003",le="0.004"}'
        values: '0+100x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-1:8003",le="0.256"}'
        values: '0+100x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-1:8003",le="0.512"}'
        values: '0+100x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-1:8003",le="+Inf"}'
        values: '0+100x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-2:8003",le="0.004"}'
        values: '0+50x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-2:8003",le="0.256"}'
        values: '0+100x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-2:8003",le="0.512"}'
        values: '0+100x60'
      - series: 'aegis_fsync_duration_seconds_bucket{job="aegis",instance="node-2:8003",le="+Inf"}'
        values: '0+100x60'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisFsyncSlow
        exp_alerts: []
      - eval_time: 12m
        alertname: AegisFsyncSlow
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: the slowest 1 % of synced writes takes at least 251ms"
              description: "Every write waits until a majority of the nodes has synced it. If syncs take more than half a second, the cluster replaces the leader."
              runbook: "docs/monitoring.md#aegisfsyncslow"

  - name: "disk filling: under 1 GiB, or gone in four hours at this rate"
    interval: 1m
    input_series:
      - series: 'aegis_disk_free_bytes{job="aegis",instance="node-1:8003"}'
        values: '100000000000x60'
      - series: 'aegis_disk_free_bytes{job="aegis",instance="node-2:8003"}'
        values: '500000000x60'
      - series: 'aegis_disk_free_bytes{job="aegis",instance="node-3:8003"}'
        values: '100000000000-500000000x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: AegisDiskFilling
        exp_alerts: []
      - eval_time: 30m
        alertname: AegisDiskFilling
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: the data folder's file system is nearly full"
              description: "Less than 1 GiB is free, or the disk will be full within four hours at the present rate."
              runbook: "docs/monitoring.md#aegisdiskfilling"
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-3:8003"
            exp_annotations:
              summary: "node-3:8003: the data folder's file system is nearly full"
              description: "Less than 1 GiB is free, or the disk will be full within four hours at the present rate."
              runbook: "docs/monitoring.md#aegisdiskfilling"

  - name: "limits: four fifths are used, or a snapshot does not fit"
    interval: 1m
    input_series:
      - series: 'aegis_limit_used_bytes{job="aegis",instance="node-1:8003",limit="snapshot_size"}'
        values: '79x30'
      - series: 'aegis_limit_bytes{job="aegis",instance="node-1:8003",limit="snapshot_size"}'
        values: '100x30'
      - series: 'aegis_limit_used_bytes{job="aegis",instance="node-1:8003",limit="snapshot_space"}'
        values: '80x30'
      - series: 'aegis_limit_bytes{job="aegis",instance="node-1:8003",limit="snapshot_space"}'
        values: '100x30'
      - series: 'aegis_limit_used_bytes{job="aegis",instance="node-2:8003",limit="snapshot_size"}'
        values: '120x30'
      - series: 'aegis_limit_bytes{job="aegis",instance="node-2:8003",limit="snapshot_size"}'
        values: '100x30'
      - series: 'aegis_limit_used_bytes{job="aegis",instance="node-3:8003",limit="snapshot_space"}'
        values: '2048x30'
      - series: 'aegis_limit_bytes{job="aegis",instance="node-3:8003",limit="snapshot_space"}'
        values: '1024x30'
    alert_rule_test:
      - eval_time: 10m
        alertname: AegisLimitNear
        exp_alerts: []
      - eval_time: 10m
        alertname: AegisNoRoomForSnapshot
        exp_alerts: []
      - eval_time: 20m
        alertname: AegisLimitNear
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
              limit: snapshot_space
            exp_annotations:
              summary: "node-1:8003 has reached 80% of its limit snapshot_space"
              description: "`aegis doctor` shows the figures and what to do."
              runbook: "docs/monitoring.md#aegislimitnear"
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
              limit: snapshot_size
            exp_annotations:
              summary: "node-2:8003 has reached 120% of its limit snapshot_size"
              description: "`aegis doctor` shows the figures and what to do."
              runbook: "docs/monitoring.md#aegislimitnear"
      - eval_time: 20m
        alertname: AegisNoRoomForSnapshot
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-3:8003"
              limit: snapshot_space
            exp_annotations:
              summary: "node-3:8003 lacks the disk space to receive a snapshot"
              description: "It would need about 2kiB. After an outage, the node could not catch up."
              runbook: "docs/monitoring.md#aegisnoroomforsnapshot"

  - name: "disk full: the alarm of a node"
    interval: 15s
    input_series:
      - series: 'aegis_alarm{job="aegis",instance="node-1:8003",code="low_space"}'
        values: '0x20'
      - series: 'aegis_alarm{job="aegis",instance="node-2:8003",code="low_space"}'
        values: '0x8 1x4 0x8'
    alert_rule_test:
      - eval_time: 1m45s
        alertname: AegisDiskFull
        exp_alerts: []
      - eval_time: 2m45s
        alertname: AegisDiskFull
        exp_alerts:
          - exp_labels:
              severity: critical
              job: aegis
              instance: "node-2:8003"
              code: low_space
            exp_annotations:
              summary: "node-2:8003 is nearly out of disk space"
              description: "There is less free space than storage.free_floor_mib. Another node leads if it has more. If the disk becomes completely full, the node exits."
              runbook: "docs/monitoring.md#aegisdiskfull"
      - eval_time: 4m
        alertname: AegisDiskFull
        exp_alerts: []

  - name: "snapshot overdue: 60,000 entries without one; a busy node with one and an idle one are fine"
    interval: 15s
    input_series:
      - series: 'aegis_applied_index{job="aegis",instance="node-1:8003"}'
        values: '60000+100x60'
      - series: 'aegis_snapshot_index{job="aegis",instance="node-1:8003"}'
        values: '60000+100x60'
      - series: 'aegis_applied_index{job="aegis",instance="node-2:8003"}'
        values: '60000x60'
      - series: 'aegis_snapshot_index{job="aegis",instance="node-2:8003"}'
        values: '0x60'
      - series: 'aegis_applied_index{job="aegis",instance="node-3:8003"}'
        values: '4000x60'
      - series: 'aegis_snapshot_index{job="aegis",instance="node-3:8003"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: AegisSnapshotOverdue
        exp_alerts: []
      - eval_time: 12m
        alertname: AegisSnapshotOverdue
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-2:8003"
            exp_annotations:
              summary: "node-2:8003: 60000 entries since the last snapshot"
              description: "While a node is sent a snapshot, the log after it must be kept. The log grows if the transfer does not end."
              runbook: "docs/monitoring.md#aegissnapshotoverdue"

  - name: "closings that wait: fires when one has waited for minutes, and not for a follower that lacks its certificate"
    interval: 15s
    input_series:
      - series: 'aegis_is_leader{job="aegis",instance="node-1:8003"}'
        values: '1x40'
      - series: 'aegis_committee_waiting_seconds{job="aegis",instance="node-1:8003"}'
        values: '0.2x7 0+15x32'
      - series: 'aegis_is_leader{job="aegis",instance="node-2:8003"}'
        values: '0x40'
      - series: 'aegis_committee_waiting_seconds{job="aegis",instance="node-2:8003"}'
        values: '900x40'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisUncertified
        exp_alerts: []
      - eval_time: 5m
        alertname: AegisUncertified
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
            exp_annotations:
              summary: "aegis: a decision has been waiting for its certificate for 3m 0s"
              description: "This normally takes milliseconds. Too few validators agree or can reach each other."
              runbook: "docs/monitoring.md#aegisuncertified"

  - name: "silent seats: by time, and not for a node that alone hears nobody"
    interval: 15s
    input_series:
      - series: 'aegis_committee_seat_silent_seconds{job="aegis",instance="node-1:8003",seat="1"}'
        values: '0x40'
      - series: 'aegis_committee_seat_silent_seconds{job="aegis",instance="node-2:8003",seat="1"}'
        values: '0+15x40'
      - series: 'aegis_committee_seat_silent_seconds{job="aegis",instance="node-1:8003",seat="3"}'
        values: '0+15x40'
      - series: 'aegis_committee_seat_silent_seconds{job="aegis",instance="node-2:8003",seat="3"}'
        values: '0+15x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: AegisSeatSilent
        exp_alerts: []
      - eval_time: 8m
        alertname: AegisSeatSilent
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "aegis"
              seat: "3"
            exp_annotations:
              summary: "aegis: no node has held seat 3 of the committee for 8m 0s"
              description: "The seat's node is down or disconnected, or no node has the seat's key. The committee tolerates only a few such seats."
              runbook: "docs/monitoring.md#aegisseatsilent"

  - name: "a seat that lags: fires once it is far behind for long"
    interval: 15s
    input_series:
      - series: 'aegis_committee_seat_lag{job="aegis",instance="node-1:8003",seat="2"}'
        values: '0x8 100x40'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisValidatorLags
        exp_alerts: []
      - eval_time: 9m
        alertname: AegisValidatorLags
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "aegis"
              seat: "2"
            exp_annotations:
              summary: "seat 2 is 100 closings behind the committee"
              description: "The seat's node is down or disconnected, or its ledger differs. The committee tolerates only a few such seats."
              runbook: "docs/monitoring.md#aegisvalidatorlags"

  - name: "view changes: one is nothing, many are"
    interval: 15s
    input_series:
      - series: 'aegis_committee_view_changes_total{job="aegis",instance="node-1:8003",reason="timeout"}'
        values: '0x4 1x56 1+1x60'
    alert_rule_test:
      - eval_time: 10m
        alertname: AegisViewChanges
        exp_alerts: []
      - eval_time: 20m
        alertname: AegisViewChanges
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "aegis"
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003 asked for 18 view changes in 15 minutes"
              description: "A failed primary causes one view change, but these continue."
              runbook: "docs/monitoring.md#aegisviewchanges"

  - name: "a proposed statement differs"
    interval: 15s
    input_series:
      - series: 'aegis_committee_disagreements_total{job="aegis",instance="node-1:8003",seat="0",field="result"}'
        values: '_x8 1x100 2x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: AegisDisagreement
        exp_alerts: []
      - eval_time: 3m
        alertname: AegisDisagreement
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
              seat: "0"
              field: "result"
            exp_annotations:
              summary: "node-1:8003: seat 0 proposed a different result than this ledger has"
              description: "The ledgers of the two nodes differ, or a validator lies."
              runbook: "docs/monitoring.md#aegisdisagreement"
      - eval_time: 20m
        alertname: AegisDisagreement
        exp_alerts: []
      - eval_time: 28m
        alertname: AegisDisagreement
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
              seat: "0"
              field: "result"
            exp_annotations:
              summary: "node-1:8003: seat 0 proposed a different result than this ledger has"
              description: "The ledgers of the two nodes differ, or a validator lies."
              runbook: "docs/monitoring.md#aegisdisagreement"

  - name: "ballots are missing in the result of a vote"
    interval: 15s
    input_series:
      - series: 'aegis_committee_objections_total{job="aegis",instance="node-1:8003",seat="2"}'
        values: '_x8 1x100 2x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: AegisContested
        exp_alerts: []
      - eval_time: 3m
        alertname: AegisContested
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003: ballots are missing in the result of a vote"
              description: "Validators have ballots that arrived in time but were not counted."
              runbook: "docs/monitoring.md#aegiscontested"
      - eval_time: 20m
        alertname: AegisContested
        exp_alerts: []
      - eval_time: 28m
        alertname: AegisContested
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003: ballots are missing in the result of a vote"
              description: "Validators have ballots that arrived in time but were not counted."
              runbook: "docs/monitoring.md#aegiscontested"

  - name: "a leader was shut out"
    interval: 15s
    input_series:
      - series: 'aegis_nodes_distrusted{job="aegis",instance="node-1:8003"}'
        values: '0x8 1x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: AegisLeaderShutOut
        exp_alerts: []
      - eval_time: 3m
        alertname: AegisLeaderShutOut
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003 does not accept 1 nodes as leader any more"
              description: "Validators complained about a node while it was the leader. It cannot lead again until an administrator allows it."
              runbook: "docs/monitoring.md#aegisleadershutout"

  - name: "an alarm of the committee"
    interval: 15s
    input_series:
      - series: 'aegis_committee_alarm{job="aegis",instance="node-1:8003",code="diverged"}'
        values: '0x8 1x20'
    alert_rule_test:
      - eval_time: 1m
        alertname: AegisValidatorFault
        exp_alerts: []
      - eval_time: 3m
        alertname: AegisValidatorFault
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "aegis"
              instance: "node-1:8003"
              code: "diverged"
            exp_annotations:
              summary: "node-1:8003: a validator is faulty"
              description: "Since this node started, a validator did something that an honest validator with a working disk never does."
              runbook: "docs/monitoring.md#aegisvalidatorfault"

  - name: "voters: a halted vote, more than 30 % flagged in one of many votes, and low reputations"
    interval: 1m
    input_series:
      - series: 'aegis_proposals{job="aegis",instance="node-1:8003",status="halted"}'
        values: '0x20 1x10 0x20'
      - series: 'aegis_proposals{job="aegis",instance="node-1:8003",status="voting"}'
        values: '5x50'
      - series: 'aegis_flagged_ratio_count{job="aegis",instance="node-1:8003"}'
        values: '0+100x20 2101+100x30'
      - series: 'aegis_flagged_ratio_bucket{job="aegis",instance="node-1:8003",le="0.3"}'
        values: '0+100x51'
      - series: 'consensus_network_avg_reputation{job="aegis",instance="node-1:8003"}'
        values: '0.4x20 0.35x30'
    alert_rule_test:
      - eval_time: 19m
        alertname: AegisVoteHalted
        exp_alerts: []
      - eval_time: 19m
        alertname: AegisManyVotersFlagged
        exp_alerts: []
      - eval_time: 19m
        alertname: AegisReputationLow
        exp_alerts: []
      - eval_time: 28m
        alertname: AegisVoteHalted
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: a vote is halted"
              description: "There is evidence against more than 40 % of its voters. It stays halted until an administrator repeats or cancels it."
              runbook: "docs/monitoring.md#aegisvotehalted"
      - eval_time: 28m
        alertname: AegisManyVotersFlagged
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: more than 30 % of the voters in a vote were flagged"
              description: "Many agents misbehave, or the checks do not fit the voters."
              runbook: "docs/monitoring.md#aegismanyvotersflagged"
      - eval_time: 28m
        alertname: AegisReputationLow
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
            exp_annotations:
              summary: "aegis: the mean reputation is 0.35"
              description: "Many agents were flagged or outvoted again and again. Their ballots may no longer count."
              runbook: "docs/monitoring.md#aegisreputationlow"
      - eval_time: 45m
        alertname: AegisVoteHalted
        exp_alerts: []
      - eval_time: 45m
        alertname: AegisManyVotersFlagged
        exp_alerts: []

  - name: "floods: fire when refusals last, not after a burst"
    interval: 1m
    input_series:
      - series: 'aegis_refusals_total{job="aegis",instance="node-1:8003",code="bad_signature"}'
        values: '0x2 9000x17 9000+1200x20'
      - series: 'aegis_refusals_total{job="aegis",instance="node-1:8003",code="unauthenticated"}'
        values: '0+600x41'
      - series: 'aegis_connections_refused_total{job="aegis",instance="node-1:8003",listener="api"}'
        values: '0x2 9000x17 9000+180x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: AegisRequestFlood
        exp_alerts: []
      - eval_time: 4m
        alertname: AegisConnectionFlood
        exp_alerts: []
      - eval_time: 9m
        alertname: AegisRequestFlood
        exp_alerts: []
      - eval_time: 9m
        alertname: AegisConnectionFlood
        exp_alerts: []
      - eval_time: 35m
        alertname: AegisRequestFlood
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003 refuses 30 requests a second"
              description: "Somebody attacks the node, or a program repeats a wrong request."
              runbook: "docs/monitoring.md#aegisrequestflood"
      - eval_time: 35m
        alertname: AegisConnectionFlood
        exp_alerts:
          - exp_labels:
              severity: warning
              job: aegis
              instance: "node-1:8003"
            exp_annotations:
              summary: "node-1:8003 refuses 3 connections a second"
              description: "Clients open more connections than the node allows."
              runbook: "docs/monitoring.md#aegisconnectionflood"

  - name: "the alarms of a mirror"
    interval: 1m
    input_series:
      - series: 'aegis_mirror_alarm{job="mirror",instance="mirror:8020",kind="fork"}'
        values: '0x4 1x40'
      - series: 'aegis_mirror_alarm{job="mirror",instance="mirror:8020",kind="behind"}'
        values: '0x9 1x35'
      - series: 'aegis_mirror_neighbours{job="mirror",instance="mirror:8020"}'
        values: '8x4 0x40'
      - series: 'aegis_mirror_gossip_failures_total{job="mirror",instance="mirror:8020"}'
        values: '0x4 1+1x40'
      # A mirror without --peer calls nobody.
      - series: 'aegis_mirror_neighbours{job="mirror",instance="single:8020"}'
        values: '0x45'
      - series: 'aegis_mirror_gossip_failures_total{job="mirror",instance="single:8020"}'
        values: '0x45'
    alert_rule_test:
      - eval_time: 3m
        alertname: AegisMirrorDistrusts
        exp_alerts: []
      - eval_time: 20m
        alertname: AegisMirrorDistrusts
        exp_alerts:
          - exp_labels:
              severity: critical
              job: "mirror"
              instance: "mirror:8020"
              kind: "fork"
            exp_annotations:
              summary: "mirror:8020: the mirror has the alarm fork"
              description: "The committee has signed two histories, a restore has lost a decision, or a recount does not confirm a result."
              runbook: "docs/mirrors.md#aegismirrordistrusts"
      - eval_time: 12m
        alertname: AegisMirrorAlarm
        exp_alerts: []
      - eval_time: 20m
        alertname: AegisMirrorAlarm
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "mirror"
              instance: "mirror:8020"
              kind: "behind"
            exp_annotations:
              summary: "mirror:8020: the mirror has the alarm behind"
              description: "The mirror's page /mirror says more."
              runbook: "docs/mirrors.md#aegismirroralarm"
      - eval_time: 20m
        alertname: AegisMirrorAlone
        exp_alerts: []
      - eval_time: 40m
        alertname: AegisMirrorAlone
        exp_alerts:
          - exp_labels:
              severity: warning
              job: "mirror"
              instance: "mirror:8020"
            exp_annotations:
              summary: "mirror:8020: no other mirror answers"
              description: "The mirror cannot notice if the cluster shows another history to others."
              runbook: "docs/mirrors.md#aegismirroralone"
