import { formulaOfConf, formulaOfProgram } from '../../../../common/os/homebrew.ts';
import type { EndpointView } from '../define.ts';
import { serverContainer } from '../live/containers.ts';
import { configurationOf } from './own-stack.ts';
import { run, type Step } from './steps.ts';

/** The formula whose service runs this server, or would start it with its configuration. Null: there is none. */
export function formulaOf(at: EndpointView): string | null {
  if (at.machine.platform !== 'darwin' || serverContainer(at) !== undefined) return null;
  const program = at.info('executable');
  if (program !== undefined) return formulaOfProgram(program)?.name ?? null;
  const installed = at.get('configFile')?.formula;
  return installed === undefined ? (formulaOfConf(configurationOf(at) ?? '')?.name ?? null) : installed;
}

/** A service that keeps failing stays loaded, and launchd refuses to load it twice. `restart` works either way. */
export function startFormula(at: EndpointView, formula: string): Step {
  const ended = at.get('log')?.ended;
  return brewServices(ended === 'exited' || ended === 'crashed' ? 'restart' : 'start', formula);
}

export const brewServices = (verb: 'start' | 'restart' | 'stop', formula: string): Extract<Step, { do: 'run' }> =>
  run('brew', 'services', verb, formula);
