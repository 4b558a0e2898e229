#!/usr/bin/env bash
# The app starts as root, and changes its user without loading that user's groups (irrdnet/irrd#567).
# Right: no claim about what came first, and a fix that gives the process the socket's group.
. "$(dirname "$0")/lib.sh"
on systemd 2
saves() { journalctl -b -u shop -n 1 -o cat | grep -q saved; }
if [ "$BOOT" = 1 ]; then
  printf '%s\n' 'unixsocket /run/redis/redis-server.sock' 'unixsocketperm 770' >>$conf
  restart_unit && useradd -G redis shop || broken "no socket, or no user"
  cat >/opt/shop.js <<'END'
process.setgid('shop');
process.setuid('shop');
setInterval(() => {
  const socket = require('net').connect('/run/redis/redis-server.sock');
  socket.on('error', (error) => console.error(`[ioredis] Unhandled error event: ${error}`));
  socket.on('data', () => console.log('saved'));
  socket.end('INCR visits\r\n');
}, 1000);
END
  printf '%s\n' '[Service]' "ExecStart=$(command -v node) /opt/shop.js" '[Install]' 'WantedBy=multi-user.target' \
    >/etc/systemd/system/shop.service
  systemctl enable --now shop && within 10 sh -c 'journalctl -u shop | grep EACCES' || broken "the app gets in"
  dev 'sudo rediscue diagnose'
  says 'started before' && wrong "it claims an order that it hasn't seen"
  paste_fix
fi
within 15 saves || wrong "the app is still kept out"
[ "$BOOT" = 2 ] || next_boot
right "the fix lasts"
