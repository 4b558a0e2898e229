#!/usr/bin/env bash
# Nothing runs on the app's port, and another Compose project has a Redis on another one.
# Right: the report says whose Redis that is, and no fix leads the app and its password there.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

# beside ENTRY-OF-PORTS
beside() {
  dev 'echo REDIS_URL=redis://:kq83hvTz01mmXa7p@localhost:6379 >.env' && cp .env /tmp/env
  install -d -o dev ../blog && printf '%s\n' services: "  redis: { image: redis, ports: [\"$1\"] }" >../blog/compose.yaml
  dev 'cd ../blog && docker compose --progress quiet up -d' &&
    within 15 sh -c 'docker logs blog-redis-1 | grep Ready' || broken "the other project doesn't start"
  dev 'rediscue diagnose'
  says 'Did you mean|If you mean' && wrong "it offers the other project's Redis"
  says 'belongs to the Compose project .blog. in /home/dev/blog' || wrong "it doesn't say whose Redis that is"
  dev 'rediscue diagnose --fix --yes'
  cmp .env /tmp/env || wrong "the app got the other project's port"
}
row_random() { beside 6379; }
row_fixed() { beside 6380:6379; }

# The project's own file publishes the port that the other project holds.
row_port_of_own_file() {
  printf '%s\n' services: '  redis: { image: redis, ports: ["6380:6379"] }' >compose.yaml && chown dev compose.yaml
  beside 6380:6379
}

"row_$(tr - _ </opt/hosts/row)"
right "the other project's Redis is named, and not offered"
