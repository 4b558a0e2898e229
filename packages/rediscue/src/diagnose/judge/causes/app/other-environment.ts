import type { AppLogFact } from '../../../../facts/index.ts';
import { placeOf } from '../declared/places.ts';
import type { CauseFinding } from '../define.ts';
import { type Action, change, fix, run } from '../fixes/index.ts';
import { explainingCodes, type LoggedError } from './error-kinds.ts';
import { sentences, settingOf } from './logged-words.ts';

// A logged error beside an environment of which only the files are known.

/** Empty unless a log was held against the files of other environments. */
export const serverChecks = ({ environments }: AppLogFact): Action[] =>
  (environments && environments.by !== 'unknown' ? environments.names : []).map((name) =>
    fix(`Check the Redis of ${name}`, run('rediscue', 'diagnose', '--env', name)),
  );

/** Names the setting that fits the error, and the command that asks that environment's server. */
export function inOtherEnvironment({ log, row, targets }: LoggedError): Partial<CauseFinding> | null {
  const [target] = targets;
  if (serverChecks(log).length === 0 || !target?.declared) return null;
  const settings = targets.flatMap((each) => settingOf(each) ?? []).join(' and ');
  const verb = (one: string, several: string) => (targets.length === 1 ? one : several);
  if (row.kind === 'no-auth' && targets.every(({ declared }) => declared?.password.set === false))
    return {
      summary: `Redis needs a password, but ${settings} ${verb('has', 'have')} none.`,
      causedBy: ['config/unset-variable'],
      likely: false,
      remedies: change('Add the password, unless the app gets it in another way', placeOf(target, 'password')),
    };
  const tls = target.declared.tls ? verb('uses', 'use') : verb("doesn't use", "don't use");
  return {
    ...(row.kind === 'tls' && { summary: sentences(`${row.title}.`, row.meaning, `${settings} ${tls} TLS.`) }),
    ...(row.kind === 'wrong-password' && { causedBy: ['config/placeholder-value', 'config/unset-variable'] }),
    ...(row.kind === 'connection-lost' && { causedBy: [...explainingCodes(row), 'tls/server-expects-tls'] }),
    where: targets.map((each) => placeOf(each, row.class === 'login' ? 'password' : 'host')),
    remedies: serverChecks(log),
  };
}
