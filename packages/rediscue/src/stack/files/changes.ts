import { isSecretSetting, RedisError } from '../../redis/index.ts';
import type { Change } from '../contract.ts';
import { isSentinel, type Stack } from '../stack.ts';
import { plainValue } from './directives.ts';
import { ownedDirectives } from './owned.ts';
import { withTrialServer } from './trial.ts';

/** Edits that were made, or would be made, in a file. */
export type Edit = Omit<Change, 'how'> & { isNew: boolean };

export async function toChanges(edits: readonly Edit[], stack: Stack, signal?: AbortSignal): Promise<Change[]> {
  const ofNodes = edits.filter(
    ({ member, isNew, what }) => !isNew && member !== null && !isSentinel(member) && !what.startsWith('user '),
  );
  const live = await takenLive(stack.server, new Map(ofNodes.map(({ what, to }) => [what, to ?? ''])), signal);
  const howToApply = ({ isNew, what }: Edit): Change['how'] => {
    if (isNew) return 'new';
    return live.has(what) || appliesLive(what) ? 'live' : 'restart';
  };
  return edits.map((edit) => {
    const { what, from, to, member } = edit;
    const isSecret = what.split(' ').some(isSecretSetting);
    return { member, what, from: isSecret ? null : from, to: isSecret ? null : to, how: howToApply(edit) };
  });
}

/** Stack directives that `ACL SETUSER`, `SENTINEL SET` or `CONFIG SET` can change. */
const appliesLive = (what: string): boolean =>
  /\/tls\/[\w.]+$/.test(what) ||
  new RegExp(
    '^(user |master(user|auth)$|tls-cert-file$|' +
      'sentinel (monitor|down-after-milliseconds|failover-timeout|auth-user|auth-pass) )',
  ).test(what);

/** Those of these directives that the running server accepts, by its own answer. */
async function takenLive(
  program: string,
  directives: ReadonlyMap<string, string>,
  signal?: AbortSignal,
): Promise<Set<string>> {
  const asked = [...directives].filter(([name]) => !ownedDirectives.has(name));
  if (asked.length === 0) return new Set();
  const answers = await withTrialServer(
    program,
    [],
    async ({ ask }) => Promise.all(asked.map(([name, value]) => ask(['CONFIG', 'SET', name, plainValue(value)]))),
    signal,
  );
  return new Set(asked.filter((_, index) => !(answers[index] instanceof RedisError)).map(([name]) => name));
}
