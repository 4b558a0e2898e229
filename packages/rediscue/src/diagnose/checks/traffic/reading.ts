import { commandName } from '../../../common/redis/command-kinds.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import type { CommandTraffic } from '../../../facts/servers/traffic.ts';
import { type ClientLine, infoParts, numberOf } from '../../../redis/index.ts';

/** A server's counters at one point in time. */
export interface Reading {
  /** On any steady clock. The server's own clock is used where INFO has it. */
  atMs: number;
  /** INFO, with `commandstats` if the server has it. */
  info: ReadonlyMap<string, string>;
  /** Null: CLIENT LIST was refused or not sent. One list, in either reading, is enough to name clients. */
  clients: readonly ClientLine[] | null;
}

/** Null if the server doesn't report the counter, or if it went down. */
export function increase(before: Reading, after: Reading, field: string): number | null {
  const [first, second] = [infoNumber(before.info, field), infoNumber(after.info, field)];
  return first === undefined || second === undefined || second < first ? null : second - first;
}

export function windowMsOf(before: Reading, after: Reading): number {
  const micros = increase(before, after, 'server_time_usec');
  return micros ? micros / 1000 : after.atMs - before.atMs;
}

/** The counters of the two readings have nothing to do with each other: a restart, another server, or RESETSTAT. */
export function wasReset(before: Reading, after: Reading): boolean {
  const [first, second] = [before.info.get('run_id'), after.info.get('run_id')];
  if (first !== undefined && second !== undefined && first !== second) return true;
  const [earlier, later] = [before, after].map(({ info }) => infoNumber(info, 'total_commands_processed'));
  return earlier !== undefined && later !== undefined && later < earlier;
}

/**
 * The commands that ran between two readings, and those that are `failing`, the most expensive first. Null without INFO
 * commandstats.
 */
export function commandsBetween(
  before: Reading,
  after: Reading,
  ownCalls: ReadonlyMap<string, number>,
  failing: ReadonlyMap<string, number> = new Map(),
): CommandTraffic[] | null {
  const hasStats = ({ info }: Reading) => info.keys().some((field) => field.startsWith('cmdstat_'));
  // A server that has run no command yet has an empty section.
  if (!hasStats(after) || (!hasStats(before) && infoNumber(before.info, 'total_commands_processed') !== 0)) return null;
  const commands: CommandTraffic[] = [];
  for (const [field, value] of after.info) {
    if (!field.startsWith('cmdstat_')) continue;
    const [first, second] = [infoParts(before.info.get(field) ?? ''), infoParts(value)];
    const added = (part: string) => {
      const now = numberOf(second.get(part));
      return now === undefined ? null : Math.max(0, now - (numberOf(first.get(part)) ?? 0));
    };
    const command = commandName(field.slice('cmdstat_'.length));
    const [all, micros, failed] = [added('calls'), added('usec'), added('failed_calls')];
    if (all === null || micros === null) continue;
    const calls = Math.max(0, all - (ownCalls.get(command) ?? 0));
    const refused = added('rejected_calls') ?? 0;
    if (calls === 0 && !failing.has(command)) continue;
    commands.push({
      command,
      calls,
      micros: calls === 0 ? 0 : Math.round((micros * calls) / all),
      errors: failed === null ? null : failed + refused,
      ...(refused > 0 && failing.has(command) && { refused }),
    });
  }
  return commands.sort((a, b) => b.micros - a.micros || b.calls - a.calls);
}
