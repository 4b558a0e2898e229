#!/usr/bin/env bash
# Debian's unit is disabled, but runs, and keeps the project's container from its port.
# Right: nothing says to enable the unit, and the printed commands start the container.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

printf 'services:\n  redis:\n    image: redis:8\n    ports: ["127.0.0.1:6379:6379"]\n' >compose.yml
systemctl start redis-server && local_project || broken "the unit doesn't start"
dev 'docker compose --progress quiet up -d' && broken "the container starts"
dev 'rediscue diagnose -v | sed "/^Servers on/,\$d"'
says 'systemctl enable' && wrong "it says to enable the unit"
dev 'rediscue diagnose'
says 'turn it off' || wrong "it doesn't say to turn the unit off"
paste_fix
within 10 replies redis_version:8 info server || wrong "the container doesn't answer"
right "the container has the port"
