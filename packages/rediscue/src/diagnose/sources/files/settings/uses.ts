import { hasOptions, isTorn } from '../../../../redis/target/index.ts';
import type { Setting } from '../environment/names.ts';
import type { PreferredVariable, Use } from '../reading.ts';
import { misfitOf } from './form.ts';
import { type Meaning, meaningOf, meansOf } from './meaning.ts';
import { splitRow } from './split-row.ts';
import { type ClientPart, fixedText, hasLogin, isNoPort, type Value } from './value.ts';

/** The settings that one constructor, or one group of settings, gives a client. */
export interface Client {
  parts: readonly ClientPart[];
  use: string | null;
  library: string | null;
}

const addresses = new Set<Setting>(['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES']);

const lists = new Set<Setting>(['URL', 'SENTINELS', 'CLUSTER_NODES']);
/** Variables of these names surely hold no address. */
const noAddress = /(?:PORTS?|PASS(?:WORD)?|_DB|TLS|SSL|USER(?:NAME)?|SECRET|TTL|PREFIX|ENABLED)$/;

/** How many entries of a list count. */
const maxItems = 64;

/**
 * The uses of one client. Where its address is only known while it runs, fixed parts say nothing: a port alone would be
 * taken for one of this machine.
 */
export function usesOfClient({ parts, use, library }: Client): Use[] {
  const isTls = parts.some(({ setting, value }) => setting === 'TLS' && fixedText(value) === 'true');
  const hasPort = parts.some(({ setting, value }) => setting === 'PORT' && value.kind !== 'none');
  const uses = parts.flatMap(({ setting, value, form, isOpen, ignored, isDefault }) =>
    usesOf({ setting, use }, value, { library, isTls, hasPort }).map((given): Use => {
      const each = isDefault ? { ...given, implicit: 'address' as const, ...(ignored && { ignored }) } : given;
      if (value.kind === 'variable' && value.isCut) return each;
      // A variable named URL may hold a URL, which no client can resolve as a host.
      if (setting === 'HOST' && each.means.endsWith('_URL'))
        return { ...each, form: 'host', ...misfitIn(value, 'host') };
      if (form === undefined || hasScheme(value) || !/_(?:URL|HOST)$/.test(each.means)) return each;
      if (form !== 'url' && value.kind === 'joined' && hasLogin(value))
        return { ...each, form, misfit: 'has-login', misfitAt: value.place };
      return each.means.endsWith('_URL')
        ? { ...each, form, ...misfitIn(value, form), ...(isOpen ? { isOpen } : {}) }
        : each;
    }),
  );
  const hasAddress = uses.some(({ means }) => [...addresses].some((setting) => means === meansOf({ setting, use })));
  return hasAddress ? uses : uses.filter(({ variable }) => variable !== null);
}

/** The code puts the scheme before what variables say. */
const hasScheme = (value: Value): boolean =>
  value.kind === 'joined' && value.parts[0]?.kind === 'text' && value.parts[0].text.includes('://');

function misfitIn(value: Value, form: Use['form']): Pick<Use, 'misfit'> {
  const misfit = misfitOf(fixedText(value) ?? '', form);
  return misfit === null ? {} : { misfit };
}

/** The uses of a setting by itself. */
export const usesOfSetting = (meaning: Meaning, value: Value, library: string | null): Use[] =>
  usesOf(meaning, value, { library, isTls: false });

/** A variable named as a host is a whole address if its default has a port, because the code passes it on as one. */
export function meaningBeside(meaning: Meaning, value: Value): Meaning {
  const text = meaning.setting === 'HOST' ? fixedText(value) : null;
  return text !== null && /^[^:/]*:\d+$|:\/\//.test(text) ? { ...meaning, setting: 'URL' } : meaning;
}

interface Context {
  library: string | null;
  isTls: boolean;
  /** The port is set apart: a host is no whole address, whatever its name says. */
  hasPort?: boolean;
  /** Variables that the same expression tries first. */
  after?: readonly PreferredVariable[];
}

