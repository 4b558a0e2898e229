import { type Parts, type Problem, readParts, type Source, schemeOf } from '../../../../redis/target/index.ts';
import { partsOfName } from '../settings/name-parts.ts';
import { isReadOnlyUse } from './names.ts';
import { partsOfHost, passwordOf, type Reader, sourcesOf, switchOf } from './read-group.ts';
import { isSameServer, sharesHost } from './same-server.ts';

/**
 * The host, port and credentials of a group that also has a URL, as a separate declaration. If both mean the same
 * server, missing parts come from the URL. Null if none of them is set.
 */
function partsBesideUrl(url: Parts, reader: Reader): Parts | null {
  const host = reader.value('HOST') === null ? null : partsOfHost(reader);
  const port = Number(reader.value('PORT') ?? Number.NaN);
  const isSame = host === null || isSameServer(host, url) || (Number.isNaN(port) && sharesHost(host, url));
  if (!isSame) return host;
  const movesPort = host === null && url.scheme.kind === 'server' && Number.isInteger(port) && port > 0 && port < 65536;
  const sources = sourcesOf(reader, [
    ...(host ? (['HOST'] as const) : []),
    ...(host || movesPort ? (['PORT'] as const) : []),
    'USERNAME',
    'PASSWORD',
    'PASSWORD_FILE',
  ]);
  if (sources.length === 0) return null;
  return {
    ...url,
    addresses: movesPort ? url.addresses.map((address) => ({ ...address, port })) : url.addresses,
    username: reader.value('USERNAME') ?? url.username,
    password: passwordOf(reader, []) ?? url.password,
    hideUsername: false,
    sources,
    problems: [],
  };
}

/** Every server that the group declares, by precedence: URL, Sentinels, cluster nodes, host and port. */
export function formsOf(reader: Reader): Parts[] {
  const url = partsOfUrl(reader);
  const forms = [
    url,
    partsOfList(reader, 'SENTINELS'),
    partsOfList(reader, 'CLUSTER_NODES'),
    url === null ? partsOfHost(reader) : partsBesideUrl(url, reader),
  ];
  const { use } = reader.group;
  return forms
    .filter((parts) => parts !== null)
    .map((parts) => ({ ...parts, use: isReadOnlyUse(use) ? 'read' : use, readOnly: isReadOnlyUse(use) }));
}

/** The connection that the group declares; null if it names no server. */
export const partsOfGroup = (reader: Reader): Parts | null => formsOf(reader)[0] ?? null;

function partsOfUrl(reader: Reader): Parts | null {
  const { group, environment, value, source } = reader;
  const url = value('URL');
  const from = source('URL');
  if (url === null || from === null) return null;
  // A web address under a name such as CACHE_REDIS_URL is another service's; under REDIS_URL itself it is a mistake.
  if (group.use !== null && /^\s*["']?https?:/i.test(url)) return null;
  const named = partsOfName(from.name ?? '');
  if (named?.isAddress && !/^\s*["']?([a-z][a-z0-9+.-]*:\/\/|[./])/i.test(url))
    return partsOfAddress(url, from, reader);
  const parts = placed(readParts(url, from, environment), from);
  // Frameworks add their own parts after the server: the name of a stream, a prefix.
  const isOfFramework = partsOfName(group.names.get('URL') ?? '') === null;
  const isTopic = ({ kind, part }: Problem) => isOfFramework && kind === 'invalid-url' && part === 'database';
  // Without a scheme, the switch alone says whether TLS is used.
  const on = /^[^@/]*:\/|^\s*["']?[./]/.test(url) ? null : switchOf(reader)?.on;
  return {
    ...parts,
    scheme: on ? schemeOf('server', on) : parts.scheme,
    problems: parts.problems.filter((entry) => !isTopic(entry)),
  };
}

/** `host:port` without a scheme, as Go's clients take it. Several of them are the nodes of a cluster. */
function partsOfAddress(text: string, from: Source, reader: Reader): Parts {
  const scheme = schemeOf(text.includes(',') ? 'cluster' : 'server', switchOf(reader)?.on ?? false);
  const host = text.trim().startsWith(':') ? 'localhost' : '';
  const parts = placed(readParts(`${scheme.name}://${host}${text.trim()}`, from, reader.environment), from);
  return { ...parts, problems: parts.problems.map((entry) => ({ ...entry, position: null })) };
}

const placed = (parts: Parts, from: Source): Parts => ({
  ...parts,
  problems: parts.problems.map((entry) => ({ ...entry, place: entry.place ?? from.place })),
});

function partsOfList(reader: Reader, setting: 'SENTINELS' | 'CLUSTER_NODES'): Parts | null {
  const text = reader.value(setting);
  const from = reader.source(setting);
  if (text === null || from === null) return null;
  const scheme = schemeOf(setting === 'SENTINELS' ? 'sentinel' : 'cluster', switchOf(reader)?.on ?? false);
  // Lists are written with commas, semicolons, spaces or as JSON, with or without schemes.
  const hosts = (nodesInJson(text) ?? text.split(/[\s,;[\]"']+/))
    .map((entry) => entry.replace(/^[a-z]+:\/\//i, '').replace(/\/.*$/, ''))
    .filter((entry) => entry !== '');
  const port = setting === 'SENTINELS' ? reader.value('SENTINEL_PORT') : null;
  const [only = ''] = hosts;
  if (port !== null && hosts.length === 1 && !only.includes(':')) hosts[0] = `${only}:${port}`;
  const list = `${scheme.name}://${hosts.join(',')}${setting === 'SENTINELS' ? `/${primaryName(reader)}` : ''}`;
  const parts = placed(readParts(list, from, reader.environment), from);
  return { ...parts, problems: parts.problems.map((entry) => ({ ...entry, position: null })) };
}

/** `[{"host": "10.0.0.1", "port": 26379}]`; Directus writes `json:` before it. */
function nodesInJson(text: string): string[] | null {
  const json = /^\s*(?:json:)?\s*(\[\s*\{.*\})\s*\]\s*$/s.exec(text)?.[1];
  try {
    const nodes: unknown = json === undefined ? null : JSON.parse(`${json}]`);
    if (!Array.isArray(nodes) || !nodes.every((node) => typeof node?.host === 'string')) return null;
    return nodes.map(({ host, port }) => (port === undefined ? host : `${host}:${port}`));
  } catch {
    return null;
  }
}

/** Sentinel's own manual calls the primary `mymaster`, and clients default to it. */
const primaryName = ({ value }: Reader): string => encodeURIComponent(value('SENTINEL_NAME') ?? 'mymaster');
