# For the cases about security updates: an app that lists its acknowledged writes, and the checks around a printed fix.
# A case defines `on_primary`, which runs redis-cli there.

diagnose='rediscue diagnose' acknowledged=/opt/app/log/acknowledged

# It adds a number to a set every 20 ms. With SENTINELS, it asks them for the primary before each write.
install -d -m 777 /opt/app/log && install -m 644 /dev/stdin /opt/app/writer.js <<'END'
const { SENTINELS, PASSWORD } = process.env;
process.on('SIGTERM', () => process.exit());
// The engine passes unknown names on to this address. Without "no such name", each lookup would take 10 s.
const dns = require('dgram').createSocket('udp4').bind(53, '127.0.0.1');
dns.on('message', (query, from) => dns.send(query.fill('8183', 2, 4, 'hex'), from.port, from.address));
const ask = ([host, port], command) => new Promise((resolve) => {
  let reply = '';
  const socket = require('net').connect({ host, port, family: 4 }).setTimeout(5000, () => socket.destroy());
  socket.on('data', (data) => (reply += data)).on('error', () => {}).on('close', () => resolve(reply));
  socket.on('data', () => /^(:|-|\*2\r\n(.*\r\n){4})/m.test(reply) && socket.destroy()).write(`${command}\r\n`);
});
async function primary() {
  if (!SENTINELS) return ['127.0.0.1', 6379];
  for (const each of SENTINELS.split(',')) {
    const [, , host, , port] = (await ask(each.split(':'), 'SENTINEL get-master-addr-by-name shop')).split('\r\n');
    if (port) return [host, port];
  }
}
(async () => {
  for (let number = 1; ; number++) {
    const address = await primary();
    const reply = address && (await ask(address, `${PASSWORD ? `AUTH ${PASSWORD}\r\n` : ''}SADD written ${number}`));
    if (/^:1/m.test(reply)) require('fs').appendFileSync('/opt/app/log/acknowledged', `${number} ${Date.now()}\n`);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
})();
END

# start_app [NAME=VALUE …]
start_app() { systemd-run -q -u shop env "$@" node /opt/app/writer.js && app_writes || broken "the app can't write"; }
has_more_than() { [ "$(wc -l <$acknowledged)" -gt "$1" ]; }
app_writes() { within 30 test -s $acknowledged && within 30 has_more_than $(($(wc -l <$acknowledged) + 5)); }

# nothing_lost WHEN
nothing_lost() {
  app_writes || wrong "$1, the app can't write"
  cut -d ' ' -f 1 $acknowledged | sort >/tmp/expected
  local lost=$(on_primary smembers written | sort | comm -13 - /tmp/expected | wc -l)
  [ "$lost" = 0 ] || wrong "$1, $lost of $(wc -l </tmp/expected) acknowledged writes are lost"
}
writes() {
  awk 'NR > 1 && $2 - last > most { most = $2 - last } { last = $2 }
    END { printf "%d acknowledged writes, none lost, longest pause %.1f s", NR, most / 1000 }' $acknowledged
}

# How many servers have the warning. A note doesn't count.
warnings() {
  dev "$diagnose --json >report.json" >/dev/null
  jq '[.findings[] | select(.code == "security/update-waiting" and .severity != "info")] | length' report.json
}
is_waiting() { [ "$(warnings)" -gt 0 ] || wrong "no update is reported $1"; }
is_updated() { [ "$(warnings)" = 0 ] || { dev "$diagnose -v"; wrong "an update is still reported $1"; }; nothing_lost "$1"; }

# Leaves the first finding about an update in $out: from the first screen, or else from the details.
read_finding() {
  is_waiting "at first"
  dev "$diagnose"
  says 'CVE-' || dev "$diagnose -v"
  cp $out /tmp/report
  tail -n +"$(awk '/^  [!-] / { start = NR } /CVE-/ { print start; exit }' /tmp/report)" /tmp/report >$out
}
follow_finding() { read_finding && paste_fix || wrong "a printed step fails"; }
