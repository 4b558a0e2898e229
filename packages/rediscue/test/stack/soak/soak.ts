import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, World } from '../../../../../testbed/index.ts';
import { spared, Watcher } from '../../../../../testbed/replicated/index.ts';
import { ManagedStack } from '../managed-stack.ts';
import { chooseFaults } from './faults.ts';
import { Random } from './random.ts';
import { Scene } from './scene.ts';
import { Writing } from './writing.ts';

export interface SoakSettings {
  faults: number;
  seed: number;
  /** No new fault begins so long after the first. */
  seconds: number;
  profile: 'fast' | 'balanced' | 'patient';
  /** After a fault is over, all servers must be healthy within this time, without help. */
  backWithinMs: number;
  /** So long two nodes may take writes at once, seen by clients on both sides of a cut. */
  twoPrimariesMs: number;
  tell(line: string): void;
}

export interface Violation {
  step: number;
  faults: string;
  what: string;
  /** What the stack's own journal says of the time. */
  journal: string[];
}

export interface SoakResult {
  steps: number;
  violations: Violation[];
}

/**
 * `min-replicas-max-lag` of our stacks: a primary that is cut off takes no more writes after this time, even
 * without a supervisor.
 */
const unwatchedMs = 10_000;
/** All acknowledged writes are read back after so many faults; in between those since the last check. */
const readAllEvery = 50;

/** Faults one after the other on a stack that is written to, and what must hold after each. */
export async function soak(settings: SoakSettings): Promise<SoakResult> {
  const { faults, seed, seconds, profile, backWithinMs, tell } = settings;
  const random = new Random(seed);
  const violations: Violation[] = [];
  const backMs: number[] = [];
  await using world = new World('rediscue-soak-');
  const stack = await ManagedStack.up(world, ['--profile', profile]);
  const scene = await Scene.of(stack);
  const login = stack.login('app');
  const watcher = new Watcher(scene.nodes, { login, from: spared, everyMs: 20 });
  const { proxy } = await stack.status();
  const writings = {
    plain: new Writing('soak:plain', scene.nodes, login, 0),
    awaited: new Writing('soak:awaited', scene.nodes, login, 1),
    /** Knows one address, and nothing else. */
    proxied: new Writing('soak:proxied', [{ host: '127.0.0.1', port: proxy?.port ?? 0 }], login, 1),
  };

  const isWell = async () => {
    const complaint = await scene.complaint();
    if (complaint !== null) throw new Error(complaint);
    const silent = Object.values(writings).find(({ lastAt }) => performance.now() - lastAt > 500);
    if (silent !== undefined) throw new Error(`${silent.prefix} is not acknowledged`);
    return true;
  };

  const until = performance.now() + seconds * 1000;
  let step = 0;
  for (; step < faults && performance.now() < until; step += 1) {
    const began = Date.now();
    const chosen = chooseFaults(random, scene, await scene.leader());
    const names = chosen.map(({ name }) => name).join(' + ');
    const violation = (what: string) => {
      violations.push({ step, faults: names, what, journal: journalSince(stack.folder, began - 1000) });
      tell(`VIOLATION in step ${step} (${names}): ${what}`);
    };
    const lags = chosen.map((_, index) => (index === 0 ? 0 : random.between(0, 1500)));
    for (const outcome of await Promise.allSettled(
      chosen.map(async (fault, index) => sleep(lags[index]).then(() => fault.strike(scene))),
    ))
      if (outcome.status === 'rejected') violation(messageOf(outcome.reason));
    const over = performance.now();
    try {
      await eventually('all servers are healthy again', isWell, { withinMs: backWithinMs });
      backMs.push(performance.now() - over);
    } catch (error) {
      violation(messageOf(error));
      await stack.run('up').catch((failure) => violation(`and a hand did not help: ${messageOf(failure)}`));
      const isMended = await eventually('all servers are healthy after a repair by hand', isWell, {
        withinMs: backWithinMs,
      }).catch(() => false);
      if (!isMended) break;
    }
    const [double] = watcher.doubles(began);
    const mostMs = settings.twoPrimariesMs + (chosen.some(({ isUnwatched }) => isUnwatched) ? unwatchedMs : 0);
    if (double !== undefined && double.ms > mostMs)
      violation(`ports ${double.ports.join(' and ')} both took writes for ${Math.round(double.ms)} ms`);
    const leader = await scene.leader();
    if (leader !== null) {
      const isAll = step % readAllEvery === readAllEvery - 1;
      await writings.plain.missing(scene.link(leader), isAll);
      const missing = [
        ...(await writings.awaited.missing(scene.link(leader), isAll)),
        ...(await writings.proxied.missing(scene.link(leader), isAll)),
      ];
      if (missing.length > 0)
        violation(
          `${missing.length} writes that a replica had confirmed are lost, from ${missing[0]} to ${missing.at(-1)}`,
        );
    }
    tell(`${step + 1}/${faults} ${names}: healthy ${((backMs.at(-1) ?? 0) / 1000).toFixed(2)} s after`);
  }

  const leader = await scene.leader();
  if (leader !== null) for (const writing of Object.values(writings)) await writing.missing(scene.link(leader), true);
  const lost = writings.awaited.lost + writings.proxied.lost;
  if (lost > 0 && !violations.some(({ what }) => what.includes('confirmed')))
    violations.push({
      step,
      faults: 'any before',
      what: `${lost} writes that a replica had confirmed are lost`,
      journal: [],
    });
  await Promise.all([watcher.end(), ...Object.values(writings).map((writing) => writing.end())]);
  scene.close();
  await stack.run('down');
  const sorted = backMs.toSorted((a, b) => a - b);
  const at = (share: number) => `${((sorted[Math.floor((sorted.length - 1) * share)] ?? 0) / 1000).toFixed(2)} s`;
  tell(
    `${step} faults, seed ${seed}: healthy again after ${at(0.5)} in the median, ${at(0.95)} in 95 of 100, ${at(1)} ` +
      'at worst.',
  );
  tell(`Two primaries at once: ${Math.round(watcher.doubles()[0]?.ms ?? 0)} ms at worst.`);
  tell(
    `Writes acknowledged: ${writings.plain.acknowledged}, lost ${writings.plain.lost}; confirmed by a replica: ` +
      `${writings.awaited.acknowledged + writings.proxied.acknowledged}, lost ${lost}.`,
  );
  return { steps: step, violations };
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

/** The last lines are enough: a stack that cannot settle writes many. */
function journalSince(folder: string, since: number): string[] {
  const file = join(folder, 'events.jsonl');
  if (!existsSync(file)) return [];
  return readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .filter((line) => Date.parse(/"at":"([^"]+)"/.exec(line)?.[1] ?? '') >= since)
    .slice(-80);
}
