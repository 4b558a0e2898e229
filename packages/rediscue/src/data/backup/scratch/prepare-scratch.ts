import { ScratchServer } from '../../../redis/scratch-server.ts';
import type { ContainerServer } from './container-server.ts';
import { containerIn } from './image-program.ts';

export type AnyScratchServer = ScratchServer | ContainerServer;

/** `ScratchServer.prepare` for both kinds of program. */
export async function prepareScratch(program: string, parent: string, signal: AbortSignal): Promise<AnyScratchServer> {
  const here = await ScratchServer.prepare(program, parent, signal);
  if (containerIn(program) === null) return here;
  const { ContainerServer } = await import('./container-server.ts');
  return new ContainerServer(program, here, signal);
}
