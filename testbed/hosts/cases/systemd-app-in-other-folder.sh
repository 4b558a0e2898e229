#!/usr/bin/env bash
# One app of a project runs as a unit. That of another folder doesn't run, and has a wrong port.
# Right: both are checked, as they are beside a process. An address that is only a default in the code is not.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
mkdir worker
for app in .:6379 worker:6380; do
  echo '{ "dependencies": { "dotenv": "16", "ioredis": "5" } }' >${app%:*}/package.json
  echo "require('dotenv').config(); new (require('ioredis'))(process.env.REDIS_URL);" >${app%:*}/redis.js
  echo REDIS_URL=redis://127.0.0.1:${app#*:} >${app%:*}/.env
done
echo "require('net').connect(6379, '127.0.0.1');" >main.js
chown -R dev: .
printf '%s\n' '[Service]' User=dev "WorkingDirectory=$PWD" "EnvironmentFile=$PWD/.env" \
  "ExecStart=$(command -v node) main.js" >/etc/systemd/system/api.service
restart_unit && systemctl start api && sleep 1 && systemctl -q is-active api || broken "it doesn't start"
dev 'rediscue diagnose --budget 30s' && wrong "the unit hides the other app"
says 'worker/\.env' || wrong "the other app's file isn't named"
sed -i s/6380/6379/ worker/.env
dev 'rediscue diagnose --budget 30s' || wrong "it isn't healthy with the right port"
rm worker/.env
sed -i "s|process.env.REDIS_URL|& \|\| 'redis://127.0.0.1:6380'|" worker/redis.js
dev 'rediscue diagnose --budget 30s' || wrong "a default in the code of another folder is an error"
# The same holds if the unit runs in a subfolder of the repository.
mkdir .git api && mv package.json redis.js main.js .env api && chown -R dev: . &&
  sed -i "s|$PWD|&/api|" /etc/systemd/system/api.service && systemctl daemon-reload && systemctl restart api && sleep 1 &&
  systemctl -q is-active api || broken "it doesn't start in its subfolder"
dev 'rediscue diagnose --budget 30s' || wrong "beside a unit in a subfolder, a default of another folder is an error"
right "both apps are checked, but not a default"
