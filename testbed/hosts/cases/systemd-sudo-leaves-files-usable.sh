#!/usr/bin/env bash
# Commands run with sudo. Right: the user can use what they wrote, others can't, and root's folders stay root's.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

local_project && replies OK set a 1 && replies OK set old:1 1 || broken "no server"
for line in 'backup create' 'run restart-redis --yes' "keys delete 'old:*' --yes" 'diagnose -o report.html' init \
  'render compose --yes' 'config apply maxmemory=200mb --yes' 'backup create --store /srv/backups'; do
  dev "sudo -E rediscue $line >/dev/null"
done
dev 'sudo timeout 6 rediscue watch >/dev/null'
left=$(find /home/dev ! -user dev)
[ -z "$left" ] || wrong "root still has $(head -n 30 <<<"$left")"
[ -d /srv/backups ] && [ -z "$(find /srv/backups ! -user root)" ] ||
  wrong "it gave away files outside the user's folders"
[ -z "$(find redis-backups .rediscue/runs -type f -perm /077 ! -name .gitignore)" ] || wrong "others can read data"
dev 'rediscue backup list && rediscue backup verify latest && rediscue undo --yes' || wrong "the user can't use them"
dev 'rediscue undo restart-redis-1 --yes'
says 'EACCES|permission denied' && wrong "the user can't read the journal"
right "all files are the user's"