function usesOf(meaning: Meaning, value: Value, context: Context): Use[] {
  switch (value.kind) {
    case 'text':
      return fixedUse(meaning, value, context);
    case 'variable':
      return variableUses(meaning, value, context);
    case 'joined':
      return meaning.setting === 'URL' || meaning.setting === 'HOST' ? rowUses(meaning, value, context) : [];
    case 'list':
      return listUses(meaning, value, context);
    default:
      return [];
  }
}

function fixedUse(meaning: Meaning, value: Extract<Value, { kind: 'text' }>, context: Context): Use[] {
  const { library } = context;
  if (library === null && meaning.setting === 'PORT' && isNoPort(value.text)) return [];
  const said = spoken(meaning, value.text, context);
  if (said === null) return [];
  const { place, altered } = value;
  return [
    { variable: null, means: meansOf(said.meaning), fallback: said.text, place, library, ...(altered && { altered }) },
  ];
}

function variableUses(meaning: Meaning, value: Extract<Value, { kind: 'variable' }>, context: Context): Use[] {
  const { otherwise } = value;
  if (/(?:^|_)(?:TEST|E2E)(?:_|$)/.test(value.name) || (lists.has(meaning.setting) && noAddress.test(value.name)))
    return [];
  const isDefault = otherwise.kind === 'text' && !(meaning.setting === 'PORT' && isNoPort(otherwise.text));
  const said = isDefault ? spoken(meaning, otherwise.text, context) : null;
  // A database that is no number is another thing, such as the beginning of all keys.
  if (meaning.setting === 'DB' && otherwise.kind === 'text' && otherwise.text.trim() !== '' && said === null) return [];
  // A name such as REDIS_ADDR shows that host and port are one text, even inside a URL.
  const isAddress = meaning.setting === 'HOST' && !context.hasPort && meaningOf(value.name)?.setting === 'URL';
  const own = said?.meaning ?? (isAddress ? { ...meaning, setting: 'URL' as const } : meaning);
  const use: Use = {
    variable: value.name,
    means: meansOf(own),
    fallback: said?.text ?? null,
    place: otherwise.kind === 'text' ? otherwise.place : value.place,
    library: context.library,
    ...(context.after ? { after: context.after } : {}),
    ...(value.isSilent ? { implicit: 'name' } : {}),
    ...(otherwise.kind === 'unknown' ? { mayFallBack: true } : {}),
  };
  if (otherwise.kind === 'text') return [use];
  const { after: _, ...rest } = context;
  const after =
    value.yields === undefined ? undefined : [...(context.after ?? []), { variable: value.name, yields: value.yields }];
  return [use, ...usesOf(meaning, otherwise, after === undefined ? rest : { ...rest, after })];
}

/** Host, port, login and database of a URL that is glued from several values. */
function rowUses(meaning: Meaning, value: Extract<Value, { kind: 'joined' }>, context: Context): Use[] {
  const row = splitRow(value);
  if (row === null) return [];
  const parts = row.map(({ setting, value: part }) => ({ setting, value: part }));
  const hasPort = parts.some(({ setting }) => setting === 'PORT');
  const hasHost = parts.some(({ setting, value: part }) => setting === 'HOST' && part.kind !== 'unknown');
  const needsHost = parts.some(({ setting, value: part }) => setting === 'HOST' && hasNoDefault(part));
  const uses = parts.flatMap(({ setting, value: part }): Use[] => {
    if (setting === 'PORT' && needsHost)
      return usesOf({ ...meaning, setting }, part, context).map((use) => ({ ...use, needsHost }));
    // Without a port of its own, the URL takes one from the host's variable.
    const mayHoldPort = setting === 'HOST' && !hasPort && part.kind === 'variable';
    if (mayHoldPort) return usesOf({ ...meaning, setting: 'URL' }, part, context);
    // If the port is set separately, the host is no whole address, whatever its name says.
    if (setting === 'HOST' && hasPort && part.kind === 'variable') {
      const own: Use = {
        variable: part.name,
        means: meansOf({ ...meaning, setting }),
        fallback: fixedText(part.otherwise),
        place: part.otherwise.kind === 'text' ? part.otherwise.place : part.place,
        library: context.library,
      };
      return part.otherwise.kind === 'variable' ? usesOf({ ...meaning, setting }, part, context) : [own];
    }
    return usesOf({ ...meaning, setting }, part, context);
  });
  return hasHost ? uses : uses.filter(({ variable }) => variable !== null);
}

