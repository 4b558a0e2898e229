import { readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { endianness } from 'node:os';
import { plainAddress } from '../../common/network/own-machine.ts';
import { procPath } from '../../common/os/proc.ts';

/** Looked up once for each connection, because the kernel takes a while to write its list. */
const known = new WeakMap<Socket, Promise<string | null>>();

/**
 * The user of this machine whose program is at the other end of a connection. null: another machine, a container, or a
 * system that doesn't say.
 */
export function peerUser(socket: Socket): Promise<string | null> {
  return known.getOrInsertComputed(socket, () => find(socket));
}

async function find({ remoteAddress, remotePort, localAddress, localPort }: Socket): Promise<string | null> {
  if (!remoteAddress || !remotePort || !localAddress || !localPort) return null;
  const peer = { address: plainAddress(remoteAddress), port: remotePort };
  const own = { address: plainAddress(localAddress), port: localPort };
  for (const file of [procPath('net/tcp'), procPath('net/tcp6')])
    try {
      const user = ownerIn(await readFile(file, 'utf8'), peer, own);
      if (user !== null) return user;
    } catch {
      return null;
    }
  return null;
}

interface End {
  address: string;
  port: number;
}

/** The user of the socket that is connected from one end to the other, in a list of the kernel. */
export function ownerIn(list: string, from: End, to: End): string | null {
  const ends = [from, to].map(({ address, port }) => {
    const digits = port.toString(16).toUpperCase().padStart(4, '0');
    return writtenBy(address).map((each) => `${each}:${digits}`);
  });
  for (const line of list.split('\n')) {
    const [, local = '', remote = '', , , , , user] = line.trim().split(/\s+/);
    if (user !== undefined && ends[0]?.includes(local) && ends[1]?.includes(remote)) return user;
  }
  return null;
}

/** An address in the order of this machine's bytes: as it is, and IPv4 within IPv6. */
function writtenBy(address: string): string[] {
  if (address === '::1') return [inWords([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1])];
  const bytes = address.split('.').map(Number);
  if (bytes.length !== 4) return [];
  return [inWords(bytes), inWords([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, ...bytes])];
}

function inWords(bytes: readonly number[]): string {
  const words = Array.from({ length: bytes.length / 4 }, (_, index) => bytes.slice(4 * index, 4 * index + 4));
  const ordered = words.flatMap((word) => (endianness() === 'LE' ? word.reverse() : word));
  return Buffer.from(ordered).toString('hex').toUpperCase();
}
