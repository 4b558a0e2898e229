#!/usr/bin/env bash
# One table: each fault of an app under each runner. The project's files are right, so only the app's log shows the
# fault. Right: the same fault gets the same verdict everywhere, and none after its repair.
if [ ! -f /etc/rediscue-guest ]; then
  HOSTS_FILES=$(mktemp -d) && export HOSTS_FILES && trap 'rm -rf "$HOSTS_FILES"' EXIT &&
    node_modules/.bin/esbuild ioredis --bundle --platform=node --log-level=error --outfile="$HOSTS_FILES/ioredis.js" || exit 2
  bash "$(dirname "$0")/../docker" "$0"
  exit
fi
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
secret=kq83hvTz01mmXa7p old=Zr55plWq92nnBc4d foreign=Hv71xxKd38ssEe6t
host=172.17.0.1 diagnose='rediscue diagnose'
good=redis://:$secret@$host:6379

install -d /srv/app && cp /home/dev/files/ioredis.js /srv/app/ && cat >/srv/app/main.js <<'END'
process.env.RES_OPTIONS = 'timeout:1 attempts:1'; // The guest has no name server to say no.
const Redis = require('./ioredis.js');
const url = require('fs').readFileSync(process.argv[2], 'utf8').trim();
if (url === 'unknown') setInterval(() => console.error('redis: cannot frobnicate'), 300);
else if (url === 'crash') console.error('ERROR the backend is not available'), process.exit(1);
else {
  const redis = new Redis(url, { retryStrategy: () => 300 });
  setInterval(() => redis.status === 'ready' && redis.incr('visits').catch((error) => console.error(String(error))), 300);
}
process.on('SIGTERM', () => process.exit());
END
sed -i "s/^bind .*/bind 127.0.0.1 $host/" $conf && echo "requirepass $secret" >>$conf && systemctl start redis-server ||
  broken "no Redis"
echo "REDIS_URL=$good" >.env && chown -R dev: . && useradd shop && chmod 755 /home/dev
cli() { REDISCLI_AUTH=$secret redis-cli "$@"; }
writes() { local before; before=$(cli get visits) && sleep 0.5 && [ "$(cli get visits)" != "$before" ]; }
use() { echo "$1" >/srv/app/url && start >/dev/null 2>&1 || broken "the app doesn't start"; }

# verdict EXIT-CODE APP PATTERN: the pattern is for the logged error and the root causes.
verdict() {
  dev "$diagnose --json >/tmp/report.json; echo \$?"
  local seen
  seen="$(tail -n 1 $out) $(jq -r '(.report // .) | [.app, .loggedError.error // "-",
    (.rootCauses[] | select(.code | test("^(app|memory/full)")) | "\(.severity):\(.code)")] | join(" ")' /tmp/report.json)"
  ! grep -E "$secret|$old|$foreign" /tmp/report.json || wrong "the JSON has a password"
  grep -qE "^$1 $2 $3" <<<"$seen" || { dev "$diagnose -v | sed '/^Not checked/,\$d'"; wrong "$fault: '$seen' instead of '$*'"; }
}
lists() { jq -e "any((.report // .).running.apps[]; $1)" /tmp/report.json >/dev/null || wrong "$fault: no app with $1"; }
repaired() {
  within 20 writes || broken "$fault isn't repaired"
  fault+=" (repaired)"
  verdict 0 "${seen_as:-works}" '-( warning:app/logged-error)?$'
  lists ".runner == \"$runner\" and .isOfProject and .state == \"running\" and any(.uses[]; .server == \"redis-server.service\")"
}
breaks() { fault=$1 && use "$2" && sleep 3 && verdict "${@:3}"; }

