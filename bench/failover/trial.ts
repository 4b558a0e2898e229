import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, World } from '../../testbed/index.ts';
import { Link, missingWrites, spared, Watcher } from '../../testbed/replicated/index.ts';
import { Announcement } from './announcement.ts';
import type { Fault } from './faults.ts';
import { longestGap } from './gap.ts';
import type { Subject } from './subjects/subject.ts';
import { keyPrefix, promises, type WriterName } from './writers/keep-writing.ts';
import { Writer } from './writers/process.ts';

/** The results of one writer. */
interface Seen {
  /** The longest time between two acknowledged writes that were kept; null if it never wrote again. */
  outageMs: number | null;
  acknowledged: number;
  lost: number;
  awaitedAcknowledged: number;
  awaitedLost: number;
  refusals: { [reason: string]: number };
}

/**
 * One fault, from the last undisturbed second before it until the writes are read back. Times in ms after the fault.
 */
export interface Trial {
  subject: string;
  fault: string;
  at: string;
  /** Load of the machine: processes that wanted a core, on average over the last minute. */
  load: number;
  promotedMs: number | null;
  announcedMs: number | null;
  writers: { [name in WriterName]: Seen };
  /**
   * A client that could still reach the isolated primary: how long its writes were acknowledged, and how many were
   * lost.
   */
  stranded: { untilMs: number; lost: number } | null;
  /** How long two nodes took writes at once. */
  twoPrimariesMs: number;
  /** When neither of the two was the faulty one: the log lines of that time. This should never happen. */
  bothPromoted: string[] | null;
  /** How many nodes took writes at the end. */
  primariesAtEnd: number;
}

const names: readonly WriterName[] = ['floor', 'node-redis', 'ioredis'];
const warmUpMs = 1000;
/** The fault is undone this long after the failover, like a network that returns, or a process that someone resumes. */
const undoAfterMs = 3000;
/** A writer that had no interruption for this long has recovered. */
const steadyMs = 1000;

const now = () => performance.timeOrigin + performance.now();

export async function trial(subject: Subject, fault: Fault, load: number): Promise<Trial> {
  await using world = new World('rediscue-failover-');
  const running = await subject.start(world);
  const { target, primary } = running;
  const writers = names.map((name) => new Writer(world, name, target));
  await eventually('all writers write', () => writers.every(isSteady));
  const watcher = new Watcher(target.nodes, { login: target.login, from: spared });
  const announcement = new Announcement(target, primary);
  await sleep(warmUpMs);

  const at = new Date().toISOString();
  const struck = now();
  const stranded = fault.name === 'network cut' ? writeTo(new Link(primary, target.login, spared)) : null;
  const undo = await fault.strike(running);
  const promoted = () => watcher.promotions.find((promotion) => promotion.at > struck);
  const limit = { withinMs: subject.recoversWithinMs };
  let isOver = true;
  try {
    if (undo !== null) {
      await eventually(
        'the floor client writes again',
        () => promoted() !== undefined && writers.every((writer) => writer.name !== 'floor' || isSteady(writer)),
        limit,
      );
      await sleep(undoAfterMs);
      undo();
    }
    const steady = new Steadiness();
    await eventually(
      'all writers write again, to one primary',
      () => steady.holds(promoted() !== undefined && watcher.leaders().length === 1 && writers.every(isSteady)),
      limit,
    );
  } catch {
    // Some writer never recovered, or there are several primaries. The results show which.
    isOver = false;
  }
  undo?.();
  const records = await Promise.all(writers.map((writer) => writer.end()));
  const ended = now();
  const left = await stranded?.end();
  const primariesAtEnd = watcher.leaders().length;
  await Promise.all([watcher.end(), announcement.end()]);

  const final = new Link(
    { host: primary.host, port: (primariesAtEnd === 1 ? watcher.leaders()[0] : announcement.named) ?? primary.port },
    target.login,
  );
  const seen = {} as Trial['writers'];
  for (const [index, name] of names.entries()) {
    const record = records[index];
    if (record === undefined) continue;
    const [lost, awaitedLost] = [
      new Set(await missingWrites(final, keyPrefix(name, 'plain'), record.plain.numbers)),
      await missingWrites(final, keyPrefix(name, 'awaited'), record.awaited.numbers),
    ];
    const kept = record.plain.at.filter((_, nth) => !lost.has(record.plain.numbers[nth] as number));
    seen[name] = {
      outageMs: !isOver && (kept.at(-1) ?? 0) < ended - steadyMs ? null : longestGap(kept, struck),
      acknowledged: record.plain.numbers.length,
      lost: lost.size,
      awaitedAcknowledged: record.awaited.numbers.length,
      awaitedLost: awaitedLost.length,
      refusals: { ...record.plain.refusals, ...record.awaited.refusals },
    };
  }
  const strandedLost = left === undefined ? 0 : (await missingWrites(final, 'bench:stranded', left.numbers)).length;
  final.close();
  const [double] = watcher.doubles(struck);
  const isOfReplicas = watcher.doubles(struck).some(({ ports }) => !ports.includes(primary.port));
  return {
    subject: subject.name,
    fault: fault.name,
    at,
    load,
    promotedMs: after(struck, promoted()?.at),
    announcedMs: after(struck, announcement.at),
    writers: seen,
    stranded:
      left === undefined ? null : { untilMs: Math.max(0, (left.lastAt ?? struck) - struck), lost: strandedLost },
    twoPrimariesMs: double?.ms ?? 0,
    bothPromoted: isOfReplicas || primariesAtEnd > 1 ? running.log() : null,
    primariesAtEnd,
  };
}

const after = (struck: number, at: number | null | undefined) => (at === null || at === undefined ? null : at - struck);

/** Its last acknowledgement is recent. They are reported every 50 ms. */
const isSteady = ({ lastAt }: Writer) => promises.every((promise) => lastAt[promise] > now() - 300);

/** Resolves when a condition has held for a while without interruption. */
class Steadiness {
  #since: number | null = null;
  holds(is: boolean): boolean {
    if (!is) this.#since = null;
    else this.#since ??= now();
    return this.#since !== null && now() - this.#since >= steadyMs;
  }
}

/** Writes to one fixed server, like a client that is isolated with it. */
function writeTo(link: Link): { end(): Promise<{ numbers: number[]; lastAt: number | null }> } {
  const numbers: number[] = [];
  let lastAt: number | null = null;
  let isOver = false;
  const writing = (async () => {
    for (let number = 1; !isOver; number += 1) {
      const [reply] = (await link.ask([['SET', `bench:stranded:${number}`, String(number)]], 1000)) ?? [];
      if (reply === 'OK') {
        numbers.push(number);
        lastAt = now();
      }
      await sleep(1);
    }
    link.close();
  })();
  return {
    end: async () => {
      isOver = true;
      await writing;
      return { numbers, lastAt };
    },
  };
}
