#!/usr/bin/env bash
# An official image has a serious flaw, and an app writes. Right: the printed steps update it, and lose nothing.
. "$(dirname "$0")/lib.sh" && on docker && . "$(dirname "$0")/update-lib.sh" || exit 2
export COMPOSE_PROGRESS=quiet
local_project
rm "$(command -v redis-server)"
old=redis:8.6.2-alpine
on_primary() { redis-cli "$@"; }
version() { on_primary info server | grep -oP 'redis_version:\K[\d.]+'; }

# A mirror of Docker Hub. It has the newest real build under each tag, once /srv/mirror/open exists.
mkdir -p /srv/mirror && docker save redis:8-alpine | tar -xC /srv/mirror && cat >/srv/mirror/main.js <<'END'
const fs = require('fs'), blobs = {}, type = 'application/vnd.docker.';
function blob(data, mediaType) {
  const digest = `sha256:${require('crypto').hash('sha256', data)}`;
  blobs[digest] = data;
  return { mediaType: type + mediaType, size: data.length, digest };
}
const [{ Config, Layers }] = require('./manifest.json');
const config = blob(fs.readFileSync(Config), 'container.image.v1+json');
const layers = Layers.map((file) => blob(fs.readFileSync(file), 'image.rootfs.diff.tar.gzip'));
const mediaType = `${type}distribution.manifest.v2+json`;
const manifest = JSON.stringify({ schemaVersion: 2, mediaType, config, layers });
require('http').createServer(({ url }, response) => {
  if (!fs.existsSync('open')) return response.writeHead(404).end();
  response.setHeader('Content-Type', mediaType).end(blobs[url.split('/').at(-1)] ?? manifest);
}).listen(5000, '127.0.0.1');
END
systemd-run -q -u mirror --working-directory /srv/mirror node main.js && touch /srv/mirror/open &&
  sed -i 's|^{|{ "registry-mirrors": ["http://127.0.0.1:5000"],|' /etc/docker/daemon.json && systemctl reload docker ||
  broken "no mirror"

started() { within 30 replies PONG ping && start_app && from=$(version) || broken "no Redis"; }
up() {
  printf '%s\n' 'volumes: { data: {} }' services: '  redis:' >compose.yaml
  printf '    %s\n' "image: $old" 'ports: ["127.0.0.1:6379:6379"]' 'volumes: ["data:/data"]' >>compose.yaml
  chown dev: compose.yaml && docker compose up -d && started
}
alone() { docker run -d --name cache -p 127.0.0.1:6379:6379 "$@" $old >/dev/null && started; }
on_first_screen() { dev "$diagnose"; says CVE- || wrong "without a password, the warning isn't on the first screen"; }
has_copy() { [ -n "$(find .rediscue -name '*.rdb')" ] || wrong "no copy is kept"; }
# lasts COMMAND: it restarts the server.
lasts() {
  [[ $(version) == ?* && $(version) != "$from" ]] || wrong "no newer version runs"
  is_updated "after the steps"
  eval "$1" && within 30 on_primary ping || wrong "the new version doesn't restart"
  is_updated "after a restart"
}
down_and_up='docker compose down && docker compose up -d'

row_compose() { up; on_first_screen; follow_finding; has_copy; lasts "$down_and_up"; }
row_other_branch() {
  old=redis:7.0.15; up; read_finding
  # `--fix` changes no branch, because it wouldn't say that the files can't go back.
  local image=$(grep -oP 'Change the image to \K\S+(?=\. )' $out)
  [ -n "$image" ] && says 'Edit compose.yaml' || wrong "the text doesn't ask for the edit"
  ! says 'diagnose --fix' || wrong "it offers to change the branch by itself"
  sed -i "s|$old|$image|" compose.yaml && paste_fix || wrong "a printed step fails"
  says 'may not read the files' || wrong "the plan doesn't say that the files can't go back"
  has_copy; lasts "$down_and_up"
}
# The first try fails, and the second one works.
without_image() {
  local before=$(redis-cli info server | grep run_id)
  rm /srv/mirror/open
  read_finding
  ! paste_fix || wrong "the steps don't fail"
  [ "$(redis-cli info server | grep run_id)" = "$before" ] || wrong "the old server was stopped"
  nothing_lost "after the failed pull"
  touch /srv/mirror/open
  follow_finding
}
row_compose_failed_pull() { up; without_image; lasts "$down_and_up"; }
row_alone_failed_pull() { alone -v data:/data; without_image; has_copy; lasts 'docker restart cache'; }
row_alone_without_volume() { alone; on_first_screen; follow_finding; has_copy; lasts 'docker restart cache'; }

row_sentinels() {
  password=kq83hvTz01mmXa7p
  local name sentinels=s1:26379,s2:26379,s3:26379
  local server="redis-server --requirepass $password --masterauth $password --repl-diskless-sync-delay 0"
  for name in s1 s2 s3; do
    printf 'sentinel %s\n' {resolve,announce}-hostnames\ yes "announce-ip $name" 'monitor shop one 6379 2' \
      "auth-pass shop $password" 'down-after-milliseconds shop 5000' | install -D /dev/stdin $name/sentinel.conf
  done
  {
    cat <<END
volumes: { one: {}, two: {} }
services:
  one:
    image: $old
    command: $server --replica-announce-ip one
    volumes: ["one:/data"]
  two:
    image: $old
    command: $server --replica-announce-ip two --replicaof one 6379
    volumes: ["two:/data"]
  app:
    image: node:24-alpine
    command: node /opt/app/writer.js
    volumes: ["/opt/app:/opt/app"]
    environment:
      REDIS_URL: sentinel://:$password@$sentinels/shop
      SENTINELS: $sentinels
      PASSWORD: $password
END
    for name in s1 s2 s3; do
      printf '%s\n' "  $name:" "    image: $old" '    command: redis-server /conf/sentinel.conf --sentinel' \
        "    volumes: [\"./$name:/conf\"]" '    depends_on: [one, two]'
    done
  } >compose.yaml
  rm .env && chown dev: compose.yaml
  sentinel() { docker exec shop-s1-1 redis-cli -p 26379 sentinel "$@" shop; }
  has_group() { sentinel ckquorum | grep -q 'OK 3' && sentinel replicas | grep -qx ok; }
  primary() { sentinel get-master-addr-by-name | head -n 1; }
  on_primary() { docker exec -e REDISCLI_AUTH=$password "shop-$(primary)-1" redis-cli "$@"; }
  docker compose up -d && within 40 has_group && app_writes && from=$(version) || broken "no group"
  read_finding
  # The details name each line to change. A block ends with its commands.
  sed -nE '/rediscue run/q; s/.*In compose.yaml, line ([0-9]+), change `(.*)` to `(.*)`.*/\1s|\2|\3|/p' $out >/tmp/edits
  sed -i -f /tmp/edits compose.yaml && paste_fix || wrong "a printed step fails"
  started_at() { docker inspect -f '{{.State.StartedAt}}' "shop-$1-1"; }
  [[ $(started_at two) < $(started_at one) ]] || wrong "the primary was restarted first"
  [ "$(primary)" = two ] || wrong "there was no failover"
  lasts 'docker compose restart one'
}

"row_$(tr - _ </opt/hosts/row)"
right "$from to $(version): $(writes)"
