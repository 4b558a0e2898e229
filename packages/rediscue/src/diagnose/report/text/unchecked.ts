import { upperFirst } from '../../../common/text/letter-case.ts';
import { plural } from '../../../common/text/plural.ts';
import { newContainerPart } from '../../../facts/diagnosis/not-checked.ts';
import type { Report } from '../contract.ts';

const names: Readonly<Record<string, string>> = {
  config: 'settings',
  slowlog: 'slow log',
  acl: 'users',
  info: 'statistics',
  rates: 'statistics',
  script: 'scripts',
};

/** What could not be checked, in short. All that the user may not ask, on however many servers, is one sentence. */
export function uncheckedSentences(notes: Report['notChecked']): string[] {
  const denied = notes.flatMap(({ deniedProbe }) => deniedProbe ?? []);
  const parts = [...new Set(denied.map((probe) => names[probe] ?? probe))];
  const named = notes.filter(({ what, kind }) => what === newContainerPart || kind === 'namespace-logs');
  const others = notes.length - denied.length - named.length;
  const isBesideOthers = parts.length + named.length > 0;
  return [
    ...named.map(({ what, why }) => `Not checked: ${what}. ${upperFirst(why)}.`),
    ...(parts.length > 0 ? [`Checking ${new Intl.ListFormat('en-GB').format(parts)} needs an admin login.`] : []),
    ...(others > 0 ? [`${plural(others, isBesideOthers ? 'other thing' : 'thing')} could not be checked.`] : []),
  ];
}
