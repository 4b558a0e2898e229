import { isRediscueError } from '../../common/errors.ts';
import { upperFirst } from '../../common/text/letter-case.ts';
import type { Target } from '../../redis/target/index.ts';
import { watchChange } from '../../run/guard/after.ts';
import type { DrillEntry } from '../../verify/drills/contract.ts';
import { drillErrors } from '../../verify/drills/errors.ts';
import { addToHistory } from '../../verify/drills/history.ts';
import type { Outcome, World } from '../command.ts';
import { withVerdict } from '../run/guarded.ts';

type About = Pick<DrillEntry, 'drill' | 'target' | 'limits'>;
type Found = Partial<Pick<DrillEntry, 'recoveryMs' | 'lostWrites' | 'lossMs'>> & { summary: string };

/**
 * Runs a drill, and adds it to the project's history: also one that stops before its end. Wrong usage is no drill.
 */
export async function recorded(
  about: About,
  world: World,
  drill: () => Promise<{ outcome: Outcome; found: Found }>,
): Promise<Outcome> {
  const at = new Date().toISOString();
  const by = world.environment.REDISCUE_SCHEDULED ? 'schedule' : 'person';
  const save = (passed: boolean, found: Found) => {
    const measured = { recoveryMs: null, lostWrites: null, lossMs: null, ...found };
    try {
      addToHistory(world.folder, { at, ...about, by, passed, ...measured });
    } catch (error) {
      world.note(`This drill isn't in the history: ${(error as Error).message}\n`);
    }
  };
  try {
    const { outcome, found } = await drill();
    save(outcome.status === 0, found);
    return outcome;
  } catch (error) {
    if (world.signal.aborted) {
      save(false, { summary: 'It was interrupted.' });
      if (isRediscueError(error) && error.exit === 130) throw error;
      throw drillErrors.interrupted({ now: 'See what was done: rediscue run history' }, { cause: error });
    }
    if (isRediscueError(error) && error.exit !== 2) save(false, { summary: sentenceOf(error.message) });
    throw error;
  }
}

/**
 * `recorded` for a drill that disturbs the servers of `target`. It fails also if keys are missing afterwards, or if
 * clients keep getting errors that they didn't get before.
 */
export const recordedWithGuard = (
  about: About,
  target: Target | null,
  world: World,
  drill: Parameters<typeof recorded>[2],
): Promise<Outcome> =>
  recorded(about, world, async () => {
    const judge = target && (await watchChange({ target, folder: '', signal: world.signal }, {}));
    const { outcome, found } = await drill();
    if (judge === null) return { outcome, found };
    const verdict = await judge();
    const summary = [...verdict.harms.map((harm) => harm.summary), found.summary].join(' ');
    return { outcome: withVerdict(outcome, verdict), found: { ...found, summary } };
  });

const sentenceOf = (text: string): string => `${upperFirst(text)}${/[.!?]$/.test(text) ? '' : '.'}`;

/** Limits as the history has them: those that were given. */
export const limitsOf = (options: Readonly<Record<string, string | undefined>>): Record<string, string> =>
  Object.fromEntries(Object.entries(options).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
