#!/usr/bin/env bash
# Only root may read Debian's redis.conf. Right: `config drift` prints itself with sudo, and that finds the difference.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

echo 'maxmemory 100mb' >>$conf && restart_unit && replies OK config set maxmemory 200mb && local_project ||
  broken "can't change the setting"
dev 'rediscue config drift'
grep -m 1 '^ *sudo ' $out >/tmp/pasted || wrong "it doesn't offer sudo"
dev 'bash -v /tmp/pasted'
says 'maxmemory +200.* 100' || wrong "the printed command doesn't find the difference"
says 'with sudo' && wrong "root is sent to sudo"
right "sudo finds the difference"
