import { linesOfContainer } from './data-place.ts';
import type { Engine } from './engine.ts';
import { EngineUnavailable } from './engine-api.ts';
import type { InspectedContainer } from './inspect.ts';

/** What the command and the files of a container give its server. It holds secrets. */
export interface OwnSettings {
  port: number;
  isTls: boolean;
  /** The values of the last line with one of these names. */
  line(...names: string[]): readonly string[];
}

/** Null if its files can't be read. */
export async function ownSettings(
  { address }: Engine,
  container: InspectedContainer,
  signal: AbortSignal,
): Promise<OwnSettings | null> {
  const entry = { ...container.entry, command: container.command };
  try {
    const { ofFiles, command } = await linesOfContainer({ address, id: entry.id }, { ...container, entry }, signal);
    const all = [...ofFiles, ...command.directives];
    const line = (...names: string[]) => all.findLast(({ name }) => names.includes(name))?.values ?? [];
    const port = Number(line('port')[0] ?? 6379);
    return { port: port || Number(line('tls-port')[0]), isTls: port === 0, line };
  } catch (error) {
    if (error instanceof EngineUnavailable || signal.aborted) return null;
    throw error;
  }
}
