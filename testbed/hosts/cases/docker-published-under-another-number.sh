#!/usr/bin/env bash
# A Redis without a password is published as 6380 on all addresses. The app is in a container.
# Right: the fix keeps the number 6380, and what is offered works.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

cat >compose.yaml <<'END'
services:
  redis:
    image: redis:8-alpine
    ports: ["6380:6379"]
  app:
    image: node:24-alpine
    command: sleep 999
    environment:
      REDIS_URL: redis://redis:6379
END
chown dev compose.yaml
dev 'docker compose --progress quiet up -d --wait' && within 10 replies OK -p 6380 set order 1 || broken "no containers"
dev 'rediscue diagnose'
says '127.0.0.1:6379:6379' && wrong "it advises another port"
says 'run publish-port' && wrong "it offers a runbook that refuses"
dev 'rediscue diagnose --fix --yes'
says 'until you load it' || wrong "it doesn't say that the container has the old port"
paste_fix
within 10 replies PONG -p 6380 ping
[ "$(docker port shop-redis-1)" = '6379/tcp -> 127.0.0.1:6380' ] && replies 1 -p 6380 get order || wrong "not fixed"
dev 'rediscue cli --target redis://redis:6379 GET order' || wrong "cli doesn't reach it"

# As with Docker Desktop, this machine has no address in the containers' network.
ip address flush dev "br-$(docker network ls -qf name=shop_default)"
sed -i /ports/d compose.yaml && dev 'docker compose --progress quiet up -d --wait'
for line in keys 'config apply maxmemory-samples=7 --yes' 'run stop-writes --yes'; do
  dev "rediscue $line" || wrong "it doesn't reach Redis through the engine"
done
dev 'rediscue logs --target redis://redis:6379'
says 'Ready to accept' || wrong "no way to the log"
right "the port keeps its number"
