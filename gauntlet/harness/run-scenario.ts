import { can, capabilities, World } from '../../testbed/index.ts';
import { type Run, runDiagnose } from './diagnose.ts';
import { complaints } from './judge-run.ts';
import type { Arranged, Scenario } from './scenario.ts';
import { endSessionsThrough } from './sessions.ts';
import { type Fixed, tryFix } from './try-fix.ts';
import { type TriedOffer, tryOffer } from './try-offer.ts';
import { hiddenByWatching, withApp } from './watched.ts';
import { missedWithoutCauses } from './without-causes.ts';

export interface Outcome {
  id: string;
  scenario: Scenario;
  /** `skipped` only on a developer's machine. Under CI a missing capability is a failure. */
  state: 'passed' | 'failed' | 'skipped';
  complaints: string[];
  isHealthySystem: boolean;
  /** The diagnosis of the fault, not of the fixed system. */
  run: Run | null;
  /** The result of the first printed fix; null when there is nothing to fix. */
  fix?: Fixed | null;
  /** The result of its runbook. */
  offer?: TriedOffer;
}

/** `watched`: only compares with a watched app. `offer`: fixes the fault with the offered runbook. */
export type Mode = 'by-hand' | 'watched' | 'offer';

/** On a busy machine, a step gets more time, but at most half of the remaining budget. An engine may need more. */
function withTimeForEngine(arranged: Arranged): Arranged {
  const { command = 'diagnose', options = [] } = arranged;
  if (command !== 'diagnose' || options.some((option) => option.startsWith('--budget'))) return arranged;
  return { ...arranged, options: [...options, '--budget', '25s'] };
}

/** Creates the fault, diagnoses it, fixes it, and diagnoses again. */
export async function runScenario(id: string, scenario: Scenario, mode: Mode = 'by-hand'): Promise<Outcome> {
  const outcome = (
    state: Outcome['state'],
    wrong: string[],
    isHealthySystem = false,
    run: Run | null = null,
  ): Outcome => ({
    id,
    scenario,
    state,
    complaints: wrong,
    isHealthySystem,
    run,
  });
  const missing = (scenario.needs ?? []).filter((name) => !can(name));
  if (missing.length > 0)
    return outcome(
      process.env.CI ? 'failed' : 'skipped',
      missing.map((name) => `needs ${name}: ${capabilities[name].how}`),
    );
  const world = new World('rediscue-gauntlet-');
  let arranged: Arranged | undefined;
  try {
    arranged = await scenario.arrange(world);
    if (scenario.needs?.includes('containers')) arranged = withTimeForEngine(arranged);
    const isHealthySystem = arranged.expect.root === null;
    if (mode === 'watched') {
      const watched = withApp(arranged, world.folder);
      if (watched === null) return outcome('skipped', []);
      const hidden = await hiddenByWatching(watched, world.folder);
      return outcome(hidden.length === 0 ? 'passed' : 'failed', hidden, isHealthySystem);
    }
    const run = await runDiagnose(arranged, world.folder, !isHealthySystem);
    const wrong = complaints(run, arranged.expect, world.secrets);
    if (mode === 'offer') {
      const offer = await tryOffer(run, arranged, world);
      if (offer === null) return outcome('skipped', []);
      wrong.push(...offer.complaints.map((text) => `${offer.runbook}: ${text}`));
      return { ...outcome(wrong.length === 0 ? 'passed' : 'failed', wrong, isHealthySystem, run), offer };
    }
    wrong.push(...missedWithoutCauses(run));
    if (arranged.app) wrong.push(...(await hiddenByWatching(arranged, world.folder)));
    const fix = isHealthySystem || wrong.length > 0 ? null : await tryFix(run, arranged, world);
    if (fix?.state === 'failed') wrong.push(...fix.complaints.map((text) => `after the first fix: ${text}`));
    if (fix?.state !== 'healed' && (arranged.heal || arranged.healed)) {
      await arranged.heal?.();
      const after = await runDiagnose({ ...arranged, ...arranged.healed }, world.folder);
      wrong.push(...complaints(after, { root: null }, world.secrets).map((text) => `after healing: ${text}`));
    }
    return { ...outcome(wrong.length === 0 ? 'passed' : 'failed', wrong, isHealthySystem, run), fix };
  } catch (error) {
    return outcome('failed', [`could not be arranged: ${error instanceof Error ? error.message : String(error)}`]);
  } finally {
    for (const { through = [] } of [arranged, arranged?.healed].flatMap((each) => each ?? []))
      endSessionsThrough(through);
    await world.end();
  }
}
