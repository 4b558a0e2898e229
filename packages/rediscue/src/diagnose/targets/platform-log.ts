import { isOwnMachine } from '../../common/network/own-machine.ts';
import { targetPart } from '../../facts/diagnosis/not-checked.ts';
import type { AppLogFact, CloudFact, NotChecked } from '../../facts/index.ts';
import { writtenName } from '../../facts/targets/source-name.ts';
import { platformOf } from '../../redis/errors/read/entries.ts';
import { readErrors } from '../../redis/errors/read/index.ts';
import type { Target } from '../../redis/target/index.ts';
import type { GivenLog, Sources } from '../sources/index.ts';

interface PlatformLog {
  platform: NonNullable<AppLogFact['platform']>;
  /** The targets that the app may use there. */
  targets: Target[];
  notChecked: NotChecked[];
}

export const isLocal = ({ fact }: Target): boolean =>
  fact.path !== null || fact.addresses.every(({ host }) => isOwnMachine(host) || !/[.:]/.test(host));

/** A plain log is of a deployed service if its errors name a host that only that service is given. */
function serviceOfLog(text: string, { services }: CloudFact, targets: readonly Target[]): string | null {
  const local = targets.filter(isLocal).flatMap(({ fact }) => fact.addresses.map(({ host }) => host));
  const hosts = readErrors(text)
    .matches.flatMap(({ address }) => (address !== null && 'host' in address ? [address.host] : []))
    .filter((host) => !isOwnMachine(host) && !local.includes(host));
  const service = services.find(({ variables }) => variables.some(({ host }) => hosts.includes(host ?? '')));
  return service === undefined ? null : `the service ${service.name}`;
}

/**
 * A log that a platform's client printed is of an app that runs there. A Redis on this machine or in its containers is
 * for development, and says nothing about it. Null: the log is not of a platform.
 */
export function platformLog(log: GivenLog, cloud: Sources['cloud'], targets: readonly Target[]): PlatformLog | null {
  const { text } = log.read;
  const name = platformOf(text) ?? (typeof cloud === 'object' ? serviceOfLog(text, cloud, targets) : null);
  if (name === null) return null;
  const local = targets.filter(isLocal);
  const source = local
    .flatMap(({ fact }) => fact.sources)
    .find((each) => writtenName(each) !== null && (each.part ?? 'host') === 'host');
  const why = `it is on this machine, and the log is from ${name}`;
  return {
    platform: { name, variable: source?.name ? { name: source.name, place: source.place } : null },
    targets: targets.filter((target) => !local.includes(target)),
    notChecked: local.map(({ fact }) => ({ ...targetPart(fact.name), why })),
  };
}
