#!/usr/bin/env bash
# The same as docker-one-url, with TLS. Right: after the printed steps, the certificate in use has the proxy's name.
. "$(dirname "$0")/one-url-lib.sh" && prepare docker compose true || exit 2

echo 127.0.0.1 redis-{1,2,3} redis-sentinel-{1,2,3} redis-proxy >>/etc/hosts
docker compose -f deploy/compose/compose.yaml up -d --wait 2>/dev/null || broken "no stack"
node ../files/on-host.mjs compose || { docker logs --tail 40 redis-redis-proxy-1; wrong "the trial failed"; }
right "the apps accept the certificate, write again, and lose nothing in a planned restart"
