import { defaultsOf } from '../../../diagnose/causes/config/defaults.ts';
import { atRestart, gives, inNewContainer } from '../../../diagnose/causes/config/next-starts.ts';
import { wasNeverSet } from '../../../diagnose/causes/config/own-file.ts';
import { comparable } from '../../../diagnose/causes/config/server-start.ts';
import type { EndpointView, ProgramView } from '../../../diagnose/causes/view.ts';

// What a new container does to the settings of a running server.

/** These name files or addresses of the old container. */
const ofOldContainer = /^dbfilename$|-announce-|-addr$/;

/**
 * Settings that a person or the app has set with CONFIG SET, and that neither start sets. The new server gets them too.
 * `isFileEdited`: then somebody may have removed their lines on purpose.
 */
export function onlyInMemory(at: EndpointView, isFileEdited: boolean): string[] {
  if (isFileEdited || wasNeverSet(at)) return [];
  const starts = [atRestart(at), inNewContainer(at) ?? atRestart(at)];
  return [...defaultsOf(at.info).keys()].filter((name) => {
    const live = at.config(name);
    if (live === undefined || ofOldContainer.test(name)) return false;
    return starts.every((start) => start(name)?.from === 'default' && !gives(start(name), name, live));
  });
}

/** The limits that the service changes, apart from those in `kept`. */
export const newLimits = (
  at: EndpointView,
  service: ProgramView,
  kept: readonly string[],
): { name: string; from: string; to: string }[] =>
  ['maxmemory', 'maxmemory-policy', 'databases'].flatMap((name) => {
    const from = at.config(name) ?? '';
    const to = service.setting(name) ?? (from ? inNewContainer(at)?.(name)?.value : undefined);
    return to === undefined || kept.includes(name) || comparable(name, to) === from ? [] : { name, from, to };
  });
