name: deploy
on:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: production

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    services:
      redis:
        image: redis:8.2.13
        ports: ["6379:6379"]
        options: --health-cmd "redis-cli ping | grep -qx PONG" --health-interval 5s --health-timeout 3s --health-retries 5
    env:
      REDIS_QUEUE_URL: redis://localhost:6379/0
      REDIS_SESSION_URL: redis://localhost:6379/1
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm test

  deploy:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    environment: production
    env:
      APP_URL: https://beautifyai.example.org
      DOCKER_HOST: ${{ secrets.DEPLOY_HOST }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      - name: Deploy
        run: docker stack deploy --with-registry-auth --detach=false --compose-file compose.yml beautifyai
      - name: Smoke test
        run: ./scripts/smoke.sh
      - name: Roll back
        if: failure()
        run: docker service rollback beautifyai_api
