source: https://github.com/firecrawl/firecrawl/issues/514
story: >-
  .env was copied from a template for work without containers. Its redis://localhost:6379 beats the right default in
  docker-compose.yaml, so the api and the worker look for Redis in their own containers.
command: audit
environment: {}
right:
  codes: [config/localhost-in-container]
  where: [.env:5, .env:6, docker-compose.yaml:6, docker-compose.yaml:7]
  fix: '"file":"docker-compose.yaml","line":7'
files:
  docker-compose.yaml: |
    name: firecrawl

    x-common-service: &common-service
      build: apps/api
      environment: &common-env
        REDIS_URL: ${REDIS_URL:-redis://redis:6379}
        REDIS_RATE_LIMIT_URL: ${REDIS_RATE_LIMIT_URL:-redis://redis:6379}
        PLAYWRIGHT_MICROSERVICE_URL: ${PLAYWRIGHT_MICROSERVICE_URL:-http://playwright-service:3000}
        USE_DB_AUTHENTICATION: ${USE_DB_AUTHENTICATION}
        PORT: ${PORT:-3002}
        HOST: ${HOST:-0.0.0.0}
      networks:
        - backend

    services:
      playwright-service:
        build: apps/playwright-service
        environment:
          PORT: 3000
        networks:
          - backend

      api:
        <<: *common-service
        depends_on:
          - redis
          - playwright-service
        ports:
          - "3002:3002"
        command: ["pnpm", "run", "start:production"]

      worker:
        <<: *common-service
        depends_on:
          - redis
          - playwright-service
          - api
        command: ["pnpm", "run", "workers"]

      redis:
        image: redis:alpine
        networks:
          - backend
        command: redis-server --bind 0.0.0.0

    networks:
      backend:
        driver: bridge
  .env: |
    # ===== needed =====
    NUM_WORKERS_PER_QUEUE=8
    PORT=3002
    HOST=0.0.0.0
    REDIS_URL=redis://localhost:6379
    REDIS_RATE_LIMIT_URL=redis://localhost:6379

    # ===== without accounts =====
    USE_DB_AUTHENTICATION=false
    PLAYWRIGHT_MICROSERVICE_URL=
  apps/api/package.json: |
    {
      "name": "firecrawl-scraper-js",
      "version": "1.0.0",
      "private": true,
      "scripts": {
        "build": "tsc",
        "start:production": "tsc && node dist/src/index.js",
        "workers": "node dist/src/services/queue-worker.js"
      },
      "dependencies": {
        "bull": "^4.15.0",
        "dotenv": "^16.3.1",
        "express": "^4.18.2",
        "ioredis": "^5.4.1",
        "rate-limiter-flexible": "2.4.2"
      },
      "devDependencies": {
        "typescript": "^5.4.2"
      }
    }
  apps/api/src/services/queue-service.ts: |
    import Queue from "bull";

    let webScraperQueue: Queue.Queue | undefined;

    export function getWebScraperQueue(): Queue.Queue {
      if (!webScraperQueue) {
        webScraperQueue = new Queue("web-scraper", process.env.REDIS_URL as string, {
          settings: { lockDuration: 60_000, stalledInterval: 30_000 },
        });
      }
      return webScraperQueue;
    }
  apps/api/src/services/rate-limiter.ts: |
    import Redis from "ioredis";
    import { RateLimiterRedis } from "rate-limiter-flexible";

    export const redisRateLimitClient = new Redis(process.env.REDIS_RATE_LIMIT_URL as string);

    export const serverRateLimiter = new RateLimiterRedis({
      storeClient: redisRateLimitClient,
      keyPrefix: "server",
      points: 500,
      duration: 60,
    });
  apps/api/Dockerfile: |
    FROM node:20-slim
    RUN corepack enable
    WORKDIR /app
    COPY . .
    RUN pnpm install && pnpm run build
    EXPOSE 3002
    CMD ["pnpm", "run", "start:production"]
