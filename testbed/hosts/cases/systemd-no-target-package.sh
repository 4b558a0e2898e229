#!/usr/bin/env bash
# No project. Right: the package's Redis is offered on a terminal and named elsewhere. If it fails, it is reported.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

for command in diagnose top keys status 'backup create' 'run restart-redis' 'cli ping' 'config apply hz=20' logs; do
  dev "rediscue $command"
  [ $? = 2 ] && says "rediscue ${command%% *} .*redis://127.0.0.1:6379" || wrong "$command doesn't name the server"
done
for command in diagnose 'top --once' keys; do
  dev "(sleep 3; echo) | script -qec 'rediscue $command' /dev/null" || wrong "Enter doesn't take it for $command"
done
replies cmdstat_set: info commandstats && wrong "it wrote to a server that nobody named"
dev 'rediscue status redis://127.0.0.1:6379' || wrong "status takes no target"

echo 'maxmemory 1 gb' >>$conf
systemctl restart redis-server && broken "it still starts"
dev 'rediscue diagnose'
[ $? = 1 ] && says 'Found on this machine: redis-server.service' || wrong "the failed unit isn't found"
echo 'port 6390' >>$conf
dev 'sudo rediscue diagnose'
[ $? = 1 ] && says '127.0.0.1:6390.*maxmemory' || wrong "the port of the failed unit isn't read"
right "found, running and failed"
