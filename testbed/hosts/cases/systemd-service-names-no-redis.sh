#!/usr/bin/env bash
# Another user's service, whose unit names no Redis, may not open the socket. Later it lacks the password.
# Right: the report names that service and its user, and doesn't blame it for a URL that was guessed.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
url=redis://127.0.0.1:6379
printf '%s\n' 'unixsocket /run/redis/redis.sock' 'unixsocketperm 700' >>$conf
useradd -r scan
cat >/opt/scan.sh <<'END'
while sleep 0.5; do echo "$(redis-cli -s /run/redis/redis.sock set order paid 2>&1)"; done
END
printf '%s\n' '[Service]' User=scan 'ExecStart=sh /opt/scan.sh' >/etc/systemd/system/scan.service
restart_unit && systemctl start scan && sleep 3 || broken "it doesn't start"
dev "rediscue diagnose $url"
says "services: sudo rediscue" || wrong "nothing leads to the journal"
dev 'rediscue diagnose unix:///run/redis/redis.sock'
says 'another user than dev' || wrong "the caller stands in for the app"
dev "sudo rediscue diagnose $url"
paste_fix
within 10 replies paid get order || wrong "the service stays out"
dev "sudo rediscue diagnose $url" || wrong "it isn't healthy after the fix"

replies OK config set requirepass k3Jd82hQm5Zx && sleep 3
dev "(sleep 5; echo) | script -qec 'sudo rediscue diagnose' /dev/null"
says "scan.service can't log in.*Give the password to each client" || wrong "its own error doesn't lead"
dev "sudo REDIS_PASSWORD=k3Jd82hQm5Zx rediscue diagnose $url"
says 'but `scan.service` sends none' || wrong "the refused service isn't named"
says 'Then restart `scan.service`' || wrong "a restart looks like the whole fix"
right "the service is found by its journal"
