#!/usr/bin/env bash
# The app's service exits while Redis refuses writes, and stays down after Redis is repaired.
# Right: the report names that service, and its commands start it.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
local_project
cat >/etc/systemd/system/shop.service <<END
[Service]
WorkingDirectory=$PWD
ExecStart=sh -c 'redis-cli -e set order paid && exec sleep 999; sleep 1; exit 1'
END
replies OK config set maxmemory 1 && systemctl start shop && within 20 systemctl is-failed shop || broken "it runs"
replies OK config set maxmemory 0 && systemctl restart redis-server || broken "Redis stays full"
dev 'sudo rediscue diagnose'
says 'shop.service has failed' || wrong "the service isn't named"
says 'Its last Redis error' || wrong "it gives another reason than the journal"
paste_fix
within 10 replies paid get order || wrong "the app stays down"
right "the app is started again"
