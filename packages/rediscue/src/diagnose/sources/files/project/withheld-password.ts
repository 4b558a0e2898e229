import { isOwnMachine } from '../../../../common/own-machine.ts';
import type { Source, Target } from '../../../../redis/target/index.ts';
import { type Layer, targetsFromLayers } from '../environment/index.ts';
import { isSameServer } from '../environment/same-server.ts';
import type { Files } from '../reading.ts';
import { partsOfName } from '../settings/name-parts.ts';
import type { Consumer } from './consumer.ts';
import { type EnvFile, envFilesGiven, isChosen, loadedTogether, type Together } from './loaded-together.ts';

const fileOf = ({ origin }: Layer): string | null => (origin.kind === 'env-file' ? origin.file : null);

const isLogin = (name: string): boolean => /PASSWORD|USERNAME/.test(partsOfName(name)?.setting ?? '');

const withoutLogins = (layer: Layer): Layer => ({
  ...layer,
  values: Object.fromEntries(Object.entries(layer.values).filter(([name]) => !isLogin(name))),
});

const sourceOf = ({ fact }: Target, wanted: string): Source | undefined =>
  fact.sources.find(({ part = 'host' }) => part === wanted);

/** The env files that choose the server: that of the host, and a stronger one with only a port, as for a tunnel. */
function addressFiles(target: Target, all: readonly EnvFile[]): EnvFile[] {
  const [host, port] = ['host', 'port'].map((wanted) => {
    const file = sourceOf(target, wanted)?.place?.file;
    return all.find((each) => each.file === file);
  });
  const isMoved = port !== undefined && (host === undefined || all.indexOf(port) < all.indexOf(host));
  return [...(isMoved ? [port] : []), ...(host ? [host] : [])];
}

/** An env file with credentials, which the app isn't known to load together with that of the address. */
interface Apart {
  login: EnvFile;
  address: EnvFile;
  together: Together;
}

function filesApart(target: Target, stack: readonly Layer[], consumer: Consumer, files: Files): Apart[] {
  const all = envFilesGiven(consumer);
  const addresses = addressFiles(target, all);
  const logins = all.filter(({ file }) =>
    stack.some((layer) => fileOf(layer) === file && Object.keys(layer.values).some(isLogin)),
  );
  const targetsIn = ({ file }: EnvFile): Target[] => targetsFromLayers(stack.filter((layer) => fileOf(layer) === file));
  // On this machine, one address may lead to several servers in turn, as with a tunnel.
  const isForThatServer = (login: EnvFile): boolean =>
    targetsIn(login).some(
      ({ fact }) => isSameServer(fact, target.fact) && !fact.addresses.some(({ host }) => isOwnMachine(host)),
    );
  return logins.flatMap((login) =>
    addresses.flatMap((address): Apart[] => {
      const together = login.file === address.file ? 'yes' : loadedTogether(address, login, consumer, files);
      // An environment's file with credentials and no host can only mean the server that the other file names.
      const isAdded = isChosen(login, address) && !targetsIn(login).some((each) => sourceOf(each, 'host'));
      const isSent = together === 'yes' || (together === 'unknown' && (isAdded || isForThatServer(login)));
      return isSent ? [] : [{ login, address, together }];
    }),
  );
}

/**
 * The target without the credentials that its app wouldn't send. The password in `.env` goes to the server in
 * `.env.staging` only if the app is known to load both files.
 */
export function withOwnLogin(target: Target, stack: readonly Layer[], consumer: Consumer, files: Files): Target {
  const apart = filesApart(target, stack, consumer, files);
  if (apart.length === 0) return target;
  const passwordsOf = ({ fact }: Target) => fact.sources.filter(({ part }) => /password/i.test(part ?? ''));
  const used = apart.find(({ login }) => passwordsOf(target).some(({ place }) => place?.file === login.file));
  // If the app may not even load the address, a login with the password beside it would say nothing about the app.
  const isAddressInDoubt = used !== undefined && !isChosen(used.address, used.login);
  const left = [...apart.map(({ login }) => login.file), ...(isAddressInDoubt ? [used.address.file] : [])];
  const layers = stack.map((layer) => (left.includes(fileOf(layer) ?? '') ? withoutLogins(layer) : layer));
  const own = targetsFromLayers(layers).find(({ fact }) => fact.use === target.fact.use);
  if (own === undefined) return target;
  const lost = passwordsOf(target).find(({ place }) => !own.fact.sources.some((each) => each.place === place));
  const isLacking = own.credentials.password === null || lost?.part === 'sentinelPassword';
  if (!isLacking || !used || !lost?.name || !lost.place) return { ...own, rivals: target.rivals };
  const withheldPassword = {
    ...{ name: lost.name, place: lost.place, addressIn: used.address.file },
    ...((used.together === 'unknown' || isAddressInDoubt) && { isUnsure: true as const }),
  };
  // That the other file's server works says nothing against this address.
  return { ...own, rivals: [], fact: { ...own.fact, withheldPassword } };
}
