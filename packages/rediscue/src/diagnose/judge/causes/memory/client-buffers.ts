import { bytes, mebibyte } from '../../../../common/text/bytes.ts';
import { numberText } from '../../../../common/text/number-text.ts';
import { defineCause, type EndpointView } from '../define.ts';
import { administer, changeSettings, fix } from '../fixes/index.ts';
import { appsBy, appText, atLeast, killedAs } from '../live/index.ts';

/** A client that sends many commands at once has a page or two of replies waiting, and reads them. */
const readSoon = 64 * 1024;

/**
 * Clients that hold replies that they do not read. Replicas are another matter: their buffers are part of replication.
 */
function held(at: EndpointView): {
  total: number;
  worst: { id: number; address: string; name: string; command: string; bytes: number } | null;
} | null {
  const entries = at
    .value('clients')
    ?.entries.filter(({ flags, outputBufferBytes }) => !flags.includes('S') && outputBufferBytes > readSoon);
  if (entries === undefined) {
    const normal = at.infoNumber('mem_clients_normal');
    // Each client may be receiving a large reply, and only the sum is known.
    const clients = at.infoNumber('connected_clients');
    return normal === undefined || clients === undefined ? null : { total: normal - readSoon * clients, worst: null };
  }
  const worst = entries.toSorted((a, b) => b.outputBufferBytes - a.outputBufferBytes)[0];
  return {
    // The entries are only the 100 largest.
    total: Math.max(
      entries.reduce((sum, { outputBufferBytes }) => sum + outputBufferBytes, 0),
      appsBy(at, ({ unread }) => unread.bytes).reduce((sum, { unread }) => sum + unread.bytes, 0),
    ),
    worst:
      worst === undefined
        ? null
        : {
            id: worst.id,
            address: worst.address,
            name: worst.name,
            command: worst.command,
            bytes: worst.outputBufferBytes,
          },
  };
}

export default defineCause({
  code: 'memory/client-buffers',
  title: 'Replies that clients do not read fill the memory',
  meaning:
    'Replies that a client does not read fast enough wait in the memory of the server. They count towards ' +
    '`maxmemory`, so keys are evicted or writes are refused.',
  detection:
    'CLIENT LIST (or INFO): the ordinary clients that have more than 64 KiB of unread replies together use ' +
    'at least 16 MiB and a quarter of the used memory. The worst client or application is named. Typical causes are ' +
    'MONITOR, a slow subscriber, and huge replies over a slow network.',
  advice:
    'Disconnect the client that does not read, limit the buffers (`client-output-buffer-limit`, ' +
    '`maxmemory-clients`), and request less at a time.',
  source: 'redis.io, "Redis client handling", output buffer limits',
  needs: ['clients', 'info'],
  explains: ['memory/full-noeviction', 'memory/near-limit', 'memory/eviction-churn', 'memory/eviction-burst'],
  detect: (at) => {
    const found = held(at);
    const used = at.infoNumber('used_memory');
    if (found === null || used === undefined || found.total < 16 * mebibyte || found.total < used / 4) return null;
    const { worst, total } = found;
    const limits = changeSettings(
      at,
      {
        ...(atLeast(at, 7, 0) ? { 'maxmemory-clients': '10%' } : {}),
        'client-output-buffer-limit': 'normal 64mb 16mb 60 pubsub 32mb 8mb 60',
      },
      { title: 'Limit the memory for replies that clients do not read' },
    );
    const text = `${at.subject} uses ${bytes(total)} of its ${bytes(used)} for replies that clients don't read`;
    const [app] = appsBy(at, ({ unread }) => unread.bytes);
    // Closing one of many connections would not help.
    if (app !== undefined && app.unread.count > 1 && (worst === null || worst.bytes < total / 2))
      return {
        summary:
          `${text}; most by ${numberText(app.unread.count)} connections of ${appText(app)} ` +
          `(${bytes(app.unread.bytes)}${app.lastCommands[0] ? `, last command ${app.lastCommands[0].command}` : ''}).`,
        evidence: ['clients', 'info'],
        remedies: [
          limits,
          fix('Let the application ask for less at a time, and read each reply before it asks for more'),
          fix('Disconnect its connections', [], { runbook: 'kill-clients', given: { who: killedAs(app) } }),
        ],
      };
    const who =
      worst === null
        ? ''
        : `; most by ${worst.name ? `${worst.name} at ` : ''}${worst.address} (${bytes(worst.bytes)}, last command ` +
          `${worst.command})`;
    return {
      summary: `${text}${who}.`,
      evidence: ['clients', 'info'],
      remedies: [
        worst !== null &&
          fix(
            'Disconnect the client that does not read its replies',
            // All clients of a Unix socket have one address.
            administer(at, 'CLIENT', 'KILL', 'ID', String(worst.id), 'ADDR', worst.address),
            { runbook: 'kill-clients' },
          ),
        limits,
      ],
    };
  },
});
