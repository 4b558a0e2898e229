#!/usr/bin/env bash
# MeStocker's containers work. On the host, its two default URLs send a password that Redis doesn't have.
# Right: with the host's log, one `--fix` removes both passwords, and keeps the database numbers.
export HOSTS_FILES=$PWD/examples
. "$(dirname "$0")/lib.sh" && on docker || exit 2
chown -R dev ../files
cd ../files/mestocker-compose
docker tag redis redis:8.2.13 && docker tag redis python:3.13-slim
echo 'REDIS_QUEUE_URL = os.getenv("REDIS_QUEUE_URL", "redis://:dev-redis-password@localhost:6379/2")' >>app/config.py
printf 'import redis\nredis.from_url(REDIS_URL)\nredis.from_url(REDIS_QUEUE_URL)\n' >>app/config.py
sed -i 's|.*- REDIS_URL=.*|&\n      - REDIS_QUEUE_URL=redis://redis:6379/2|' compose.yml
echo 'redis.exceptions.ResponseError: AUTH <password> called without any password configured for the default user.' >app.log
dev 'docker compose --progress quiet up -d' && within 10 replies PONG ping || broken "the containers don't start"

dev 'rediscue diagnose --log app.log --fix --yes' || wrong "the error stays after --fix"
says dev-redis-password && wrong "the diff shows the password"
[ "$(grep -o 'redis://[^"]*' app/config.py | xargs)" = 'redis://localhost:6379/0 redis://localhost:6379/2' ] ||
  wrong "a password stays, or a database has changed"
right "one fix removes both passwords"
