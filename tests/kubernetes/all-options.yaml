image: localhost/aegis:test
oneNodePerMachine: false
committee: true
resources: {requests: {cpu: 50m, memory: 128Mi}}
podSecurityContext: {runAsUser: 4711, runAsGroup: 4712, fsGroup: 4713}
settings: {raft: {transfer_lag_max: 1000000}}
ingress: {host: vote.example.org, tlsSecret: vote, trustedProxies: [10.244.0.0/16, 10.245.0.0/16]}
backup: {enabled: true}
monitoring: {dashboards: true}
registrar: {enabled: true, host: join.example.org}
notifier: {enabled: true, mailsMembers: true}
relay: {enabled: true, agent: clerk}
mirror: {enabled: true}
