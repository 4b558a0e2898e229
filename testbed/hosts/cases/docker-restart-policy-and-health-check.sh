#!/usr/bin/env bash
# A compose service has a password, but no restart policy and no health check. An old database container is left over.
# Right: --fix and the printed commands add both and keep the data, wherever the password is set, and no report shows
# it. The old container is named, and that of another project isn't.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export REDISCLI_AUTH=Zq8vLw3nT5xKp0aR7yHc2mUe9sJd4fGb
secret=$REDISCLI_AUTH
as_dev() { REDISCLI_AUTH= dev "$1"; ! says "$secret" || wrong "the password is printed"; }
has() { [ "$(docker inspect -f "$1" shop-redis)" = "$2" ]; }
printf 'FROM node\nCMD ["sleep", "600"]\n' | docker build -q -t postgres:17 - || broken "no image for the database"
printf 'REDIS_HOST=127.0.0.1\nREDIS_PASSWORD=%s\n' $secret >.env
printf 'appendonly yes\nmaxmemory 100mb\nrequirepass %s\n' $secret >redis.conf

# start LINE …: the project, with these lines in the service of Redis.
start() {
  printf '%s\n' 'services:' '  db:' '    image: postgres:17' '    stop_signal: SIGKILL' \
    '    ports: ["127.0.0.1:5432:5432"]' \
    '  redis:' '    image: redis:8' '    container_name: shop-redis' '    ports: ["127.0.0.1:6379:6379"]' \
    '    volumes: ["data:/data", "./redis.conf:/etc/redis.conf:ro"]' "${@/#/    }" 'volumes:' '  data:' >compose.yml
  chown dev compose.yml .env redis.conf
  docker compose --progress quiet up -d && within 10 replies OK set chat "$1" || broken "the project doesn't start"
}

fixes() {
  start "$@"
  as_dev 'rediscue diagnose -v | sed "/^Servers on/,\$d"'
  says 'healthcheck: .*-e ping' || wrong "no health check is printed"
  as_dev 'rediscue diagnose --fix --yes'
  sed -i '1,/until you load it/d' $out
  REDISCLI_AUTH= paste_fix
  within 20 has '{{.State.Health.Status}}' healthy || wrong "the health check doesn't pass"
  has '{{.HostConfig.RestartPolicy.Name}}' unless-stopped || wrong "there is no restart policy"
  replies "$1" get chat || wrong "the data is lost"
  ! grep -q $secret compose.yml || wrong "the password is in the compose file"
  as_dev 'rediscue diagnose --json >report.json; rediscue audit -v'
  ! says 'health check|restart policy' && ! has_finding container/no-health-check || wrong "a finding stays"
}

options='--appendonly yes --maxmemory 100mb --requirepass'
fixes "command: redis-server $options \${REDIS_PASSWORD}"
fixes 'command: redis-server /etc/redis.conf' 'environment:' '  - TZ=UTC'
fixes "command: sh -c 'exec redis-server $options \$\$REDIS_PASSWORD'" \
  'environment:' '  REDIS_PASSWORD: ${REDIS_PASSWORD}'

docker create --name shop-postgres -p 5432:5432 postgres:17 && docker create --name blog-db -p 5432:5432 postgres:17 ||
  broken "no old containers"
as_dev 'rediscue diagnose'
says 'shop-postgres has the same image and port \(5432\) as shop-db-1' || wrong "the old container isn't named"
says blog-db && wrong "another project's container is named"
as_dev 'rediscue diagnose -v | grep -A 5 "same image"'
paste_fix
as_dev 'rediscue diagnose'
says shop-postgres && wrong "the old container stays"
right "the container restarts and is checked, and the old one is gone"
