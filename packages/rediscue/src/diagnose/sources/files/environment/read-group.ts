import { readFileSync, statSync } from 'node:fs';
import { getBOMEncoding } from '../../../../common/files/text-file.ts';
import type { Address } from '../../../../common/network/address.ts';
import { rememberUnlessPath } from '../../../../common/secrets/known-secrets.ts';
import {
  type Environment,
  noParts,
  type Parts,
  type Problem,
  problem,
  readAddress,
  readDatabase,
  readParts,
  type Source,
  schemeOf,
  secretLeftover,
  type TlsFiles,
} from '../../../../redis/target/index.ts';
import { programWords, wordsOf } from '../settings/name-parts.ts';
import type { SourceOf } from './layers.ts';
import { type Group, type Setting, switchValue } from './names.ts';

/** A group with its values at hand. */
export interface Reader {
  group: Group;
  environment: Environment;
  sourceOf: SourceOf;
  value(setting: Setting): string | null;
  source(setting: Setting): Source | null;
}

export function readerOf(group: Group, environment: Environment, sourceOf: SourceOf): Reader {
  return {
    group,
    environment,
    sourceOf,
    value: (setting) => {
      const name = group.names.get(setting);
      return name === undefined ? null : (environment[name] ?? null);
    },
    source: (setting) => {
      const name = group.names.get(setting);
      const part = parts[setting];
      return name === undefined ? null : { ...sourceOf(name), ...(part && { part }) };
    },
  };
}

/** Settings that give one part of a target alone. */
const parts: Partial<Record<Setting, NonNullable<Source['part']>>> = {
  HOST: 'host',
  PORT: 'port',
  USERNAME: 'username',
  PASSWORD: 'password',
  PASSWORD_FILE: 'password',
  SENTINEL_PASSWORD: 'sentinelPassword',
  DB: 'database',
  TLS_CA_FILE: 'authority',
  TLS_CERT_FILE: 'certificate',
};

/**
 * A server by host, port, database and login, each in a variable of its own; null when neither host nor port is given.
 */
export function partsOfHost(reader: Reader): Parts | null {
  const { value, source, environment } = reader;
  const host = value('HOST');
  const port = value('PORT');
  // Kubernetes sets REDIS_PORT=tcp://… for a Service named redis, beside which no host was meant.
  if (host === null && (port === null || !/^\d+$/.test(port))) return null;
  // `WEB_UI_REDIS_PORT` alone may be the port of a tool for Redis.
  if (host === null && wordsOf(reader.group.use ?? '').some((word) => programWords.test(word))) return null;
  const from = source('HOST') ?? source('PORT');
  if (from === null) return null;
  // PHP's clients and others take the path of a socket, too.
  if (host?.startsWith('/')) return readParts(`unix://${host}`, from, environment);
  const scheme = schemeOf('server', switchOf(reader)?.on ?? false);
  const parts: Parts = {
    ...noParts,
    scheme,
    sources: sourcesOf(reader, ['HOST', 'PORT', 'DB', 'USERNAME', 'PASSWORD', 'PASSWORD_FILE']),
    problems: [],
  };
  parts.addresses = hostAddresses(host ?? 'localhost', port, reader, parts);
  const database = value('DB');
  if (database !== null) parts.database = readDatabase(database, 0, true, environment, parts.problems);
  const own = { port: source('PORT'), database: source('DB') };
  for (const entry of parts.problems) entry.place ??= (own[entry.part as keyof typeof own] ?? from).place;
  return parts;
}

function hostAddresses(
  host: string,
  port: string | null,
  { group, environment, source }: Reader,
  parts: Parts,
): Address[] {
  const name = source('HOST')?.name ?? group.names.get('HOST');
  const trimmed = host.trim();
  const isUrl = /^[a-z][a-z0-9+]*:\/\//i.test(trimmed);
  // Also read as a URL without a scheme, so that a password before the `@` never becomes a part of the host.
  if (isUrl || trimmed.includes('@')) {
    const inner = readParts(
      isUrl ? trimmed : `redis://${trimmed}`,
      parts.sources[0] ?? { kind: 'environment', name: null, place: null },
      environment,
    );
    parts.problems.push(
      problem(
        'invalid-url',
        'host',
        `${name} holds ${isUrl ? 'a whole URL' : 'a login too'}, where the name of a host belongs`,
        {
          position: 0,
          corrected: inner.addresses[0]?.host ?? null,
        },
      ),
    );
    return inner.addresses;
  }
  const isAddress = /^[0-9a-f:.]+$/i.test(trimmed) && trimmed.split(':').length > 2;
  const { address, problems } = readAddress(
    { text: isAddress ? `[${trimmed}]` : trimmed, at: 0 },
    6379,
    environment,
    true,
  );
  parts.problems.push(...problems);
  if (address === null) return [];
  if (!isAddress && /:\d+$/.test(trimmed))
    parts.problems.push(
      problem('invalid-url', 'host', `${name} holds a port, which belongs into a variable of its own`, {
        position: trimmed.lastIndexOf(':'),
        corrected: address.host,
      }),
    );
  if (port === null) return [address];
  const number = readAddress({ text: `x:${port.trim()}`, at: -2 }, 6379, environment, true);
  const linked = /^tcp:\/\/[^/]*:(\d+)\/?$/.exec(port)?.[1];
  if (linked !== undefined)
    parts.problems.push(
      problem(
        'invalid-url',
        'port',
        `${source('PORT')?.name ?? 'the port'} is the address of a service, ` +
          'as Kubernetes and Docker links set it, and not a number',
        { position: 0, text: port, corrected: linked },
      ),
    );
  else parts.problems.push(...number.problems);
  return [{ host: address.host, port: Number(linked ?? number.address?.port ?? 6379) }];
}

/** The variables of these settings that have a value, in this order. */
export function sourcesOf(reader: Reader, wanted: readonly Setting[]): Source[] {
  return wanted.flatMap((setting) => reader.source(setting) ?? []);
}

/** The TLS switch and the variable that sets it. */
export function switchOf({ value, source }: Reader): { on: boolean; source: Source } | null {
  const on = switchValue(value('TLS') ?? undefined);
  const from = source('TLS');
  return on === null || from === null ? null : { on, source: from };
}

const maxPasswordBytes = 65_536;

/** The password that the group sets outside a URL. The last line break of a password file isn't part of it. */
export function passwordOf({ value, source, environment }: Reader, problems: Problem[]): string | null {
  const given = value('PASSWORD');
  const place = (source('PASSWORD') ?? source('PASSWORD_FILE'))?.place ?? null;
  if (given !== null) {
    problems.push(...secretLeftover('password', given, null, environment).map((entry) => ({ ...entry, place })));
    return given;
  }
  const file = value('PASSWORD_FILE');
  if (file === null) return null;
  try {
    // A pipe or a device could be waited for without end.
    const found = statSync(file);
    if (!found.isFile() || found.size > maxPasswordBytes)
      throw Object.assign(new Error('no password file'), { code: 'no regular file of at most 64 KiB' });
    const bytes = readFileSync(file);
    // Applications read it as UTF-8, and send a mark with the password.
    const password = bytes.toString('utf8').replace(/\r?\n$/, '');
    if (getBOMEncoding(bytes) !== null)
      problems.push(
        problem('altered-value', 'password', `it also gets the byte-order mark at the beginning of ${file}`, {
          corrected: 'as UTF-8 without a byte-order mark',
          place,
        }),
      );
    problems.push(...secretLeftover('password', password, null, environment).map((entry) => ({ ...entry, place })));
    return password;
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? 'unreadable';
    rememberUnlessPath(file);
    problems.push(
      problem('unset-variable', 'password', `the password's file ${file} cannot be read (${code})`, {
        text: file,
        place,
      }),
    );
    return null;
  }
}

export function tlsFilesOf({ value, environment }: Reader): Partial<TlsFiles> {
  const files: Partial<TlsFiles> = {};
  const put = (
    key: 'authorityFile' | 'certificateFile' | 'keyFile' | 'extraAuthorityFile',
    path: string | null | undefined,
  ) => {
    if (path) files[key] = path;
  };
  put('authorityFile', value('TLS_CA_FILE'));
  put('certificateFile', value('TLS_CERT_FILE'));
  put('keyFile', value('TLS_KEY_FILE'));
  if (switchValue(value('TLS_INSECURE') ?? undefined)) files.insecure = true;
  put('extraAuthorityFile', environment.NODE_EXTRA_CA_CERTS);
  return files;
}
