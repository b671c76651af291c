# A test cluster on one machine: three voting nodes and a witness with a committee, Prometheus and Grafana.
#   docker compose up --build -d
#   docker compose run --rm cli status
# Grafana is at http://localhost:3000, Prometheus at http://localhost:9090, and the API of the nodes at ports 8003,
# 8013, 8023 and 8033. Do not use this for production: the keys of the registrar and the administrator are on the same
# machine as the nodes, in the volume `cluster`.
name: aegis

x-node: &node
  image: aegis
  restart: unless-stopped
  # Clients on this machine and Prometheus use plain HTTP, and read without a token. The ports are published only on
  # the loopback interface.
  environment:
    AEGIS__API__PLAIN_HTTP: "true"
    AEGIS__API__OPEN_READS: "true"
    AEGIS__API__EVENTS_LISTEN: "0.0.0.0:8006"
  # A stopping node hands over the leadership, and then finishes its requests within api.drain_timeout_ms.
  stop_grace_period: 40s
  logging:
    driver: json-file
    options: {max-size: 50m, max-file: "5"}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  depends_on:
    init:
      condition: service_completed_successfully

services:
  # Creates the cluster's files once, and moves those of each node into the node's volume. They are not copied, because
  # a node that lost its volume must not start again from a copy. It has to be replaced under a new number
  # (docs/operations/nodes.md).
  init:
    image: aegis
    build: .
    user: root
    entrypoint: ["/bin/sh", "-euc"]
    command:
      - |
        if [ ! -e /cluster/genesis.json ]; then
            aegis init --dir /cluster --name compose --committee \
                --host node-1 --host node-2 --host node-3 --host node-4
        fi
        for i in 1 2 3 4; do
            if [ -d /cluster/node-$$i ]; then
                cp -a /cluster/node-$$i/. /node-$$i
                chown -R aegis:aegis /node-$$i
                rm -r /cluster/node-$$i
            fi
        done
    volumes:
      - cluster:/cluster
      - node-1:/node-1
      - node-2:/node-2
      - node-3:/node-3
      - node-4:/node-4

  node-1:
    <<: *node
    volumes: ["node-1:/var/lib/aegis"]
    ports: ["127.0.0.1:8003:8003", "127.0.0.1:8006:8006"]

  node-2:
    <<: *node
    volumes: ["node-2:/var/lib/aegis"]
    ports: ["127.0.0.1:8013:8003", "127.0.0.1:8016:8006"]

  node-3:
    <<: *node
    volumes: ["node-3:/var/lib/aegis"]
    ports: ["127.0.0.1:8023:8003", "127.0.0.1:8026:8006"]

  node-4:
    <<: *node
    volumes: ["node-4:/var/lib/aegis"]
    ports: ["127.0.0.1:8033:8003", "127.0.0.1:8036:8006"]

  # The command line with the cluster's keys. Use it with: docker compose run --rm cli <command>
  cli:
    image: aegis
    profiles: [cli]
    user: root
    working_dir: /cluster
    environment:
      AEGIS_ENDPOINT: https://node-1:8003,https://node-2:8003,https://node-3:8003
      AEGIS_TOKEN_FILE: /cluster/operator/admin.token
    volumes: ["cluster:/cluster"]

  prometheus:
    image: prom/prometheus:v2.53.4
    restart: unless-stopped
    command: ["--config.file=/etc/prometheus/compose.yml", "--storage.tsdb.path=/prometheus"]
    volumes:
      - ./config/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    image: grafana/grafana:11.6.0
    restart: unless-stopped
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/consensus.json
    volumes:
      - ./config/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./config/grafana/dashboards:/etc/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    depends_on: [prometheus]
    ports: ["127.0.0.1:3000:3000"]

volumes:
  cluster:
  node-1:
  node-2:
  node-3:
  node-4:
  prometheus:
  grafana:
