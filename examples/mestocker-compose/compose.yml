name: mestocker

services:
  backend:
    build: .
    restart: unless-stopped
    init: true
    environment:
      - REDIS_URL=redis://redis:6379/0
    depends_on: [redis]

  redis:
    image: redis:8.2.13
    restart: unless-stopped
    command: redis-server --appendonly yes
    ports: ["127.0.0.1:6379:6379"]
    volumes: ["redis-data:/data"]

volumes:
  redis-data:
