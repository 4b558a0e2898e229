# The services beside the application, which runs on this machine: npm start.
name: castmatch

services:
  db:
    image: postgres:17.6
    container_name: castmatch-db
    restart: unless-stopped
    environment:
      POSTGRES_USER: castmatch
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    ports: ["127.0.0.1:5432:5432"]
    volumes: ["db-data:/var/lib/postgresql/data"]

  redis:
    image: redis:8.2.13
    container_name: castmatch-redis
    restart: unless-stopped
    user: "999:999"
    command: redis-server /etc/redis/redis.conf
    environment:
      REDISCLI_AUTH: ${REDIS_PASSWORD}
    ports: ["127.0.0.1:6379:6379"]
    volumes: ["./redis:/etc/redis:z", "redis-data:/data"]
    healthcheck:
      test: ["CMD-SHELL", "redis-cli -e ping | grep -qx PONG"]
      interval: 5s
      timeout: 3s
      retries: 5

volumes:
  db-data:
  redis-data:
