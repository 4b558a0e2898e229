import { dirname } from 'node:path/posix';
import { parse } from '../code/syntax/parser.ts';
import { calledPath } from '../code/syntax/tree.ts';
import type { Files, Use } from '../reading.ts';
import { linesOf } from '../settings/index.ts';
import { grammar } from './language.ts';

/** A Gemfile: what an application brings along connects by itself. */
export const isGemfile = (path: string): boolean => /(^|\/)(Gemfile|gems\.rb)$/.test(path);

/** Its connection is set as a whole, though no file shows to what. */
const isSet = (text: string): boolean => /\bSidekiq\b/.test(text) && /\.redis\s*=\s*[^\s={~]/.test(text);
const jobs = /\bSidekiq::(Job|Worker)\b|queue_adapter\s*=\s*:sidekiq\b/;

/**
 * Sidekiq without a word about Redis reads `REDIS_URL`, and then takes this machine's server. It counts where a job of
 * the application shows that it is used, and nothing in the files sets its connection.
 */
export function impliedUses(
  gemfiles: readonly string[],
  sources: readonly string[],
  told: readonly Use[],
  files: Files,
): Use[] {
  return gemfiles.flatMap((gemfile): Use | [] => {
    const folder = dirname(gemfile);
    const isWithin = (path: string) => folder === '.' || path.startsWith(`${folder}/`);
    const text = files.text(gemfile);
    if (!text?.includes('sidekiq') || told.some(({ library, place }) => library === 'sidekiq' && isWithin(place.file)))
      return [];
    const offset = gemOffset(text);
    const own = sources.filter(isWithin).map((path) => files.text(path) ?? '');
    if (offset === null || !own.some((source) => jobs.test(source)) || own.some(isSet)) return [];
    return {
      variable: 'REDIS_URL',
      means: 'REDIS_QUEUE_URL',
      fallback: 'redis://localhost:6379',
      place: linesOf(gemfile, text).at(offset),
      library: 'sidekiq',
    };
  });
}

/** The offset of `gem 'sidekiq'` in code, and not in a string or comment. */
function gemOffset(text: string): number | null {
  const { calls } = parse('Gemfile', text.slice(0, 100_000), grammar);
  for (const call of calls) {
    const name = calledPath(call) === 'gem' ? call.given[0]?.value : undefined;
    if (name?.kind === 'text' && /^sidekiq(?:-pro|-ent)?$/.test(name.text)) return name.from;
  }
  return null;
}
