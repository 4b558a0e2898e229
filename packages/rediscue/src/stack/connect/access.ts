import { layout } from '../layout.ts';
import type { Member, Stack } from '../stack.ts';

/** The settings that a client needs to connect to a stack. Holds no secret: those are in the environment file. */
export interface Access extends Pick<Stack, 'topology' | 'host' | 'tls' | 'proxy'> {
  /** The addresses to connect to first: the Sentinels, the nodes of a cluster, or the one server. */
  entryPoints: readonly Member[];
  /** Paths to show: the environment file, and the script that runs redis-cli. */
  environment: string;
  cli: string;
  /** Absolute, because applications run in other folders. */
  authority: string;
}

/** `shown`: the path of the stack's folder as users see it from where they are. */
export function accessTo(
  { topology, host, tls, nodes, sentinels, proxy }: Stack,
  folder: string,
  shown = folder,
): Access {
  const { environment, cli } = layout(shown);
  return {
    topology,
    host,
    tls,
    ...(proxy && { proxy }),
    entryPoints: topology === 'replicated' ? sentinels : nodes,
    // Without Sentinels, only the proxy leads to the primary. To clients it is a single server.
    ...(topology === 'replicated' &&
      sentinels.length === 0 &&
      proxy && { topology: 'standalone', entryPoints: [proxy] }),
    environment,
    cli,
    authority: layout(folder).certificates.authority,
  };
}
