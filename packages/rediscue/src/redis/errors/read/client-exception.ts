import type { RowMatch } from '../match.ts';
import { errorRow } from '../table/index.ts';
import type { Entry } from './entry.ts';
import { sourceOf } from './source.ts';

/** Turbopack, webpack and Vite name a chunk after the package in it. */
const inChunk = String.raw`node_modules_|(?:vendor-chunks|\.vite/deps(?:_ssr)?)/`;
/** A frame in any package with Redis or Valkey in its name, or in PHP's extension. */
const inClient = new RegExp(
  String.raw`(?:(?:node_modules|-packages|gems|vendor_ruby|vendor|/share/php|/pkg/mod/[\w.]{1,40})[/\\]|${inChunk})` +
    String.raw`(?:@[\w-]{1,40}[/\\])?[@\w-]{0,40}(?:redis(?!cue|tribut|cover|play|patch)|valkey)|` +
    String.raw`\bat (?:redis\.clients|io\.lettuce|org\.redisson|StackExchange\.Redis)\.|: Redis(?:Cluster)?->`,
  'i',
);
/** A worker that is stopped was usually waiting in its client. */
const isNoFailure = /Interrupt|Cancell?ed|SystemExit|GeneratorExit|Shutdown|Terminate|SIG[A-Z]{3}|[a-z]Warning\b/;
/** Further out, a package only passes the exception on, as a session's middleware does. */
const innerFrames = 6;

/** In a bundle, a frame's file is the same for all code. The name of its module says whose it is. */
const ofBundler = /node_modules|vendor-chunks|webpack-runtime|runtime-webpack|\[turbopack\]/;
const inBundledModule = /webpack-internal:|\([\w-]{1,40}\)\/\.\/|\[project\]\//;

const isOwn = (frame: string): boolean =>
  !ofBundler.test(frame) && (inBundledModule.test(frame) || sourceOf([frame]).source !== null);

/** An exception that came out of a Redis client. One of the app's own callback doesn't. */
export function clientException({ message, causes, trace }: Entry): RowMatch | null {
  if (trace.length === 0) return null;
  const isPython = trace.some((frame) => /^\s*File "/.test(frame));
  const frames = (isPython ? trace.toReversed() : trace).slice(0, innerFrames);
  const at = frames.findIndex((frame) => inClient.test(frame));
  if (at === -1 || frames.slice(0, at).some(isOwn)) return null;
  const line = (causes.at(-1) ?? message).slice(0, 2000);
  const row = errorRow('client/exception');
  if (row === undefined || isNoFailure.test(line) || !/error|exception|panic/i.test(`${message} ${line}`)) return null;
  return { row, wording: '', line, isOnlyRedis: true };
}
