// Live tests may run in a network of their own: see scripts/check/own-network.ts.

import { getServers } from 'node:dns';
import { listenApart } from './listen-apart.ts';

const machineNetwork = process.env.MACHINE_NETWORK;

/** Prefix for a command that has to download something. */
export const onMachineNetwork: readonly string[] = machineNetwork ? ['nsenter', `--net=${machineNetwork}`] : [];

let nameServer: Promise<number> | undefined;

/** Without a name server, an unknown name would fail with another error. It runs as long as this process. */
export function answerUnknownNames(): Promise<number> {
  nameServer ??= listenApart({ defer: () => undefined }, { kind: 'names', answer: 'not-found' }, getServers()[0]);
  return nameServer;
}
