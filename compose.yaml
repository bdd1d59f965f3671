# A demo cluster: three nodes behind one address, Apache Cassandra, Prometheus and Grafana.
#
#   docker compose up --build       the first run compiles Holdfast, which takes a while
#
# Chat at http://127.0.0.1:7080/?service=support, and answer at http://127.0.0.1:7081 as ann, password
# holdfast-demo. Then run `docker compose kill n1` or `pause n1`: the chat continues in the same tabs, and
# http://127.0.0.1:3000 shows the shards move. `docker compose start n1` or `unpause n1` brings the node back.
#
# To view http://127.0.0.1:7082/cluster, paste the token that this returns:
#
#   curl 127.0.0.1:7081/v1/sign-in --json '{"agent":"sue","password":"holdfast-demo","device":"ops"}'
#
# The contact center is the demo, whose passwords everybody knows, and one server of Cassandra is no redundancy: for customers
# see docs/runbook/cluster.md, or the Helm chart.

x-node: &node
  # Only `schema` builds the image, because concurrent builds of one tag can collide.
  image: holdfast
  pull_policy: never
  restart: unless-stopped
  depends_on:
    schema: {condition: service_completed_successfully}
  stop_grace_period: 40s

x-settings: &settings
  HOLDFAST_STORE__KIND: cassandra
  HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS: cassandra:9042
  HOLDFAST_STORE__CASSANDRA__DATACENTER: datacenter1
  # The image syncs its commit log every ten seconds, so a power failure can lose messages.
  HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG: "true"
  # The first node to start bootstraps the cluster, and the others join it.
  HOLDFAST_CLUSTER__JOIN: n1:7083,n2:7083,n3:7083
  HOLDFAST_CLUSTER__FOUND: once
  HOLDFAST_CLUSTER__SECRET: ${HOLDFAST_CLUSTER__SECRET:-a secret for a trial that never leaves one machine}

services:
  cassandra:
    image: cassandra:5.0
    environment:
      MAX_HEAP_SIZE: 1G
      HEAP_NEWSIZE: 256M
    volumes: ["cassandra:/var/lib/cassandra"]
    healthcheck:
      test: ["CMD", "cqlsh", "-e", "SELECT now() FROM system.local"]
      interval: 5s
      timeout: 10s
      retries: 40

  schema:
    build: .
    image: holdfast
    command: ["schema", "apply", "--replication", "datacenter1:1"]
    environment: *settings
    depends_on:
      cassandra: {condition: service_healthy}

  n1:
    <<: *node
    command: ["serve", "--demo"]
    environment: {<<: *settings, HOLDFAST_NODE__NAME: n1, HOLDFAST_CLUSTER__ADVERTISE: "n1:7083"}
    volumes: ["n1:/var/lib/holdfast", "n1-decisions:/var/lib/holdfast-decisions"]

  n2:
    <<: *node
    command: ["serve", "--demo"]
    environment: {<<: *settings, HOLDFAST_NODE__NAME: n2, HOLDFAST_CLUSTER__ADVERTISE: "n2:7083"}
    ports: ["127.0.0.1:7180:7080", "127.0.0.1:7181:7081", "127.0.0.1:7182:7082"]
    volumes: ["n2:/var/lib/holdfast", "n2-decisions:/var/lib/holdfast-decisions"]

  n3:
    <<: *node
    command: ["serve", "--demo"]
    environment: {<<: *settings, HOLDFAST_NODE__NAME: n3, HOLDFAST_CLUSTER__ADVERTISE: "n3:7083"}
    ports: ["127.0.0.1:7280:7080", "127.0.0.1:7281:7081", "127.0.0.1:7282:7082"]
    volumes: ["n3:/var/lib/holdfast", "n3-decisions:/var/lib/holdfast-decisions"]

  balancer:
    image: haproxy:3.2
    depends_on: [n1, n2, n3]
    ports: ["127.0.0.1:7080-7082:7080-7082"]
    volumes: ["./deploy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]

  grafana:
    image: grafana/grafana:12.1.0
    ports: ["127.0.0.1:3000:3000"]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/holdfast/dashboards/overview.json
    volumes:
      - ./deploy/grafana/datasources.yaml:/etc/grafana/provisioning/datasources/holdfast.yaml:ro
      - ./deploy/grafana/dashboards.yaml:/etc/grafana/provisioning/dashboards/holdfast.yaml:ro
      - ./helm/holdfast/dashboards:/etc/holdfast/dashboards:ro

  prometheus:
    image: prom/prometheus:v3.5.0
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./deploy/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./helm/holdfast/rules:/etc/prometheus/holdfast:ro

volumes:
  cassandra:
  n1:
  n2:
  n3:
  n1-decisions:
  n2-decisions:
  n3-decisions:
