/**
 * Checks the promises of `@rediscue/client` under random faults:
 *
 *   npm run consistency -- --faults 1000 --seed 7 --library ../other/packages/client
 *
 * Exit status: 0 all held, 1 something did not, 2 wrong arguments. The same seed plans the same faults again; which
 * calls they meet differs.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { libraries } from '../matrix/matrix.ts';
import { checkHistory } from './checker/index.ts';
import { planFaults } from './plan.ts';
import { describe, groupOf, Totals } from './report.ts';
import { runRound } from './round.ts';
import { endings, runSilentNode } from './silent-node.ts';

/** Each round has new servers and apps, and the next seed. So the data stays small, and a round can be repeated. */
const faultsPerRound = 100;

const usage = 'Usage: npm run consistency -- [--faults 1000] [--seed NUMBER] [--library FOLDER-OF-THE-BUILT-PACKAGE]';

function readArguments(): { faults: number; seed: number; library: string } {
  const { values } = parseArgs({
    options: {
      faults: { type: 'string', default: '1000' },
      seed: { type: 'string', default: String(1 + (Date.now() % 1_000_000)) },
      library: { type: 'string', default: join(import.meta.dirname, '../..') },
    },
  });
  for (const name of ['faults', 'seed'] as const)
    if (!/^[1-9]\d{0,8}$/.test(values[name]))
      throw new Error(`--${name} must be a whole number from 1 to 999999999, not "${values[name]}".`);
  // npm runs scripts in the root of the project, wherever the command was typed.
  const path = resolve(process.env.INIT_CWD ?? '.', values.library);
  try {
    const library = createRequire(import.meta.url).resolve(path);
    return { faults: Number(values.faults), seed: Number(values.seed), library };
  } catch {
    throw new Error(`There is no built library in ${path}.`);
  }
}

async function run({ faults, seed: firstSeed, library }: ReturnType<typeof readArguments>): Promise<boolean> {
  console.log(`Checking ${library}, from seed ${firstSeed}.`);
  const totals = new Totals();
  let hasHeld = true;
  for (let seed = firstSeed, left = faults; left > 0; seed += 1, left -= faultsPerRound) {
    const count = Math.min(left, faultsPerRound);
    const again = `Repeat this round with --seed ${seed} --faults ${count}.`;
    const since = performance.now();
    const plan = planFaults(seed, count);
    const history = await runRound({ library, seed, plan, isVariant: seed % 2 === 0 }).catch((error: Error) => {
      console.log(`✖ seed ${seed}: the round could not be finished. ${again}\n${error.message}`);
      return null;
    });
    const violations = history ? checkHistory(history) : [];
    hasHeld &&= history !== null && violations.length === 0;
    if (history === null) continue;
    console.log(
      `seed ${seed}: faults ${count}, calls ${history.operations.length.toLocaleString('en')}, ` +
        `violations ${violations.length}, ${Math.round((performance.now() - since) / 1000)} s`,
    );
    for (const [group, [example]] of Map.groupBy(violations, groupOf))
      if (example && !totals.hasSeen(group)) console.log(`\n${describe(history, example)}`);
    if (violations.length > 0) {
      const file = join(mkdtempSync(join(tmpdir(), 'rediscue-consistency-')), `seed-${seed}.json`);
      writeFileSync(file, JSON.stringify({ violations, ...history }));
      console.log(`\n${again} All its violations and calls: ${file}\n`);
    }
    totals.add(history, violations);
  }
  for (const ending of endings) {
    const name = `a cluster with a silent primary, until ${ending}`;
    try {
      await runSilentNode(createRequire(import.meta.url)(library), libraries, ending);
      console.log(`${name}: clients ${libraries.length}, violations 0`);
    } catch (error) {
      hasHeld = false;
      console.log(`✖ ${name}:\n${(error as Error).message}`);
    }
  }
  console.log(`\n${totals}\n\n${hasHeld ? '✔ All rules held.' : '✖ The check failed.'}`);
  return hasHeld;
}

let request: ReturnType<typeof readArguments>;
try {
  request = readArguments();
} catch (error) {
  console.error(`${(error as Error).message}\n${usage}`);
  process.exit(2);
}
process.exit((await run(request)) ? 0 : 1);
