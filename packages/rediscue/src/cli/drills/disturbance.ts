import { jsonText } from '../../common/json-text.ts';
import { milliseconds, plural } from '../../common/text/layout.ts';
import type { DisturbanceDocument } from '../../verify/drills/contract.ts';
import type { Measurement } from '../../verify/drills/measure.ts';
import type { Outcome, World } from '../command.ts';
import { sentences } from '../sentences.ts';
import { waitLines } from '../stack/wait-text.ts';

/** Limits of a drill. Without a limit: infinite. */
export interface Limits {
  outageMs: number;
  lostWrites: number;
  twoPrimariesMs: number;
}

/** A network that is cut for a second or more stops writes for longer. */
const uncutMs = 500;

interface About extends Pick<DisturbanceDocument, 'target' | 'fault' | 'from'> {
  limits: Limits;
  /** A client was cut off together with the servers. */
  isSeenInside: boolean;
  json: boolean;
}

type Result = Pick<DisturbanceDocument, 'outageMs' | 'lost' | 'twoPrimariesMs' | 'healedMs'>;

/** What went wrong, or exceeded a limit: one sentence each. */
export function failuresOf({ outageMs, lost, twoPrimariesMs, healedMs }: Result, limits: Limits): string[] {
  const over = (limit: number, text: string) => (limit === 0 ? '' : `, which is over the limit of ${text}`);
  const problems: [boolean, string][] = [
    [
      outageMs > limits.outageMs,
      `No server accepted writes for ${milliseconds(outageMs)}${over(limits.outageMs, milliseconds(limits.outageMs))}.`,
    ],
    [
      lost > limits.lostWrites,
      `Lost writes: ${lost.toLocaleString('en-US')}${over(limits.lostWrites, String(limits.lostWrites))}.`,
    ],
    [
      twoPrimariesMs > limits.twoPrimariesMs,
      `Two servers accepted writes at once for ${milliseconds(twoPrimariesMs)}` +
        `${over(limits.twoPrimariesMs, milliseconds(limits.twoPrimariesMs))}.`,
    ],
    [healedMs === null, 'Not all servers are healthy again. Find out why: rediscue diagnose'],
  ];
  return problems.flatMap(([isWrong, text]) => (isWrong ? [text] : []));
}

/** Nobody else takes over from a primary that apps still reach. */
const notTakenOver = (servers: string, outageMs: number): string =>
  outageMs < uncutMs
    ? `Cutting the network of ${servers} had no effect: apps could still write.`
    : `No other server became the primary while the network of ${servers} was cut.`;

const outageText = (ms: number): string =>
  ms === 0 ? 'Writes never stopped.' : `No server accepted writes for ${milliseconds(ms)}.`;

/** For the history. */
export const foundOf = ({ outageMs, lost }: Pick<Result, 'outageMs' | 'lost'>, [first]: readonly string[]) => ({
  summary: first ?? outageText(outageMs),
  ...{ recoveryMs: outageMs, lostWrites: lost },
});

/** What a drill measured, for a person or a program, and for the history. */
export function disturbanceResult(
  { after: healedMs, ...measured }: Measurement<number | null>,
  { target, fault, from, limits, isSeenInside, json }: About,
  world: World,
): { outcome: Outcome; found: { summary: string; recoveryMs: number; lostWrites: number } } {
  const { lead, to, isTakenOver, isUncut, outageMs, clients, acknowledged, lost, lostInside, twoPrimariesMs } =
    measured;
  const isOutageInTime = outageMs <= limits.outageMs;
  const servers = from.join(' and ');
  const failures = [
    ...(isUncut ? [`Cutting the network of ${servers} had no effect: this machine still reached it.`] : []),
    ...(isTakenOver ? [] : [notTakenOver(servers, outageMs)]),
    ...failuresOf({ ...measured, healedMs }, limits),
  ];
  const found = foundOf(measured, failures);
  const document: DisturbanceDocument = {
    ...{ schema: 1, outcome: 'done', summary: found.summary, target, fault, from, to, isTakenOver, outageMs, clients },
    ...{ healedMs, acknowledged, lost, lostInside: isSeenInside ? lostInside : null, twoPrimariesMs, isOutageInTime },
  };
  const lines = [
    ...waitLines(clients),
    ...(isTakenOver ? [`${to} is ${to === lead ? 'still the primary' : 'the primary now'}.`] : []),
    ...(isOutageInTime ? [outageText(outageMs)] : []),
    ...(lost <= limits.lostWrites
      ? [
          `Lost writes: ${lost === 0 ? 'none' : lost.toLocaleString('en-US')} of ${acknowledged.toLocaleString('en-US')}.`,
        ]
      : []),
    ...(isSeenInside && lostInside > 0
      ? [`A client that was cut off together with ${servers} lost ${plural(lostInside, 'write')}, too.`]
      : []),
    ...(twoPrimariesMs <= limits.twoPrimariesMs
      ? [`Two primaries at once: ${twoPrimariesMs === 0 ? 'never' : `for ${milliseconds(twoPrimariesMs)}`}.`]
      : []),
    ...(healedMs === null ? [] : [`All servers were healthy again after ${milliseconds(healedMs)}.`]),
  ];
  const text = sentences([...failures, ...lines, ''].join('\n'), world.stdout);
  return {
    outcome: { status: failures.length === 0 ? 0 : 1, stdout: json ? jsonText(document) : text },
    found,
  };
}
