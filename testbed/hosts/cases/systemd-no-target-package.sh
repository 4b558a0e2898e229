#!/usr/bin/env bash
# No project. Right: `diagnose` reports on the package's Redis, `top` and `keys` take it on a terminal, and other
# commands name it. Nothing asks, and no printed command drops its password. If it fails, it is reported.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

for command in top keys status 'backup create' 'run restart-redis' 'cli ping' 'config apply hz=20' logs; do
  dev "rediscue $command"
  [ $? = 2 ] && says "rediscue ${command%% *} .*redis://127.0.0.1:6379" || wrong "$command doesn't name the server"
done
on_terminal() { dev "sleep 1 | script -qec '$1' /dev/null"; }
on_terminal 'rediscue diagnose'
[ $? = 2 ] && says 'no app is connected.*Found on this machine' && ! says Y/n || wrong "diagnose has no report"
for command in 'top --once' keys; do
  on_terminal "rediscue $command" && ! says Y/n || wrong "$command doesn't take it"
done
replies cmdstat_set: info commandstats && wrong "it wrote to a server that nobody named"
dev 'rediscue status redis://127.0.0.1:6379' || wrong "status takes no target"

secret=Zk81hhQpw7Lm2
echo "requirepass $secret" >>$conf && systemctl restart redis-server || broken "no password"
for command in diagnose keys; do
  on_terminal "rediscue $command"
  [ $? = 2 ] && [ "$(grep -c sudo $out)" = 1 ] && says ": sudo rediscue $command" || wrong "$command doesn't name sudo"
done
for command in 'top --once' keys; do
  on_terminal "sudo rediscue $command" && ! says "Y/n|$secret" || wrong "root's $command doesn't use the password"
done
for command in keys status 'backup create' 'cli ping'; do
  dev "sudo rediscue $command"
  dev "$(grep -m 1 '^  sudo rediscue' $out || echo false)" || wrong "the hint of $command drops the password"
done
REDISCLI_AUTH=$secret replies OK config set maxmemory 1 || broken "not full"
dev 'sudo rediscue diagnose -v'
[ $? = 1 ] && ! says $secret && ! grep -E '^ +(rediscue |sudo .*rediscue .*redis://)' $out ||
  wrong "a command of the report drops the password"

echo 'maxmemory 1 gb' >>$conf
systemctl restart redis-server && broken "it still starts"
dev 'rediscue diagnose'
[ $? = 1 ] && says 'Found on this machine: redis-server.service' || wrong "the failed unit isn't found"
echo 'port 6390' >>$conf
dev 'sudo rediscue diagnose'
[ $? = 1 ] && says '127.0.0.1:6390.*maxmemory' || wrong "the port of the failed unit isn't read"
right "found, running and failed"
