import type { ConsumerFact } from '../../../../facts/index.ts';
import { problem, type Source, type Target } from '../../../../redis/target/index.ts';
import { takesConnectionString } from '../../clients/dotnet.ts';
import type { Layer } from '../environment/layers.ts';
import type { Files, IgnoredSetting, Misfit, Use } from '../reading.ts';
import { misfitOf } from '../settings/form.ts';
import { aboutOf } from './beside-variables.ts';
import { markIgnoredOptions } from './ignored-options.ts';
import { acceptUnreadScheme, takesBothForms } from './unread-scheme.ts';

/** The uses that read what a target was declared by, or fix it. */
export const readersOf = ({ fact }: Target, uses: readonly Use[]): Use[] =>
  uses.filter((use) => fact.sources.some((source) => isRead(source, use)));

const isRead = ({ name, place }: Source, use: Use): boolean =>
  (use.variable !== null && name === use.variable) || isAt(place, use);

const isAt = (place: Source['place'], use: Use): boolean =>
  place?.file === use.place.file && place.line === use.place.line;

/** The client library that code gives this target's address to. */
export function clientOf(target: Target, uses: readonly Use[]): NonNullable<ConsumerFact['client']> | null {
  const own = readersOf(target, uses).filter(({ library }) => library !== null);
  const ending = target.fact.sources[0]?.part === 'host' ? '_HOST' : '_URL';
  const use = own.find(({ means }) => means.endsWith(ending)) ?? own[0];
  if (use?.library == null) return null;
  const { library, place, form, lost, mayUseTls } = use;
  // If another place sets the address, the default doesn't count.
  const isDefault = target.fact.sources.some((source) => isAt(source.place, use));
  const ignored = isDefault ? use.ignored : undefined;
  return {
    library,
    place,
    ...(form && { form }),
    ...(lost && { lost }),
    ...(mayUseTls && { mayUseTls }),
    ...(own.some(({ isForCluster }) => isForCluster) && { isForCluster: true }),
    ...(ignored && { ignored: ignoredFact(ignored, library) }),
  };
}

const ignoredFact = ({ name, place, instead, by, variables, edits = [] }: IgnoredSetting, library: string) => ({
  name,
  place,
  instead: instead ?? null,
  by: by ?? library,
  variable: variables?.length === 1 ? variables[0] : undefined,
  edits,
});

/** Adds what only the code shows: whether it checks the certificate, and takes the address in the form that it has. */
export function markClientBehaviour(target: Target, uses: readonly Use[], stack: readonly Layer[], files: Files): void {
  const readers = readersOf(target, uses).filter((use) => aboutOf(use).isAddress);
  const clients = readers.filter(({ library }) => library !== null);
  if (target.tls && readers.length > 0 && uses.some(isInsecure) && checkingCertificate(target, uses).length === 0)
    target.tls.insecure = true;
  if (clients.length > 0) markAddressForm(target, readers, stack, files);
  acceptUnreadScheme(target, readers, files);
  markIgnoredOptions(target, clients);
}

/** The uses of the target's address whose clients check its certificate. */
export function checkingCertificate(target: Target, uses: readonly Use[]): Use[] {
  const readers = readersOf(target, uses).filter((use) => aboutOf(use).isAddress);
  const clients = readers.filter(({ library }) => library !== null);
  // Without TLS options, Celery's broker only logs a warning, and checks nothing.
  const isBareBroker = ({ library, means }: Use) =>
    library === 'celery' &&
    means === 'REDIS_QUEUE_URL' &&
    !target.fact.sources.some(({ hasQuery }) => hasQuery) &&
    !uses.some((each) => each.means === 'REDIS_QUEUE_TLS');
  return (clients.length > 0 ? clients : readers).filter((use) => !isUnchecked(use, uses) && !isBareBroker(use));
}

const isInsecure = ({ means, variable, fallback }: Use): boolean =>
  variable === null && fallback === 'true' && means.endsWith('_TLS_INSECURE');

/** Its own file switches the check off for this Redis, or a file of settings that makes no client itself. */
function isUnchecked(use: Use, uses: readonly Use[]): boolean {
  const { group } = aboutOf(use);
  const alike = uses.filter((each) => aboutOf(each).group === group);
  const makesClient = (file: string) => alike.some((each) => each.place.file === file && aboutOf(each).isAddress);
  return alike.some(
    (each) => isInsecure(each) && (each.place.file === use.place.file || !makesClient(each.place.file)),
  );
}

/** The form in which a client expects its address. */
const takenAs = ({ means, form }: Use): string => (means.endsWith('_HOST') ? 'host' : (form ?? 'either'));

const reasons: Readonly<Record<Misfit, string>> = {
  'has-login': 'takes a host and a port here, and reads what is before the `@` as a part of the host name',
  'has-scheme': 'takes a host and a port here, not a URL',
  'no-scheme': 'takes a URL here, which begins with `redis://` or `rediss://`',
  'no-port': 'takes a host and a port here, and the port is missing',
};