table() {
  runner=$1 fault=none && use $good && repaired
  breaks refused "redis://:$secret@$host:6399" 1 fails connection/refused
  use $good && repaired
  breaks 'unknown name' "redis://:$secret@cache.invalid:6379" 1 fails 'connection/(name|resolver|dns)'
  use $good && repaired
  breaks 'wrong password' "redis://:$old@$host:6379" 1 fails 'reply/wrongpass critical:app/logged-error'
  fault='wrong password, from another folder' diagnose="cd /tmp && $diagnose" verdict 1 fails reply/wrongpass
  use $good && repaired
  fault=OOM && cli config set maxmemory 1 && sleep 1 && verdict 1 fails 'reply/oom critical:memory/full'
  # Redis has refused INCR now, so a client's last command no longer shows that it ran.
  seen_as='(works|not-seen)'
  cli config set maxmemory 0 && repaired
  breaks 'an unknown error' unknown 0 not-seen '- warning:app/not-connected$'
  dev "$diagnose"
  says 'cannot frobnicate' && ! says '✔|\[ok\]' || wrong "$fault isn't quoted, or gets a tick"
  use $good && repaired
  [ $runner != process ] || return 0
  fault='a restart loop' && use crash && sleep 8 && verdict 1 fails '- error:app/not-connected$'
  use $good && repaired
}

row_compose() {
  cat >compose.yaml <<'END'
services:
  web:
    image: node
    command: node /srv/app/main.js /srv/app/url
    restart: always
    env_file: .env
    volumes: ["/srv/app:/srv/app"]
END
  start() { docker compose up -d --force-recreate; }
  table container
}

row_container() {
  start() {
    docker rm -f web
    docker run -d --name web --restart always --env-file .env -v "$PWD:/code" -v /srv/app:/srv/app node \
      node /srv/app/main.js /srv/app/url
  }
  table container
}

row_unit() {
  printf '%s\n' '[Unit]' StartLimitIntervalSec=0 '[Service]' User=shop "WorkingDirectory=$PWD" Restart=always \
    "ExecStart=$(command -v node) /srv/app/main.js /srv/app/url" >/etc/systemd/system/shop.service
  start() { systemctl restart shop; }
  diagnose="sudo $diagnose" table unit
}

# as_process USER
as_process() {
  user=$1 && install -o "$user" /dev/null app.log && cp /srv/app/*.js .
  start() {
    [ -z "${pid:-}" ] || { kill $pid; wait $pid; }
    setpriv --reuid "$user" --regid "$user" --clear-groups node main.js /srv/app/url >app.log 2>&1 &
    pid=$!
  }
  table process
}
row_process() { as_process dev; }
row_process_of_another_user() { diagnose="sudo $diagnose" as_process shop; }

row_beside_another_project() {
  install -d -o dev ../blog && echo "redis://:$foreign@cache:6379" >/srv/app/other && cat >../blog/compose.yaml <<END
services:
  web:
    image: node
    command: node /srv/app/main.js /srv/app/other
    environment: { REDIS_URL: "redis://:$foreign@cache:6379" }
    volumes: ["/srv/app:/srv/app"]
  job: { image: node, command: sh -c "echo REDIS_PASSWORD=$foreign failed; exit 1", restart: always, environment: { REDIS_HOST: cache } }
  cache: { image: redis, command: redis-server --requirepass other-$foreign }
END
  (cd ../blog && docker compose up -d) && sleep 3 || broken "the other project doesn't start"
  start() { docker run -d --name web --env-file .env -v "$PWD:/code" -v /srv/app:/srv/app node node /srv/app/main.js /srv/app/url; }
  for _ in $(seq 12); do docker run -d -e REDIS_HOST=cache node sleep 999; done >/dev/null
  runner=container && use $good
  for diagnose in "$diagnose" "sudo $diagnose"; do
    fault="another project's" && repaired
    lists '.name == "blog-web-1" and (.isOfProject | not) and .errors == []'
    dev "$diagnose -v"
    says 'container web: running; in this project.*connected to redis-server.service' || wrong "-v doesn't list the app"
    ! says MaxListeners || wrong "Node.js warns beside many containers"
    ! says "$secret|$foreign" || wrong "the text has a password"
    fault='from another folder' diagnose="cd /tmp && $diagnose" verdict 1 fails reply/wrongpass
  done
  ! cli acl log | grep -w auth || wrong "this project's server got another password"
  docker stop blog-web-1 && docker exec blog-cache-1 redis-cli -a other-$foreign acl log reset && dev "$diagnose"
  ! docker exec blog-cache-1 redis-cli -a other-$foreign acl log | grep -w auth || wrong "the other server got a password"
}

"row_$(tr - _ </opt/hosts/row)"
right "each fault has its verdict"
