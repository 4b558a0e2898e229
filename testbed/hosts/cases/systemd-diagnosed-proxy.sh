#!/usr/bin/env bash
# An app with one URL beside `render systemd`. Right: it is sent to the proxy, and the proxy's faults are named.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
. "$(dirname "$0")/diagnosed-proxy-lib.sh"

for _ in 1 2 3; do dpkg -i -E /opt/hosts/haproxy/*.deb >/dev/null 2>&1 && break; done
command -v haproxy >/dev/null || broken "no HAProxy"
dev 'rediscue render systemd >/dev/null && sudo systemctl disable --now redis-server &&
  sudo sh deploy/systemd/install.sh' >/dev/null && within 60 stack_works || broken "no stack"
write_app
dev 'echo "REDIS_URL=redis://app:$(cat deploy/systemd/secrets/app)@127.0.0.1:6380" >.env'

start_app() { dev 'setsid node --env-file=.env app.js >app.log 2>&1 &'; }
fail_over() { systemctl stop "redis-node@node-$(($1 - 6378))"; }
start_parts() { systemctl start redis-node@node-{1,2,3} && within 60 stack_works; }
stop_parts() { systemctl stop "redis-$1*"; }
try_proxy deploy/systemd
