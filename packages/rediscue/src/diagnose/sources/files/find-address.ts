import { resolve } from 'node:path';
import { isLoopback } from '../../../common/network/own-machine.ts';
import type { LoggedAddress } from '../../../facts/index.ts';
import { hostAndPort } from '../../../redis/errors/used-address.ts';
import { isCopyName, isOwnSource, isTemplateName } from './path-kinds.ts';
import { filesIn } from './project/files.ts';
import type { Files } from './reading.ts';

type Lines = LoggedAddress['lines'];

const maxLines = 3;
/** Longer lines are data or generated code. */
const maxLength = 500;
/** No application takes its address from these. */
const unused =
  /\.(?:log(?:\.\d+)?|out|md|rst|txt|lock|map|svg|png|jpe?g|gif|pdf|rdb|aof)$|-lock\.\w+$|[._](?:test|spec)\./i;
const document = /^(?:readme|change(?:s|log))$|\.(?:markdown|mdx|adoc|rdoc|pod|textile|ipynb)$/i;
const comment = /^\s*(?:#|\/\/|\/?\*|;|--\s|<!--)/;
/** `|| 'localhost'`, `getenv('HOST', '127.0.0.1')`, `${HOST:-localhost}`. */
const fallback = /(?:(?:\|\||\?[?:]|\bor|,)\s*['"]|\w:-?)(?:localhost|127\.0\.0\.1)['"}]/;
/** `'redis://'` and `'redis:///1'` mean the client's default. */
const withoutHost = /[=:(,]\s*(['"])redis:\/\/(?:\/\d+)?\1\s*(?:[,)]|$)/m;
const redisName = /redis|valkey/i;

/** For each address, the lines of a project that have it. `log` is the file that named them. */
export function findAddresses(folder: string, addresses: readonly string[], log: string, stop: () => boolean): Lines[] {
  const files = filesIn(folder, { stop });
  const paths = files.paths.filter((path) => resolve(folder, path) !== resolve(folder, log));
  return addresses.map((address) => {
    const lines = linesWith(address, { paths, text: files.text });
    return lines.length === 0 && files.isCutShort ? null : lines;
  });
}

/** The lines that have an address, the most likely first. */
export function linesWith(address: string, files: Pick<Files, 'paths' | 'text'>): NonNullable<Lines> {
  const rank = ranker(address);
  const found = files.paths.filter(isInUse).flatMap((file) => {
    const text = files.text(file) ?? '';
    if (rank(text) < 1) return [];
    return text.split('\n').flatMap((line, index) => {
      const score = line.length > maxLength || comment.test(line) ? 0 : rank(line);
      return score === 0 ? [] : [{ place: { file, line: index + 1 }, namesRedis: redisName.test(line), score }];
    });
  });
  return found
    .toSorted((a, b) => b.score - a.score || Number(b.namesRedis) - Number(a.namesRedis))
    .slice(0, maxLines)
    .map(({ place, namesRedis }) => ({ place, namesRedis }));
}

/** Whether an application may take a setting from this file. */
export function isInUse(path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return isOwnSource(path) && !unused.test(name) && !document.test(name) && !isTemplateName(name) && !isCopyName(name);
}

const word = (pattern: string): RegExp => new RegExp(`(?<![\\w.-])(?:${pattern})(?![\\w-]|\\.\\w)`, 'i');

/**
 * How well a text matches the address: 2 with all of it, 1 with the part that sets it apart, 0 not at all. A part that
 * counts only in a file that has more of the address gets a half.
 */
function ranker(address: string): (text: string) => number {
  const named = hostAndPort(address);
  if (named === null) return (text) => (text.includes(address) ? 2 : 0);
  const { host, port } = named;
  const isLocal = isLoopback(host);
  const name = isLocal ? String.raw`localhost|127\.0\.0\.1|::1` : RegExp.escape(host);
  const hasHost = word(name);
  const hasPort = word(String(port));
  // A name such as `redis` is also a package, a key and a variable. It counts only where a host is expected.
  const asHost = new RegExp(String.raw`(?:(?://|@)|(?:host|addr|server)\w*\W{1,5})(?:${name})(?![\w.-])`, 'i');
  const inUrl = new RegExp(String.raw`(?:redis|valkey)s?://(?:\S*@)?(?:${name})(?![\w.:-])`, 'i');
  const isWord = !isLocal && /^[a-z]+$/i.test(host);
  const whole = word(String.raw`(?:${name})\]?:${port}`);
  const withPort = new RegExp(String.raw`(?:${name}):\d+(?!\w*@)`, 'gi');
  const isUsualPort = port === null || port === 6379 || port === 5672;
  return (text) => {
    if (port !== null && (isWord ? whole.test(text) : hasHost.test(text) && hasPort.test(text))) return 2;
    if (port === 6379 && inUrl.test(text)) return 2;
    if (isLocal && port === 6379 && withoutHost.test(text)) return 1;
    if (port === 5672 && text.includes('amqp://')) return 1;
    if (!isLocal && (isWord ? asHost : hasHost).test(port === null ? text : text.replace(withPort, ''))) return 1;
    if (!isLocal) return !isUsualPort && hasPort.test(text) ? 0.5 : 0;
    // Many things are on localhost, and many on the usual port.
    if (port === 6379) return Number(redisName.test(text) && fallback.test(text));
    return Number(!isUsualPort && hasPort.test(text));
  };
}
