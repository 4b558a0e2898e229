#!/usr/bin/env bash
# Redis runs in an image with an unknown name, and saves outside its mount. Right: the advice keeps every key.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
local_project

# image NAME DIR [LINE OF A Dockerfile …]: like Harbor's, it has its own configuration and user, and no entry point.
image() {
  image=$1
  printf '%s\n' 'FROM redis' "RUN install -d -o redis /var/lib/redis $2" \
    "RUN printf '%s\\n' 'dir $2' 'save 900 1' >/etc/redis.conf" \
    "RUN printf '%s\\n' '#!/bin/sh' 'exec redis-server /etc/redis.conf' >/start && chmod +x /start" \
    'USER redis' 'WORKDIR /' 'ENTRYPOINT []' 'CMD ["redis-server", "/etc/redis.conf"]' "${@:3}" |
    docker build -q -t "$image" - || broken "no image"
}
up() {
  printf '%s\n' 'volumes: { one: {} }' services: '  redis:' "    image: $image" '    ports: ["127.0.0.1:6379:6379"]' \
    "    volumes: [\"$1\"]" >compose.yaml
  chown dev: compose.yaml && install -d -o 999 saved
  docker compose up -d && within 30 replies PONG ping || broken "no Redis"
  seq 1000 | sed 's/.*/SET order:& &/' | redis-cli >/dev/null
}
whole() { within 20 replies PONG ping && [ "$(redis-cli --scan --pattern 'order:*' | wc -l)" = 1000 ] || wrong "keys are lost $1"; }

row_own_layer() { image goharbor/redis-photon:v2 /srv/redis && up ./saved:/var/lib/redis; }
row_anonymous_volume() { image goharbor/redis-photon:v2 /var/lib/redis 'VOLUME /var/lib/redis' && up ./saved:/data; }
row_start_script() { image shop/store:1 /srv/redis 'CMD ["/start"]' && up one:/var/lib/redis; }

"row_$(tr - _ </opt/hosts/row)"
dev 'rediscue diagnose'
says "where Redis doesn't save" || wrong "the mount isn't named"
paste_fix || wrong "the fix fails"
cat compose.yaml
whole "by the fix"
docker compose down && docker compose up -d
whole "after down and up"
replies OK save || wrong "Redis can't save"
dev 'rediscue diagnose' && ! says 'is lost when' || wrong "the finding stays"
right "the keys are kept"