const hasNoDefault = (value: Value): boolean =>
  value.kind === 'variable' && (value.otherwise.kind === 'none' || hasNoDefault(value.otherwise));

function listUses(meaning: Meaning, { items, place }: Extract<Value, { kind: 'list' }>, context: Context): Use[] {
  const kept = items.slice(0, maxItems);
  const [only] = kept;
  if (kept.length === 1 && only) return usesOf(meaning, only, context);
  const setting = meaning.setting === 'URL' || meaning.setting === 'HOST' ? 'CLUSTER_NODES' : meaning.setting;
  const texts = kept.flatMap((item) => (item.kind === 'text' && item.text !== '' ? [item.text] : []));
  if (kept.length > 0 && texts.length === kept.length)
    return [
      {
        variable: null,
        means: meansOf({ ...meaning, setting }),
        fallback: texts.join(','),
        place,
        library: context.library,
      },
    ];
  return kept.flatMap((item) => (item.kind === 'variable' ? usesOf({ ...meaning, setting }, item, context) : []));
}

/** A fixed text in the form that its meaning has; null where it says nothing. */
function spoken(meaning: Meaning, given: string, context: Context): { meaning: Meaning; text: string } | null {
  const text = given.trim();
  const isSecret = meaning.setting === 'PASSWORD' || meaning.setting === 'SENTINEL_PASSWORD';
  if (text === '') return null;
  if (isSecret) return { meaning, text: given };
  switch (meaning.setting) {
    case 'URL':
      return addressIn(meaning, text, context);
    case 'HOST':
      return /\s/.test(text) ? null : { meaning, text };
    case 'DB':
      return /^\d+$/.test(text) ? { meaning, text } : null;
    case 'ENABLED':
    case 'TLS':
    case 'TLS_INSECURE':
      return /^(true|false|yes|no|on|off|1|0)$/i.test(text) ? { meaning, text } : null;
    default:
      return { meaning, text };
  }
}

/** Addresses are given as URLs: `localhost:6379` becomes `redis://localhost:6379`. */
function addressIn(
  meaning: Meaning,
  text: string,
  { library, isTls }: Context,
): { meaning: Meaning; text: string } | null {
  if (hasOptions(text)) return { meaning, text };
  // A web page may also be named after Redis, but isn't on its port. A client that is given one refuses it.
  if (library === null && /^https?:/i.test(text) && !/:6379(?:\/\d*)?$/.test(text)) return null;
  // `host:port:rack` belongs to others.
  if (/\s/.test(text) || /^[^:@/[\],]+:\d+:[^@/,]*$/.test(text)) return null;
  // Clients take `redis://` and `redis:///1` for this machine, and their manuals use that as the default.
  const bare = /^(rediss?:\/\/)(\/\d*)?$/.exec(text);
  if (bare !== null) return { meaning, text: `${bare[1]}localhost${bare[2] ?? ''}` };
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(text) || isTorn(text)) return { meaning, text };
  if (text.startsWith('/')) return { meaning, text: `unix://${text}` };
  if (text.includes(',')) return { meaning: { ...meaning, setting: 'CLUSTER_NODES' }, text };
  return { meaning, text: `${isTls ? 'rediss' : 'redis'}://${text.startsWith(':') ? `localhost${text}` : text}` };
}
