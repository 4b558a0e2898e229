import { basename } from 'node:path';
import { isOwnMachine } from '../../../../common/own-machine.ts';
import type { Source, Target } from '../../../../redis/target/index.ts';
import { defaultPort } from '../../../../redis/target/schemes.ts';
import { type Layer, targetsFromLayers } from '../environment/index.ts';
import { isSameServer } from '../environment/same-server.ts';
import { partsOfName } from '../settings/name-parts.ts';
import type { RawLayer } from './effective-layers.ts';
import { isForOwnMachine } from './environments.ts';

const fileOf = ({ origin }: Pick<Layer, 'origin'>): string | null => (origin.kind === 'env-file' ? origin.file : null);

const hostSource = ({ fact }: Target): Source | undefined => fact.sources.find(({ part = 'host' }) => part === 'host');

const isLogin = (name: string): boolean => /PASSWORD|USERNAME/.test(partsOfName(name)?.setting ?? '');

const withoutLogins = (layer: Layer): Layer => ({
  ...layer,
  values: Object.fromEntries(Object.entries(layer.values).filter(([name]) => !isLogin(name))),
});

/** In a deployment's file, such as `.env.staging.local`, another port of this machine is usually a tunnel. */
function isLocalServer({ fact }: Target, file: string, ownPort = defaultPort(fact.kind)): boolean {
  const isAtHome = isForOwnMachine(basename(file).replace(/\.local$/, ''));
  return fact.addresses.every(({ host, port }) => isOwnMachine(host) && (isAtHome || port === ownPort));
}

/**
 * The target without the credentials that another env file has for its own server. The password in `.env` goes to the
 * host in `.env.staging` only if the app is known to load both files. `given`: the layers that `stack` was made of.
 */
export function withOwnLogin(target: Target, stack: readonly Layer[], given: readonly RawLayer[]): Target {
  const sideOf = (file: string | null) => given.find((layer) => file !== null && fileOf(layer) === file)?.loadedFor;
  const addressIn = hostSource(target)?.place?.file ?? null;
  const side = sideOf(addressIn);
  if (addressIn === null || side === undefined) return target;
  const others = stack.filter((layer) => ![undefined, side].includes(sideOf(fileOf(layer))));
  if (!others.some(({ values }) => Object.keys(values).some(isLogin))) return target;
  const forUse = (layers: readonly Layer[]) =>
    targetsFromLayers(layers).find(({ fact }) => fact.use === target.fact.use);
  const theirs = forUse(others);
  // Without a host, an environment's file means the common one, and a common file means this machine.
  const isTheirs =
    theirs && hostSource(theirs)
      ? isSameServer(theirs.fact, target.fact)
      : side === 'all' || isLocalServer(target, addressIn, theirs?.fact.addresses[0]?.port);
  const own = isTheirs
    ? undefined
    : forUse(stack.map((layer) => (others.includes(layer) ? withoutLogins(layer) : layer)));
  if (own === undefined) return target;
  const lost = target.fact.sources.find(
    ({ part, place }) => /password/i.test(part ?? '') && !own.fact.sources.some((each) => each.place === place),
  );
  const isLacking = own.credentials.password === null || lost?.part === 'sentinelPassword';
  const withheld = isLacking && lost?.name && lost.place && { name: lost.name, place: lost.place, addressIn };
  // That the other file's server works says nothing against this address.
  if (withheld) return { ...own, rivals: [], fact: { ...own.fact, withheldPassword: withheld } };
  return { ...own, rivals: target.rivals };
}
