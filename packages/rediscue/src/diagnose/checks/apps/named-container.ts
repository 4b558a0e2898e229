import { addressText } from '../../../common/network/address.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { logPart } from '../../../facts/diagnosis/not-checked.ts';
import type { AppLogFact, NotChecked } from '../../../facts/index.ts';
import { readContainerLog } from '../../sources/probes/app/container-logs.ts';
import { EngineUnavailable } from '../../sources/probes/runtime/engine-api.ts';
import { containerLog } from '../../sources/probes/runtime/service-logs.ts';
import { engineMs } from '../../sources/watched-app/container/find.ts';
import type { ContainerApp } from '../../targets/of-container.ts';

export async function logOf(
  { found, chosen: { targets } }: ContainerApp,
  signal: AbortSignal,
): Promise<{ said: AppLogFact | null; notChecked: NotChecked[] }> {
  if (found === null || found.container.entry.startedAt === null) return { said: null, notChecked: [] };
  try {
    const log = await containerLog(found, Date.now(), signalWithin(engineMs, signal));
    const secrets = targets.flatMap(({ credentials }) => credentials.password ?? []);
    const addresses = targets.flatMap(({ fact }) => fact.addresses.map(addressText));
    const said = readContainerLog(log, secrets, addresses);
    for (const event of said.events) {
      const file = event.source && found.paths.inProject(event.source.file);
      if (event.source && file) event.source = { ...event.source, file };
    }
    return { said, notChecked: [] };
  } catch (error) {
    if (!(error instanceof EngineUnavailable)) throw error;
    return {
      said: null,
      notChecked: [{ ...logPart(`the container ${found.container.entry.name}`), why: error.message }],
    };
  }
}
