import { isRediscueError } from '../../../common/errors.ts';
import { printable } from '../../../common/printable.ts';
import { quoted } from '../../../common/quoted.ts';
import { comparable, type Target } from '../../../redis/target/index.ts';
import { meantBy, type Surroundings, survey } from '../../../run/commands/survey.ts';
import { runErrors } from '../../../run/errors.ts';
import { config } from '../../../run/library/config.ts';
import type { SettingsPlan } from '../../../run/settings/plan.ts';
import type { Outcome, World } from '../../command.ts';
import { type PlannedRun, planRun } from '../begin.ts';
import { planDocument, printed } from '../document.ts';

/** What a person typed: settings, and perhaps a target between them. */
export interface AskedChange {
  settings: readonly string[];
  target: string | undefined;
}

/** Throws `run/bad-parameter`. */
export function askedChange(words: readonly string[], target: string | undefined): AskedChange {
  const settings = words.filter((word) => /^[a-z][\w.-]*=/i.test(word));
  const others = words.filter((word) => !settings.includes(word));
  const [other] = others;
  const [name, value, ...more] = words;
  if (settings.length === 0 && value !== undefined && more.length === 0)
    throw runErrors.badParameter({
      why: `${printable(name ?? '')} has no value`,
      right: `Did you mean ${quoted(`${name}=${printable(value)}`)}?`,
    });
  if (others.length > 1 || (other !== undefined && target !== undefined) || settings.length === 0)
    throw runErrors.badParameter({
      why:
        settings.length === 0
          ? 'no setting has a value'
          : `"${printable(others.at(-1) ?? '')}" is no setting with a value`,
      right: 'For example: rediscue config plan maxmemory=2gb maxmemory-policy=allkeys-lru',
    });
  return { settings, target: target ?? other };
}

/** What the command answers if there is nothing to change: a script may call it again and again. */
export function ifNothing(error: unknown, { json }: { json: boolean }): Outcome {
  if (!isRediscueError(error) || error.code !== runErrors.table.alreadySo.code) throw error;
  const plan = { title: error.message, operations: [] };
  const text = `Nothing to do: ${error.message}.\n`;
  return { status: 0, stdout: json ? printed(planDocument({ runbook: config, plan }, 'done')) : text };
}

/** Plans a change. `mayDelete`: also if Redis then deletes keys at once. */
export async function planned(
  { settings, target }: AskedChange,
  mayDelete: boolean,
  world: World,
): Promise<PlannedRun<SettingsPlan>> {
  const { named, reported } = meantBy(target);
  const surroundings = await survey(named, world);
  const given = { settings: settings.join('\n'), ...(mayDelete && { 'accept-data-loss': 'yes' }) };
  return planRun(config, surroundings, given, world, reported ?? onlyServer(surroundings));
}

/** Uses that differ in their database alone have one server, and its settings. */
function onlyServer({ targets }: Pick<Surroundings, 'targets'>): string | null {
  const [first] = targets;
  const addresses = ({ fact }: Target) => JSON.stringify(comparable(fact.addresses));
  return first !== undefined && targets.every((each) => addresses(each) === addresses(first)) ? first.fact.name : null;
}
