#!/usr/bin/env bash
# No shell reads `$$REDIS_PASSWORD`, so that text is the server's password.
# Right: the server's line is the cause, and the data survives the fix.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
printf '%s\n' REDIS_PASSWORD=kq83hvTz01mmXa7p REDIS_URL=redis://:kq83hvTz01mmXa7p@localhost:6379 >.env
cat >compose.yaml <<'END'
services:
  redis:
    image: redis/redis-stack-server
    ports: ["127.0.0.1:6379:6379"]
    environment:
      REDIS_PASSWORD: ${REDIS_PASSWORD}
      REDIS_ARGS: --requirepass $$REDIS_PASSWORD
END
chown -R dev: .
dev 'docker compose up -d' && within 15 replies OK -a '$REDIS_PASSWORD' set order paid || broken "it doesn't start"
dev 'rediscue diagnose' && wrong "nothing is found"
says 'compose.yaml:7.* literal text \$REDIS_PASSWORD' && ! says "Write the server's password" || wrong "the app is blamed"
sed -i 's/\$\$REDIS_PASSWORD/${REDIS_PASSWORD}/' compose.yaml
paste_fix
within 15 replies paid -a kq83hvTz01mmXa7p get order || wrong "the password is refused, or the data is gone"
right "the server gets the app's password"
