import { isStringifiedNothing, placeholderIn, variableIn } from '../../common/secrets/placeholder.ts';
import { type Environment, unexpanded } from './address.ts';
import { buildTarget, noParts, type Parts, type Problem, problem, type Source, shownName } from './build.ts';
import { readDatabase, readHosts, readSocket } from './location.ts';
import { type Login, readLogin } from './login.ts';
import { type Options, readOptions } from './options.ts';
import { hasOptions, readOptionsText, tlsOptionIn } from './options-text.ts';
import { maskedWithEscapes, render } from './render.ts';
import { nearestScheme, plainServer, type Scheme, schemeNamed } from './schemes.ts';
import { type Split, split } from './split.ts';
import type { Target } from './types.ts';

/**
 * Reads a target of any form. Never throws: what is wrong is in `fact.problems`, with the position in the raw text, and
 * the target holds what was most likely meant. `environment` is only used to check whether an unexpanded `${NAME}` has
 * a value.
 */
export function parseTarget(raw: string, source: Source, environment: Environment = {}): Target {
  const parts = readParts(raw, source, environment);
  for (const entry of parts.problems) entry.place ??= source.place;
  return buildTarget(parts);
}

/**
 * The URL of a cluster of two hundred nodes is shorter; what is longer is a torn file, and each of its parts would be a
 * problem.
 */
const maxTargetLength = 16 * 1024;

/** The same, before it is made a target. */
export function readParts(raw: string, source: Source, environment: Environment): Parts {
  const problems: Problem[] = [];
  const { text, offset } = unwrapped(raw, source, problems);
  const base: Parts = { ...noParts, scheme: plainServer, sources: [source], problems };
  const whole = wholeIsNothing(text, offset, environment);
  if (whole !== null) return { ...base, problems: [...problems, whole] };
  if (text.length > maxTargetLength)
    return {
      ...base,
      problems: [
        ...problems,
        problem('invalid-url', 'url', `a target of more than ${maxTargetLength} characters is none`, { position: 0 }),
      ],
    };
  if (hasOptions(text)) {
    const parts = readOptionsText(text, offset, environment);
    const sources = [{ ...source, tlsOption: tlsOptionIn(text) }];
    return { ...base, ...parts, sources, problems: [...problems, ...(parts.problems ?? [])] };
  }
  const { scheme, rest, at } = readScheme(text, offset, source, problems);
  const cut = split(rest, at, scheme.kind === 'unix');
  const isTyped = source.kind === 'argument';
  const login = readLogin(cut.userinfo, cut.reservedAt, environment, isTyped);
  const options = readOptions(cut.query?.text ?? null);
  problems.push(...login.problems);
  const where = scheme.kind === 'unix' ? readSocket(cut, problems) : readHosts(cut, scheme, environment, problems);
  // Lettuce has the database in the path, and the primary's name in an option or after `#`.
  const named = options.primaryName ?? (cut.fragment || null);
  if (scheme.kind === 'sentinel' && named !== null && /^\/?\d{0,9}$/.test(cut.path.text)) {
    where.database = where.primaryName === null ? null : Number(where.primaryName);
    where.primaryName = named;
  }
  const parts: Parts = {
    ...base,
    ...(cut.query && { sources: [{ ...source, hasQuery: true }] }),
    scheme,
    ...where,
    primaryName: where.primaryName ?? options.primaryName,
    username: login.username ?? options.username,
    password: login.password ?? options.password,
    hideUsername: login.hideUsername,
    database: where.database ?? databaseOption(options, cut, problems),
    sentinelCredentials: options.sentinelCredentials,
    tls: options.tls,
  };
  if (scheme.kind === 'sentinel' && parts.primaryName === null)
    problems.push(
      problem(
        'invalid-url',
        'primary-name',
        'a Sentinel target ends in the name of the primary that Sentinel watches',
        { position: cut.path.at },
      ),
    );
  judgeTlsOptions(parts, options, problems);
  // Our own commands name a user without its password. A corrected URL would drop that name, which may be a secret.
  if (!(isTyped && login.hideUsername)) correct(parts, login, problems);
  return parts;
}

/** White space and quotation marks around a value belong to the file that it came from, not to the URL. */
function unwrapped(raw: string, source: Source, problems: Problem[]): { text: string; offset: number } {
  let text = raw.trim();
  let offset = raw.length - raw.trimStart().length;
  if (raw !== text && source.kind !== 'argument')
    problems.push(
      problem(
        'invalid-url',
        'url',
        raw.endsWith('\r')
          ? 'the file has Windows line ends, and the carriage return at the end belongs to the URL'
          : 'there is white space around the URL',
        { position: offset === 0 ? text.length : 0, tolerated: true },
      ),
    );
  if (/^[“”„‟‘’‚‛«»].*[“”‟‘’‛«»]$/s.test(text)) {
    problems.push(
      problem(
        'invalid-url',
        'url',
        'it is in typographic quotes, as a chat or a text processor makes them, ' +
          'and they are part of the value; write `"`',
        { position: offset, text: text[0] ?? null },
      ),
    );
    text = text.slice(1, -1);
    offset += 1;
  }
  if (/^(["']).*\1$/s.test(text) && text.length > 1) {
    problems.push(
      problem('invalid-url', 'url', 'the quotation marks are part of the value, so remove them', {
        position: offset,
        text: null,
      }),
    );
    text = text.slice(1, -1);
    offset += 1;
  }
  return { text, offset };
}

function wholeIsNothing(text: string, position: number, environment: Environment): Problem | null {
  if (text === '') return problem('invalid-url', 'url', 'the target is empty', { position });
  if (text.includes('://') || text.includes('@')) return null;
  const variable = variableIn(text);
  if (variable === text)
    return problem('unexpanded-variable', 'url', unexpanded('target', variable, environment), {
      position,
      text: variable,
    });
  if (isStringifiedNothing(text))
    return problem(
      'unset-variable',
      'url',
      `the target is the text \`${text}\`, which a program writes where a variable has no value`,
      { position, text },
    );
  if (placeholderIn(text) !== null && !text.includes(':') && /ur[il]/i.test(text))
    return problem('placeholder', 'url', `the target is still the placeholder \`${text}\``, { position, text });
  return null;
}

/** `redis:://host`, `redis//host`, `redis:\\\\host`, `redis:/10.0.0.1`. */
const torn = /^([a-z][a-z0-9+-]*)(?=[\s:;/\\]{2})[\s:;]*[/\\][:/\\]*(?!\d*$)(?=[\w.[])/i;

/** A scheme of Redis, and something like `://`. */
export function isTorn(text: string): boolean {
  const name = torn.exec(text)?.[1];
  return name !== undefined && !/^[a-z]+:\/\//i.test(text) && schemeNamed(name.toLowerCase()) !== undefined;
}

function readScheme(
  text: string,
  offset: number,
  source: Source,
  problems: Problem[],
): { scheme: Scheme; rest: string; at: number } {
  const full = /^([a-z][a-z0-9+.-]*):\/\//i.exec(text);
  if (full) {
    const name = (full[1] ?? '').toLowerCase();
    const scheme = schemeNamed(name);
    if (scheme === undefined)
      problems.push(
        problem('invalid-url', 'scheme', `\`${name}\` is unknown, use redis:// or rediss://`, {
          position: offset,
          text: name,
        }),
      );
    const rest = text.slice(full[0].length);
    const at = offset + full[0].length;
    const second = /^([a-z]+):\/\//i.exec(rest)?.[1]?.toLowerCase();
    // Code writes a scheme before a variable that has one.
    if (second !== undefined && schemeNamed(second)) {
      problems.push(problem('invalid-url', 'scheme', 'there are two schemes', { position: at, text: second }));
      return readScheme(rest, at, source, problems);
    }
    return { scheme: scheme ?? nearestScheme(name), rest, at };
  }
  const unix = schemeNamed('unix') ?? plainServer;
  // `//host:port` is a URL without its scheme, and no path.
  if (/^\/\/[^/]+:\d+/.test(text)) return readScheme(text.slice(2), offset + 2, source, problems);
  if (/^\.{0,2}\//.test(text)) return { scheme: unix, rest: text, at: offset };
  if (/^unix:\//i.test(text)) return { scheme: unix, rest: text.slice(5), at: offset + 5 };
  const slash = /^([a-z][a-z0-9+-]*):\/?(?![\d/:;\\])/i.exec(text) ?? torn.exec(text);
  const scheme = slash && schemeNamed((slash[1] ?? '').toLowerCase());
  if (slash && scheme) {
    problems.push(
      problem('invalid-url', 'scheme', `after \`${slash[1]}\` belongs \`://\``, {
        position: offset + (slash[1]?.length ?? 0),
      }),
    );
    return { scheme, rest: text.slice(slash[0].length), at: offset + slash[0].length };
  }
  if (source.kind !== 'argument')
    problems.push(
      problem('invalid-url', 'scheme', 'the scheme is missing; some clients refuse a URL without one', {
        position: offset,
        tolerated: true,
      }),
    );
  return { scheme: plainServer, rest: text, at: offset };
}

function databaseOption(options: Options, cut: Split, problems: Problem[]): number | null {
  if (options.database === null) return null;
  return readDatabase(options.database, cut.query?.at ?? 0, true, {}, problems);
}

function judgeTlsOptions({ scheme, tls }: Parts, { tlsSwitch }: Options, problems: Problem[]): void {
  const files = ['authorityFile', 'certificateFile', 'keyFile'] as const;
  if (tlsSwitch !== null && tlsSwitch.on !== scheme.tls)
    problems.push(
      problem(
        'tls-conflict',
        'switch',
        `the option \`${tlsSwitch.name}\` says ${tlsSwitch.on ? 'TLS' : 'plain text'}, the scheme ` +
          `\`${scheme.name}\` the opposite`,
        {
          text: tlsSwitch.name,
        },
      ),
    );
  else if (!scheme.tls && scheme.kind !== 'unix' && files.some((file) => tls[file] !== undefined))
    problems.push(
      problem('tls-conflict', 'scheme', `options name TLS files, the scheme \`${scheme.name}\` is plain text`, {
        text: scheme.name,
      }),
    );
}

/** Gives every problem of form the whole declaration as it should be. */
function correct(parts: Parts, login: Login, problems: Problem[]): void {
  if (parts.addresses.length === 0 && parts.path === null) return;
  const corrected = login.escape
    ? render({
        ...parts,
        scheme: parts.scheme.name,
        username: login.hideUsername ? null : parts.username,
        password: parts.password === null ? '***' : maskedWithEscapes(parts.password),
      })
    : shownName(
        parts.scheme.kind === 'sentinel' && parts.primaryName === null ? { ...parts, primaryName: 'mymaster' } : parts,
      );
  // A text that long is torn: thousands of problems would each repeat it.
  if ((corrected?.length ?? 0) <= 4_000)
    for (const entry of problems) if (entry.kind === 'invalid-url') entry.corrected ??= corrected;
}
