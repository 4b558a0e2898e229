// Runs `rediscue watch` on faults that need a slow machine, a real application or several minutes. Each alert rule must
// fire for its fault, and not for the healthy servers.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Incident } from '../../../packages/rediscue/src/watch/store/tables/incidents.ts';
import { World } from '../../../testbed/index.ts';
import { table } from '../../measure.ts';
import type { RuleName } from './names.ts';

const longestMs = 480_000;

/** Fails when a rule doesn't fire, or fires for something healthy. Without names, it tries all that harm nothing else. */
export async function watchRules(named: readonly RuleName[]): Promise<string> {
  const main = join(import.meta.dirname, '../../../packages/rediscue/src/cli/start.ts');
  process.env.RUN_PROGRAM = [process.execPath, '--import', join(import.meta.dirname, 'shorten.ts'), main].join(' ');
  const { Site } = await import('../../../packages/rediscue/test/watch/site.ts');
  const { prepare } = await import('./faults.ts');
  const { startContainers } = await import('./containers.ts');
  const { readStore } = await import('../../../packages/rediscue/src/watch/store/index.ts');
  const { homeOf } = await import('../../../packages/rediscue/src/watch/agent/home.ts');

  await using world = new World('rediscue-bench-');
  const site = new Site(world);
  const { files, faults } = await prepare(site);
  const project = site.project('shop', files);
  const boxes = await startContainers(world);
  const all = [...faults(project), ...boxes.faults].filter(({ rules, isHarsh = false }) =>
    named.length === 0 ? !isHarsh : rules.some((rule) => named.includes(rule)),
  );
  const [watch, watchOfBoxes] = [await project.watch(), await boxes.project.watch()];

  const seen = async (): Promise<Incident[]> => {
    const stores = await Promise.all([project, boxes.project].map(({ folder }) => readStore(homeOf(folder))));
    const incidents = stores.flatMap((store) => store.incidents());
    for (const store of stores) store.close();
    return incidents;
  };
  const of = (incidents: readonly Incident[], rule: string, where: string) =>
    incidents.find((incident) => incident.rule === rule && JSON.stringify(incident).includes(where));

  console.error(`${new Date().toISOString()} both agents watch`);
  const began = new Map<string, number>();
  const fired = new Map<string, number>();
  const said = new Map<string, string>();
  const working = all.map(async ({ rules, begin }) => {
    for (const rule of rules) began.set(rule, Date.now());
    await (async () => begin())().catch((error: Error) => console.error(`${rules[0]}: ${error.stack}`));
  });
  const until = Date.now() + longestMs;
  const rules = all.flatMap((fault) => fault.rules.map((rule) => ({ ...fault, rule })));
  while (Date.now() < until && fired.size < rules.length) {
    await sleep(1000);
    const incidents = await seen();
    for (const { rule, where } of rules) {
      const incident = of(incidents, rule, where);
      if (incident === undefined || fired.has(rule)) continue;
      fired.set(rule, (Date.now() - (began.get(rule) ?? 0)) / 1000);
      said.set(rule, incident.headline);
      console.error(`${rule}: ${incident.headline}`);
    }
  }
  const incidents = await seen();
  const rows = rules.map(({ rule, how, beside }) => {
    const seconds = fired.get(rule);
    const isSilent = beside === null || of(incidents, rule, beside) === undefined;
    return { rule, how, seconds, isSilent, isAlone: beside === null };
  });
  // The other one ends with the namespaces of its engine.
  await watch.stop();
  void Promise.allSettled(working);
  const text = table([
    ['rule', 'how it was made to fire', 'fired after', 'silent beside'],
    ...rows.map(({ rule, how, seconds, isSilent, isAlone }) => [
      ...[rule, how, seconds === undefined ? 'never' : `${seconds.toFixed(0)} s`],
      besideText(isAlone, isSilent),
    ]),
  ]);
  if (rows.every(({ seconds, isSilent }) => seconds !== undefined && isSilent)) return text;
  throw new Error(`a rule is wrong:\n${text}\n${watch.stderr}${watchOfBoxes.stderr}`);
}

function besideText(isAlone: boolean, isSilent: boolean): string {
  if (isAlone) return 'nothing to compare';
  return isSilent ? 'yes' : 'NO';
}
