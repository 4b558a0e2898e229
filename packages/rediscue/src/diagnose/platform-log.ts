import { isOwnMachine } from '../common/own-machine.ts';
import type { AppLogFact, NotChecked } from '../facts/index.ts';
import { writtenName } from '../facts/source-name.ts';
import { platformOf } from '../redis/errors/read/entries.ts';
import type { Target } from '../redis/target/index.ts';
import type { DiagnoseRequest } from './request.ts';

interface PlatformLog {
  platform: NonNullable<AppLogFact['platform']>;
  /** The targets that the app may use there. */
  targets: Target[];
  notChecked: NotChecked[];
}

const isLocal = ({ fact }: Target): boolean =>
  fact.path !== null || fact.addresses.every(({ host }) => isOwnMachine(host) || !/[.:]/.test(host));

/**
 * A log that a platform's client printed is of an app that runs there. A Redis on this machine or in its containers is
 * for development, and says nothing about it. Null: the log is not of a platform, or targets were typed.
 */
export function platformLog({ log, targets: typed }: DiagnoseRequest, targets: readonly Target[]): PlatformLog | null {
  const name = log === undefined || typed.length > 0 ? null : platformOf(log.read.text);
  if (name === null) return null;
  const local = targets.filter(isLocal);
  const source = local
    .flatMap(({ fact }) => fact.sources)
    .find((each) => writtenName(each) !== null && (each.part ?? 'host') === 'host');
  const why = `it is on this machine, and the log is from ${name}`;
  return {
    platform: { name, variable: source?.name ? { name: source.name, place: source.place } : null },
    targets: targets.filter((target) => !local.includes(target)),
    notChecked: local.map(({ fact }) => ({ what: fact.name, why })),
  };
}
