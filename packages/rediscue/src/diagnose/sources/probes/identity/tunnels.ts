import { createHash } from 'node:crypto';
import { isForwarder, isTunnel } from '../../../../common/names/forwarders.ts';
import { commandOf } from '../../../../common/os/process-table.ts';
import type { Endpoint } from '../../../../redis/target/index.ts';
import { destinationOf } from './destination.ts';
import { forwarderAmong } from './forwarded.ts';
import { processesAt } from './listening-program.ts';

export interface Tunnel {
  program: string;
  /** The same for two tunnels to one machine. It is a digest, because arguments may hold secrets. */
  destination: string;
}

/** The forwarder that listens at an address of this machine now. */
export async function tunnelAt(endpoint: Endpoint): Promise<Tunnel | null> {
  const [listener] = await processesAt(endpoint, isForwarder);
  if (listener === undefined) return null;
  const { name: program, pid } = listener;
  const where = destinationOf(program, (await commandOf(pid)).slice(1), endpoint.port) ?? `process ${pid}`;
  return { program, destination: createHash('sha256').update(where).digest('hex').slice(0, 8) };
}

/** By the address that they forwarded. What a server has announced through a tunnel stays far when that exits. */
const remembered = new Map<string, Tunnel>();

export const isRemembered = ({ subject }: Endpoint, { destination }: Tunnel): boolean =>
  remembered.get(subject)?.destination === destination;

/** The agent saves them with the announced addresses. */
export const rememberedTunnels = (): Record<string, Tunnel> => Object.fromEntries(remembered);

export function restoreTunnels(saved: Readonly<Record<string, Tunnel>> = {}): void {
  for (const [subject, tunnel] of Object.entries(saved)) remembered.set(subject, tunnel);
}

/** Remembers a tunnel before its server is asked for others: it may be gone when those are opened. */
export function rememberTunnel({ subject }: Endpoint, tunnel: Tunnel | null): void {
  if (tunnel !== null && isTunnel(tunnel.program)) remembered.set(subject, tunnel);
}

/** For an address whose server isn't shown to be local. The agent then knows that after its own restart, too. */
export function rememberUnknownTunnel({ subject }: Endpoint): void {
  remembered.set(subject, { program: 'an unknown program', destination: subject });
}

/**
 * The tunnel that leads `entry` to another machine: the one `seen`, or the last one, until a server of this machine
 * answers there. `askInfo` gives null if no server answers.
 */
export async function farTunnel(
  entry: Endpoint,
  seen: Tunnel | null,
  askInfo: () => Promise<Record<string, string> | null>,
): Promise<Tunnel | null> {
  const { subject } = entry;
  const last = remembered.get(subject);
  if (seen === null && last === undefined) return null;
  const info = await askInfo();
  if (info === null && last !== undefined) return last;
  // The tunnel may have come back since.
  const current = seen ?? (await tunnelAt(entry));
  const isFar = current !== null && (await forwarderAmong([current.program], async () => info ?? {})) !== null;
  if (isFar) remembered.set(subject, current);
  else remembered.delete(subject);
  return isFar ? current : null;
}
