image: localhost/aegis:test
podLabels: {team: votes}
podAnnotations: {team: votes}
serviceAccountName: votes
hookResources: {limits: {memory: 1Gi}}
oneNodePerMachine: false
committee: true
resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 2Gi}}
podSecurityContext: {runAsUser: 4711, runAsGroup: 4712, fsGroup: 4713}
settings: {raft: {transfer_lag_max: 1000000}}
ingress: {host: vote.example.org, tlsSecret: vote, trustedProxies: [10.244.0.0/16, 10.245.0.0/16]}
backup: {enabled: true, resources: {limits: {memory: 1Gi}}}
monitoring: {dashboards: true}
registrar: {enabled: true, resources: {limits: {memory: 1Gi}}, host: join.example.org}
notifier: {enabled: true, resources: {limits: {memory: 1Gi}}, mailsMembers: true}
relay: {enabled: true, resources: {limits: {memory: 1Gi}}, agent: clerk}
mirror: {enabled: true, resources: {limits: {memory: 1Gi}}}
