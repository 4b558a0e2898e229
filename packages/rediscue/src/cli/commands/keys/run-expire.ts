import { hasConsent } from '../../../common/consent.ts';
import { dayMs } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { plural } from '../../../common/plural.ts';
import type { ExpireResult } from '../../../data/keys/index.ts';
import { shortenExpiryStep } from '../../../run/operations/shorten-expiry.ts';
import { performStep } from '../../../run/single-step.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { withVerdict } from '../../run/guarded.ts';
import type { expireOptions } from './change-options.ts';
import { matchedBy } from './matched.ts';
import { percent } from './percent.ts';

const nothing: ExpireResult = { shortened: 0, left: 0, failed: 0, firstFailure: null };
/** A century. */
const longestMs = 36_525 * dayMs;

export async function runExpire(
  { arguments: [pattern = '', text], options }: Call<typeof expireOptions>,
  world: World,
): Promise<Outcome> {
  if (options.in === undefined) throw errors.missingValue({ option: '--in', value: '1d' });
  const withinMs = durationOf('--in', options.in, 1, longestMs);
  const jitter = percent('--jitter', options.jitter, 0);
  const { target, database, keys, bytes, text: plan } = await matchedBy(pattern, text, world);
  const document = (done: ExpireResult, run: string | null) =>
    jsonText({ schema: 1, pattern, target: target.fact.name, database, withinMs, keys, bytes, ...done, run });
  const question = `Let ${plural(keys, 'key')} expire within ${options.in}?`;
  const refusal = errors.noConsent({ what: `keys of ${target.fact.name}` });
  const isIdle = keys === 0 || options['dry-run'];
  const preview = keys === 0 ? plan : `${plan}\nWithout --dry-run, all of them expire within ${options.in}. `;
  if (isIdle || !(await hasConsent(`${plan}\n${question}`, options, refusal, world)))
    return {
      status: 0,
      stdout: options.json ? document(nothing, null) : `${isIdle ? preview : ''}Nothing was changed.\n`,
    };
  const how = { within: options.in, withinMs, jitter };
  const operation = shortenExpiryStep({ pattern, database, keys, ...how });
  const { id, data, verdict } = await performStep({ runbook: 'shorten-expiry', operation, target, named: text }, world);
  const total = data as unknown as ExpireResult;
  const lines = [
    `${plural(total.shortened, 'key')} now ${total.shortened === 1 ? 'expires' : 'expire'} within ${options.in}.`,
    ...(total.left === 0 ? [] : [`${plural(total.left, 'key')} already had a shorter TTL.`]),
    ...(total.failed === 0
      ? []
      : [`The server refused ${plural(total.failed, 'command')}. First error: ${total.firstFailure}`]),
    ...(id === null || total.shortened === 0 ? [] : [`To undo this: rediscue run undo ${id}`]),
  ];
  const stdout = options.json ? document(total, id) : `${lines.join('\n')}\n`;
  return withVerdict({ status: total.failed === 0 ? 0 : 1, stdout }, verdict);
}
