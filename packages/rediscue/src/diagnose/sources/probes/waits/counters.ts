// Only `ss` shows that a request was delivered and has no reply yet: /proc has no counters of a socket.

import { askProgram } from '../../../../common/os/ask-program.ts';

export interface SocketCounters {
  localPort: number;
  receivedBytes: number;
  /** For how long it has had no reply to its last request, which was acknowledged. Null: it expects none. */
  unansweredMs: number | null;
  /** The same, also if a reply and a request came in one tick of the kernel's clock, so that either may be last. */
  quietMs: number | null;
  /** For how long its newest bytes have been waiting to be read. Null: there are none. */
  unreadMs: number | null;
  /** Sent and not acknowledged, without the bytes that wait behind those. */
  inFlightBytes: number;
  /** The peer has acknowledged packets after a missing one. */
  isPartlyDelivered: boolean;
}

/** The sockets of this network to these ports. Null if `ss` is missing or fails. */
export async function socketCounters(ports: readonly number[], signal: AbortSignal): Promise<SocketCounters[] | null> {
  const filter = ports.map((port) => `dport = :${port}`).join(' or ');
  const env = { PATH: `${process.env.PATH ?? '/usr/bin'}:/bin:/usr/sbin:/sbin`, LC_ALL: 'C' };
  const options = { env, signal, timeout: 2000, maxBuffer: 2 ** 24 };
  const { error, stdout } = await askProgram('ss', ['-tinH', 'state', 'established', `( ${filter} )`], options);
  return error ? null : parseCounters(stdout);
}

/** Each socket has a line with its queues and addresses, and an indented one. `ss` leaves out a number that is 0. */
export function parseCounters(text: string): SocketCounters[] {
  return [...text.matchAll(/^(\d+) +(\d+) +\S+:(\d+) +\S+ *\n\s+(.*)$/gm)].map(
    ([, unread, unsent, port, info = '']) => {
      const numberOf = (name: string): number => Number(new RegExp(`(?:^| )${name}:(\\d+)`).exec(info)?.[1] ?? 0);
      const [receivedBytes, sentAgoMs] = [numberOf('bytes_received'), numberOf('lastsnd')];
      // Opening a connection counts as one acknowledged byte.
      const isLast = receivedBytes === 0 ? numberOf('bytes_acked') > 1 : sentAgoMs < numberOf('lastrcv');
      const isWaiting = isLast && unread === '0' && unsent === '0';
      const unreadMs = unread === '0' ? null : numberOf('lastrcv');
      const quietMs = unread === '0' && sentAgoMs <= numberOf('lastrcv') ? sentAgoMs : null;
      return {
        localPort: Number(port),
        receivedBytes,
        unansweredMs: isWaiting ? sentAgoMs : null,
        quietMs,
        unreadMs,
        inFlightBytes: Number(unsent) - numberOf('notsent'),
        isPartlyDelivered: numberOf('sacked') > 0,
      };
    },
  );
}
