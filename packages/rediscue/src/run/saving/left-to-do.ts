import { quoted } from '../../common/text/quoted.ts';
import { atRestart, inNewContainer, replicaAtStart } from '../../diagnose/judge/causes/config/next-starts.ts';
import { isReplicaByArgument, serverStartOf } from '../../diagnose/judge/causes/config/server-start.ts';
import { placeText } from '../../diagnose/judge/causes/declared/places.ts';
import { recreating } from '../../diagnose/judge/causes/fixes/new-container.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import type { NextStep } from '../plan/runbook.ts';
import { type Lasting, startOf } from './lasting.ts';
import { written } from './setting-kinds.ts';

export const newContainerFor = (at: EndpointView): NextStep => ({
  server: at.subject,
  command: recreating(at).argv.map(quoted).join(' '),
});

/** The edit that a person has to make. It shows only this setting: the rest of a command may be secret. */
export function diffFor(at: EndpointView, name: string, to: string, lasting?: Lasting): string[] {
  const now = inNewContainer(at)?.(name) ?? atRestart(at)(name);
  const declared = startOf(at)?.server?.settings.findLast((each) => each.name === name);
  const file =
    (lasting && 'file' in lasting ? lasting.file : (!lasting || now?.from === 'option') && now?.place?.file) || null;
  const isOption = file === null || lasting?.by === 'command' || /\.ya?ml$/.test(file);
  const isThere = declared !== undefined && declared.place.file === file;
  const atStart = now?.from === (isOption ? 'option' : 'file') ? now.value : null;
  const old = isThere ? declared.values.join(' ') : atStart;
  const line = (value: string) => `${isOption ? '--' : ''}${name} ${value || '""'}`;
  return [
    isThere ? placeText(declared.place) : (file ?? `the command that starts ${at.subject}`),
    ...(old === null ? [] : [`- ${line(old)}`]),
    ...(name === 'replicaof' && to === '' ? [] : [`+ ${line(written(name, to))}`]),
  ];
}

/** The option that makes a server a replica again, and how to remove it. Null if there is none. */
export function replicaOption(at: EndpointView): { why: string; todo: string } | null {
  const option = replicaAtStart(at);
  if (option?.from !== 'option' && !isReplicaByArgument(serverStartOf(at))) return null;
  const then = runningContainer(at)?.start ? `. Then run \`${newContainerFor(at).command}\`` : '';
  const where = option?.place ? `from ${placeText(option.place)}` : 'there';
  return {
    why: `the command that starts ${at.subject} has \`--replicaof\``,
    todo: `Remove it ${where}, or the server refuses all writes as a replica${then}`,
  };
}
