services:
  api:
    image: registry.example.org/beautifyai/api:2.3.0
    restart: unless-stopped
    environment:
      REDIS_QUEUE_URL: redis://:${REDIS_PASSWORD:?}@redis:6379/0
      REDIS_SESSION_URL: redis://:${REDIS_PASSWORD:?}@redis:6379/1
    networks: [backend]

  redis:
    image: redis:8.2.13
    restart: unless-stopped
    user: "999:999"
    command: redis-server /etc/redis/redis.conf --requirepass ${REDIS_PASSWORD:?}
    environment:
      REDISCLI_AUTH: ${REDIS_PASSWORD:?}
    ports: ["127.0.0.1:6379:6379"]
    volumes:
      - ./redis:/etc/redis:z
      - redis-data:/data
    networks: [backend]
    deploy:
      resources:
        limits:
          memory: 1536m
    healthcheck:
      test: ["CMD-SHELL", "redis-cli ping | grep -qx PONG"]
      interval: 5s
      timeout: 3s
      retries: 5

  redis-exporter:
    image: oliver006/redis_exporter:v1.80.0
    restart: unless-stopped
    environment:
      REDIS_ADDR: redis://redis:6379
      REDIS_PASSWORD: ${REDIS_PASSWORD:?}
    networks: [backend]

  prometheus:
    image: prom/prometheus:v3.7.3
    restart: unless-stopped
    volumes:
      - ./monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro,z
      - ./monitoring/rules:/etc/prometheus/rules:ro,z
      - prometheus-data:/prometheus
    networks: [backend]

  alertmanager:
    image: prom/alertmanager:v0.28.1
    restart: unless-stopped
    volumes:
      - ./monitoring/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro,z
    networks: [backend]

  grafana:
    image: grafana/grafana:12.2.1
    restart: unless-stopped
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?}
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./monitoring/provisioning:/etc/grafana/provisioning:ro,z
      - ./monitoring/dashboards:/var/lib/grafana/dashboards:ro,z
    networks: [backend]

networks:
  backend:

volumes:
  redis-data:
  prometheus-data:
