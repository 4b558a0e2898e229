#!/usr/bin/env bash
# A project runs under another name, from two files. Its apps have a wrong host, and then lack the server's password.
# Right: the report names the service and the image's variable, and its commands change that project and no other.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
docker tag node nextcloud
docker tag node ghcr.io/immich-app/immich-server
compose() { docker compose --progress quiet -p live -f compose.yaml -f limits.yml "$@"; }
has() { [ "$(compose exec -T "$1" sh -c "echo \$$2" </dev/null)" = "$3" ]; }
# A running app that logs no error may not use its default address, or add the password in its code.
cat >compose.yaml <<'YAML'
services:
  photos:
    image: ghcr.io/immich-app/immich-server
    command:
      - sh
      - -c
      - |
        if ! env | grep -q _HOSTNAME=; then echo '[ioredis] Error: getaddrinfo ENOTFOUND redis'
        elif ! env | grep -q _PASSWORD=; then echo '[ioredis] ReplyError: NOAUTH Authentication required.'; fi
        sleep 999
    stop_signal: SIGKILL
  cloud:
    image: nextcloud
    command: [sleep, '999']
    stop_signal: SIGKILL
    environment:
      REDIS_HOST: stor
  store:
    image: redis
    command: redis-server --requirepass ${REDIS_SECRET}
YAML
echo 'services: { cloud: { environment: { LIMIT: low } } }' >limits.yml
password=Zk3jd8Hq0sLm2xPa
echo REDIS_SECRET=$password >.env
chown -R dev . && compose up -d || broken "the project doesn't start"

dev 'rediscue diagnose'
says 'the service is called .store.*rediscue diagnose --fix' || wrong "the first screen has no fix"
dev 'rediscue diagnose -v'
[ $? = 1 ] && says 'REDIS_HOSTNAME(=|: ")store' && says 'Use the name store' || wrong "the service isn't named"
grep -E '^ +docker compose' $out >/tmp/commands
dev 'rediscue diagnose --fix --yes'
dev 'bash /tmp/commands'
has photos REDIS_HOSTNAME store && has cloud REDIS_HOST store || wrong "the hosts stay wrong"

dev 'rediscue diagnose'
says 'rediscue run set-app-password' && dev 'rediscue run set-app-password --yes' || wrong "the run fails"
has photos REDIS_PASSWORD $password && has cloud REDIS_HOST_PASSWORD $password || wrong "a client has no password"
grep $password compose.yaml && wrong "the password is in the compose file"
has cloud LIMIT low && [ "$(docker compose ls -aq)" = live ] || wrong "a command was for another project"
dev 'rediscue diagnose' || wrong "it stays broken"
right "the project's own services, variables, name and files are used"