/** A value that holds a host and a port alone, and so no secret. */
const plainAddress = (text: string | null): string | null =>
  /^(?:[a-z][a-z0-9+.-]*:\/\/)?[\w.-]+:\d+(?:\/0?)?$/i.exec(text?.trim() ?? '')?.[0] ?? null;

/** Readers write a fixed address as a URL. */
const asWritten = (text: string | null): string | null => text?.replace(/^rediss?:\/\//, '') ?? null;

/** What a URL says beside the address, as .NET's clients write it. */
const connectionOptions = ({ username, password, tls, database }: Target['fact']): string =>
  [
    tls && ',ssl=true',
    database && `,defaultDatabase=${database}`,
    // Without a password, the part before the `@` may be one.
    username && username !== 'default' && `,user=${password.set ? username : '…'}`,
    password.set && ',password=…',
  ]
    .filter(Boolean)
    .join('');

/** Records an address whose form doesn't fit the clients that read it. */
function markAddressForm({ fact }: Target, readers: readonly Use[], stack: readonly Layer[], files: Files): void {
  const [source] = fact.sources;
  if (source === undefined) return;
  const text = textOf(source, stack);
  const clients = readers.flatMap((use) => (use.library === null ? [] : [{ ...use, library: use.library }]));
  const clientFor = ({ library, place, ...use }: (typeof clients)[number]) => ({
    library,
    place,
    mayChange: readers.every((other) => takenAs(other) === takenAs({ library, place, ...use })),
  });
  // Others may be given the same address by another setting, in its own form.
  const own = clients.filter((use) => isRead(source, use) || use.misfitAt);
  // Readers write a fixed address as a URL, so only they know the form that it has in its file.
  const fixed = readers.filter((use) => isAt(source.place, use));
  const misfitFor = (use: Use) => {
    if (use.misfitAt || isAt(source.place, use)) return use.misfit;
    return fixed.length > 0 ? fixed.find(({ form }) => form === use.form)?.misfit : misfitOf(text ?? '', use.form);
  };
  const misfits = own.flatMap((use) => {
    const misfit = misfitFor(use);
    const isHandled = (misfit === 'no-scheme' || misfit === 'has-scheme') && takesBothForms(use, files);
    return misfit && !isHandled ? [{ use, misfit }] : [];
  });
  // A client that takes a host and a port needs no scheme, and accepts none.
  const isPlain = clients.length > 0 && clients.every(({ form }) => form === 'address' || form === 'host');
  if (misfits.length > 0 || isPlain || clients.some((use) => takesBothForms(use, files)))
    fact.problems = fact.problems.filter(({ part, tolerated }) => part !== 'scheme' || !(tolerated || isPlain));
  // A login, a database and TLS have no place in a host and a port.
  const isUrl = /^[a-z][\w+.-]*:\/\//i.test(text ?? '');
  const isMore = isUrl && (fact.tls || (fact.database ?? 0) > 0 || /:\/\/[^/]*@/.test(text ?? ''));
  for (const { use, misfit } of misfits.slice(0, 1)) {
    const [address] = fact.addresses;
    const client = clientFor(use);
    const hasOptions = misfit === 'has-scheme' && takesConnectionString(use.library);
    const reason =
      misfit === 'has-scheme' && use.form === 'host' && !hasOptions ? 'takes a host here, not a URL' : reasons[misfit];
    const login = misfit === 'has-login' && use.form === 'host' ? ',password=…' : '';
    const options = hasOptions ? connectionOptions(fact) : login;
    fact.problems.push(
      problem('invalid-url', 'url', `${use.library} ${reason}`, {
        text:
          options.includes('…') || misfit === 'has-login'
            ? null
            : plainAddress(misfit === 'no-scheme' ? asWritten(text) : text),
        corrected: misfit === 'no-scheme' || !address ? fact.name : `${address.host}:${address.port}${options}`,
        place: use.misfitAt ?? source.place,
        client: { ...client, mayChange: client.mayChange && (hasOptions || !isMore) },
      }),
    );
  }
  const ofHost = clients.find((use) => takenAs(use) === 'host');
  if (!ofHost) return;
  const client = clientFor(ofHost);
  for (const each of fact.problems)
    if (each.kind === 'invalid-url' && each.part === 'host')
      each.client = { ...client, mayChange: client.mayChange && !isMore };
}

/** The text that the client is given, as it is written. Quotation marks around it are a problem of their own. */
function textOf({ name, place }: Source, stack: readonly Layer[]): string | null {
  for (const layer of stack)
    for (const [own, value] of Object.entries(layer.values))
      if ((layer.shown?.(own) ?? own) === name && layer.place(own) === place)
        return value?.replace(/^(["'])(.*)\1$/s, '$2') ?? null;
  return null;
}
