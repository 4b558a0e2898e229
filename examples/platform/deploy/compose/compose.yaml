name: shop-redis
x-always: &always
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt:
    - no-new-privileges:true
  logging:
    driver: json-file
    options:
      max-size: 10m
      max-file: "3"
      labels: com.docker.compose.service
x-hosts: &hosts
  - shop-redis-1:10.209.88.10
  - shop-redis-2:10.209.88.11
  - shop-redis-3:10.209.88.12
  - shop-redis-sentinel-1:10.209.88.13
  - shop-redis-sentinel-2:10.209.88.14
  - shop-redis-sentinel-3:10.209.88.15
services:
  shop-redis-1:
    <<: *always
    image: redis:8.10.5-alpine
    user: 999:1000
    entrypoint: [sh, /etc/rediscue/start-node.sh]
    environment:
      REDISCUE_HOST: shop-redis-1
      REDISCUE_PORT: "6379"
      REDISCUE_NODES: shop-redis-1:6379 shop-redis-2:6380 shop-redis-3:6381
      REDISCUE_SENTINELS: shop-redis-sentinel-1:26379 shop-redis-sentinel-2:26380 shop-redis-sentinel-3:26381
      REDISCUE_QUORUM: "2"
    ports:
      - 127.0.0.1:6379:6379
    secrets: [app, replication, sentinel, metrics, admin]
    volumes:
      - ./server:/etc/rediscue:ro,z
      - shop-redis-1-data:/data
    networks:
      default:
        ipv4_address: 10.209.88.10
    mem_limit: 512mb
    stop_grace_period: 120s
    healthcheck:
      test: [CMD, sh, /etc/rediscue/probe.sh, ready]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 180s
    extra_hosts: *hosts
  shop-redis-2:
    <<: *always
    image: redis:8.10.5-alpine
    user: 999:1000
    entrypoint: [sh, /etc/rediscue/start-node.sh]
    environment:
      REDISCUE_HOST: shop-redis-2
      REDISCUE_PORT: "6380"
      REDISCUE_NODES: shop-redis-1:6379 shop-redis-2:6380 shop-redis-3:6381
      REDISCUE_SENTINELS: shop-redis-sentinel-1:26379 shop-redis-sentinel-2:26380 shop-redis-sentinel-3:26381
      REDISCUE_QUORUM: "2"
    ports:
      - 127.0.0.1:6380:6380
    secrets: [app, replication, sentinel, metrics, admin]
    volumes:
      - ./server:/etc/rediscue:ro,z
      - shop-redis-2-data:/data
    networks:
      default:
        ipv4_address: 10.209.88.11
    mem_limit: 512mb
    stop_grace_period: 120s
    healthcheck:
      test: [CMD, sh, /etc/rediscue/probe.sh, ready]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 180s
    extra_hosts: *hosts
  shop-redis-3:
    <<: *always
    image: redis:8.10.5-alpine
    user: 999:1000
    entrypoint: [sh, /etc/rediscue/start-node.sh]
    environment:
      REDISCUE_HOST: shop-redis-3
      REDISCUE_PORT: "6381"
      REDISCUE_NODES: shop-redis-1:6379 shop-redis-2:6380 shop-redis-3:6381
      REDISCUE_SENTINELS: shop-redis-sentinel-1:26379 shop-redis-sentinel-2:26380 shop-redis-sentinel-3:26381
      REDISCUE_QUORUM: "2"
    ports:
      - 127.0.0.1:6381:6381
    secrets: [app, replication, sentinel, metrics, admin]
    volumes:
      - ./server:/etc/rediscue:ro,z
      - shop-redis-3-data:/data
    networks:
      default:
        ipv4_address: 10.209.88.12
    mem_limit: 512mb
    stop_grace_period: 120s
    healthcheck:
      test: [CMD, sh, /etc/rediscue/probe.sh, ready]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 180s
    extra_hosts: *hosts
  shop-redis-sentinel-1:
    <<: *always
    image: redis:8.10.5-alpine
    user: 999:1000
    entrypoint: [sh, /etc/rediscue/start-sentinel.sh]
    environment:
      REDISCUE_HOST: shop-redis-sentinel-1
      REDISCUE_PORT: "26379"
      REDISCUE_NODES: shop-redis-1:6379 shop-redis-2:6380 shop-redis-3:6381
      REDISCUE_SENTINELS: shop-redis-sentinel-1:26379 shop-redis-sentinel-2:26380 shop-redis-sentinel-3:26381
      REDISCUE_QUORUM: "2"
    ports:
      - 127.0.0.1:26379:26379
    secrets: [app, replication, sentinel, metrics, admin]
    volumes:
      - ./server:/etc/rediscue:ro,z
      - shop-redis-sentinel-1-data:/data
    networks:
      default:
        ipv4_address: 10.209.88.13
    mem_limit: 128mb
    healthcheck:
      test: [CMD, sh, /etc/rediscue/probe.sh, ready]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
    extra_hosts: *hosts
  shop-redis-sentinel-2:
    <<: *always
    image: redis:8.10.5-alpine
    user: 999:1000
    entrypoint: [sh, /etc/rediscue/start-sentinel.sh]
    environment:
      REDISCUE_HOST: shop-redis-sentinel-2
      REDISCUE_PORT: "26380"
      REDISCUE_NODES: shop-redis-1:6379 shop-redis-2:6380 shop-redis-3:6381
      REDISCUE_SENTINELS: shop-redis-sentinel-1:26379 shop-redis-sentinel-2:26380 shop-redis-sentinel-3:26381
      REDISCUE_QUORUM: "2"
    ports:
      - 127.0.0.1:26380:26380
    secrets: [app, replication, sentinel, metrics, admin]
    volumes:
      - ./server:/etc/rediscue:ro,z
      - shop-redis-sentinel-2-data:/data
    networks:
      default:
        ipv4_address: 10.209.88.14
    mem_limit: 128mb
    healthcheck:
      test: [CMD, sh, /etc/rediscue/probe.sh, ready]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
    extra_hosts: *hosts
  shop-redis-sentinel-3:
    <<: *always
    image: redis:8.10.5-alpine
    user: 999:1000
    entrypoint: [sh, /etc/rediscue/start-sentinel.sh]
    environment:
      REDISCUE_HOST: shop-redis-sentinel-3
      REDISCUE_PORT: "26381"
      REDISCUE_NODES: shop-redis-1:6379 shop-redis-2:6380 shop-redis-3:6381
      REDISCUE_SENTINELS: shop-redis-sentinel-1:26379 shop-redis-sentinel-2:26380 shop-redis-sentinel-3:26381
      REDISCUE_QUORUM: "2"
    ports:
      - 127.0.0.1:26381:26381
    secrets: [app, replication, sentinel, metrics, admin]
    volumes:
      - ./server:/etc/rediscue:ro,z
      - shop-redis-sentinel-3-data:/data
    networks:
      default:
        ipv4_address: 10.209.88.15
    mem_limit: 128mb
    healthcheck:
      test: [CMD, sh, /etc/rediscue/probe.sh, ready]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
    extra_hosts: *hosts
  shop-redis-postgres:
    <<: *always
    image: postgres:18.4-alpine
    user: 70:70
    environment:
      POSTGRES_USER: app
      POSTGRES_DB: shop
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres
    ports:
      - 127.0.0.1:5432:5432
    secrets: [postgres]
    volumes:
      - shop-redis-postgres-data:/var/lib/postgresql
    tmpfs: [/tmp, /run/postgresql]
    mem_limit: 1gb
    stop_grace_period: 60s
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, app, --dbname, shop]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  shop-redis-postgres-backup:
    <<: *always
    image: postgres:18.4-alpine
    user: 70:70
    entrypoint: [sh, /etc/postgres-backup/postgres-backup.sh, run]
    environment:
      PGHOST: shop-redis-postgres
      PGUSER: app
      PGDATABASE: shop
      BACKUPS: /var/lib/postgresql/backups
      KEEP_DAYS: "7"
    secrets: [postgres]
    volumes:
      - ./postgres:/etc/postgres-backup:ro,z
      - shop-redis-postgres-backups:/var/lib/postgresql
    tmpfs: [/tmp, /run/postgresql]
    mem_limit: 512mb
    healthcheck:
      test: [CMD, sh, /etc/postgres-backup/postgres-backup.sh, healthy]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 600s
    depends_on:
      shop-redis-postgres:
        condition: service_healthy
  prometheus:
    <<: *always
    image: prom/prometheus:v3.14.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
      - --storage.tsdb.retention.size=8GB
    ports:
      - 127.0.0.1:9090:9090
    volumes:
      - ./prometheus:/etc/prometheus:ro,z
      - prometheus-data:/prometheus
    mem_limit: 1gb
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - -O
        - /dev/null
        - http://127.0.0.1:9090/-/ready
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  alertmanager:
    <<: *always
    image: prom/alertmanager:v0.34.0
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --cluster.listen-address=
    ports:
      - 127.0.0.1:9093:9093
    secrets: [alerts-page, alerts-ticket]
    volumes:
      - ./alertmanager:/etc/alertmanager:ro,z
      - alertmanager-data:/alertmanager
    mem_limit: 128mb
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - -O
        - /dev/null
        - http://127.0.0.1:9093/-/ready
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  grafana:
    <<: *always
    image: grafana/grafana:13.2.0
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana-admin
      GF_USERS_ALLOW_SIGN_UP: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"
    ports:
      - 127.0.0.1:3000:3000
    secrets: [grafana-admin]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro,z
      - ./grafana/dashboards:/etc/grafana/dashboards:ro,z
      - grafana-data:/var/lib/grafana
    tmpfs: [/tmp]
    mem_limit: 512mb
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - -O
        - /dev/null
        - http://127.0.0.1:3000/api/health
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  redis-exporter:
    <<: *always
    image: oliver006/redis_exporter:v1.86.0-alpine
    entrypoint:
      - sh
      - -c
      - read -r REDIS_PASSWORD < /run/secrets/metrics; export REDIS_PASSWORD; exec /redis_exporter
    environment:
      REDIS_ADDR: ""
      REDIS_USER: metrics
      REDIS_EXPORTER_PING_ON_CONNECT: "true"
      REDIS_EXPORTER_CONFIG_COMMAND: "-"
      REDIS_EXPORTER_CONNECTION_TIMEOUT: 3s
    expose: ["9121"]
    secrets: [metrics]
    mem_limit: 64mb
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - -O
        - /dev/null
        - http://127.0.0.1:9121/health
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  host-exporter:
    <<: *always
    image: prom/node-exporter:v1.12.1
    command:
      - --path.procfs=/host/proc
      - --path.sysfs=/host/sys
      - --path.rootfs=/host
    expose: ["9100"]
    volumes:
      - /:/host:ro
    mem_limit: 64mb
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - -O
        - /dev/null
        - http://127.0.0.1:9100/
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  loki:
    <<: *always
    image: grafana/loki:3.7.6
    command:
      - -config.file=/etc/loki/loki.yml
    expose: ["3100"]
    volumes:
      - ./monitoring/loki.yml:/etc/loki/loki.yml:ro,z
      - loki-data:/loki
    mem_limit: 512mb
    healthcheck:
      test: [CMD, /usr/bin/loki, -health]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
  log-shipper:
    <<: *always
    image: fluent/fluent-bit:5.1.1
    user: "0:0"
    command: [-c, /etc/fluent-bit.yml]
    volumes:
      - ./monitoring/fluent-bit.yml:/etc/fluent-bit.yml:ro,z
      - /var/lib/docker/containers:/containers:ro
      - log-shipper-state:/state
    mem_limit: 128mb
    depends_on:
      loki:
        condition: service_healthy
  jaeger:
    <<: *always
    image: jaegertracing/jaeger:2.20.0
    command:
      - --config=/etc/jaeger.yml
    ports:
      - 127.0.0.1:16686:16686
      - 127.0.0.1:4317:4317
      - 127.0.0.1:4318:4318
    expose: ["8888"]
    volumes:
      - ./monitoring/jaeger.yml:/etc/jaeger.yml:ro,z
      - jaeger-data:/tmp
    mem_limit: 512mb
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - -O
        - /dev/null
        - http://127.0.0.1:13133/status
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 30s
volumes:
  shop-redis-1-data: {}
  shop-redis-2-data: {}
  shop-redis-3-data: {}
  shop-redis-sentinel-1-data: {}
  shop-redis-sentinel-2-data: {}
  shop-redis-sentinel-3-data: {}
  shop-redis-postgres-data: {}
  shop-redis-postgres-backups: {}
  prometheus-data: {}
  alertmanager-data: {}
  grafana-data: {}
  loki-data: {}
  log-shipper-state: {}
  jaeger-data: {}
secrets:
  app:
    file: ./secrets/app
  replication:
    file: ./secrets/replication
  sentinel:
    file: ./secrets/sentinel
  metrics:
    file: ./secrets/metrics
  admin:
    file: ./secrets/admin
  postgres:
    file: ./secrets/postgres
  alerts-page:
    file: ./secrets/alerts-page
  alerts-ticket:
    file: ./secrets/alerts-ticket
  grafana-admin:
    file: ./secrets/grafana-admin
networks:
  default:
    ipam:
      config:
        - subnet: 10.209.88.0/24
          ip_range: 10.209.88.128/25
