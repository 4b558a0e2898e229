import { defaultsOf } from '../../diagnose/causes/config/defaults.ts';
import { runningContainer } from '../../diagnose/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { pairsWith } from '../saving/save.ts';
import { inCommand, inMount } from './lasting.ts';
import { isWritten, type PlannedSetting } from './steps.ts';

/**
 * Settings that have to be saved with those for a mounted file. With only `save ""` there, a server whose append-only
 * file was switched on by hand would keep nothing.
 */
export function unsavedPartners(at: EndpointView, settings: PlannedSetting[], project: string): PlannedSetting[] {
  const mounted = settings.flatMap(({ name, lasting }) => (lasting.by === 'mount' ? name : []));
  return pairsWith(mounted).flatMap((name) => {
    const to = at.config(name);
    if (to === undefined || settings.some((each) => each.name === name)) return [];
    const lasting = inMount(at, name, project) ?? inCommand(at, name, true);
    const inFile = lasting.by === 'mount' ? lasting.inFile : valueInCommand(at, name);
    const partner: PlannedSetting = { name, from: to, to, inFile, lasting, withoutLine: 'lost' };
    const atStart = inFile ?? defaultsOf((field) => at.info(field)).get(name) ?? null;
    return atStart?.includes('$') || isWritten({ ...partner, inFile: atStart }) ? [] : partner;
  });
}

function valueInCommand(at: EndpointView, name: string): string | null {
  const options = (runningContainer(at)?.command ?? []).join(' ').replaceAll(/["']/g, '').split(/\s--/);
  const values = options.filter((each) => each.split(' ')[0] === name).map((each) => each.slice(name.length).trim());
  // Save points add up.
  return name === 'save' ? values.join(' ') : (values.at(-1) ?? null);
}
