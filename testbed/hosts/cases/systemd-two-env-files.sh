#!/usr/bin/env bash
# Two units run in one folder, each with an env file of its own. One of the files has a wrong port.
# Right: only that unit fails, and only at its own address.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
echo '{ "dependencies": { "ioredis": "5" } }' >package.json
cat >main.js <<'END'
const { port } = new URL(process.env.REDIS_URL);
const socket = require('net').connect(port, '127.0.0.1').on('error', (error) => console.error(`Redis: ${error}`));
setInterval(() => socket.writable && socket.resume().write('GET a\r\n'), 500);
END
restart_unit || broken "Redis doesn't start"
for app in web:6379 worker:6380; do
  echo REDIS_URL=redis://127.0.0.1:${app#*:} >.env.${app%:*}
  printf '%s\n' '[Service]' User=dev "WorkingDirectory=$PWD" "EnvironmentFile=$PWD/.env.${app%:*}" \
    "ExecStart=$(command -v node) main.js" >/etc/systemd/system/${app%:*}.service
done
chown -R dev: .
systemctl daemon-reload && systemctl start web worker && sleep 2 || broken "the apps don't start"
links() {
  dev 'sudo rediscue diagnose --budget 30s --json >report.json' >/dev/null
  jq -r '[.links[] | "\(.app) \(.address) \(.state)"] | sort | join(", ")' report.json
}
seen=$(links)
[ "$seen" = 'web.service 127.0.0.1:6379 works, worker.service 127.0.0.1:6380 fails' ] || wrong "the links are: $seen"
sed -i s/6380/6379/ .env.worker && systemctl restart worker && sleep 2
seen=$(links)
[ "$seen" = 'web.service 127.0.0.1:6379 works, worker.service 127.0.0.1:6379 works' ] || wrong "repaired, they are: $seen"
right "each unit is judged by its own env file"
