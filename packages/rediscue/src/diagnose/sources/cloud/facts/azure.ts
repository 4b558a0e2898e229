import { cache } from './azure/cache.ts';
import { containerApp } from './azure/container-app.ts';
import type { Keeper } from './collected.ts';
import { at, type Json, text } from './json.ts';

const versionStates = new Map<unknown, 'enabled' | 'disabled'>([
  [true, 'enabled'],
  [false, 'disabled'],
]);

/** Reads one document of Azure, as `az … --output json` prints it; false if its kind is unknown. */
export function azure(document: Json, into: Keeper): boolean {
  const type = (
    text(document, 'type') ??
    /\/providers\/([^/]+\/[^/]+)\/[^/]+$/.exec(text(document, 'id') ?? '')?.[1] ??
    ''
  ).toLowerCase();
  const host = text(document, 'hostName') ?? text(document, 'properties', 'hostName');
  if (
    /^microsoft\.cache\/redis(enterprise)?$/.test(type) ||
    (host !== null && /\.(redis\.cache\.windows|redisenterprise\.cache\.azure|redis\.azure)\.net$/i.test(host))
  )
    return cache(document, host, into);
  if (type === 'microsoft.app/containerapps') return containerApp(document, into);
  const primaryKey = text(document, 'primaryKey');
  if (primaryKey !== null && 'secondaryKey' in document)
    return into.keepPasswords(primaryKey, text(document, 'secondaryKey') ?? primaryKey);
  return vaultSecret(document, into);
}

/** `az keyvault secret show`, and each entry of `list` and `list-versions`. */
function vaultSecret(document: Json, into: Keeper): boolean {
  const id = /^https?:\/\/([^./]+)\.[^/]+\/secrets\/([^/]+)(?:\/([^/]+))?$/i.exec(text(document, 'id') ?? '');
  if (!id) return false;
  const [, vault = '', name = '', version] = id;
  const state = versionStates.get(at(document, 'attributes', 'enabled')) ?? 'unknown';
  return into.keep('secrets', {
    provider: 'azure',
    name,
    store: { kind: 'vault', name: vault, group: null },
    expiresAt: timeOf(at(document, 'attributes', 'expires') ?? at(document, 'attributes', 'exp')),
    versions: version === undefined ? [] : [{ version, state }],
    value: text(document, 'value'),
  });
}

/** The API counts seconds, and az writes a date. */
function timeOf(given: unknown): string | null {
  const ms = typeof given === 'number' ? given * 1000 : Date.parse(String(given));
  return Number.isNaN(ms) || Math.abs(ms) > 8e15 ? null : new Date(ms).toISOString();
}
