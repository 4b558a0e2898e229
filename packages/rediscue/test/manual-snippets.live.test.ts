import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { World } from '../../../testbed/index.ts';
import { Settings } from '../src/config/schema/index.ts';
import { appPackage, manualPages, snippetsOf } from './manual.ts';
import { runCommand } from './run.ts';

const world = new World('rediscue-snippets-');
afterAll(() => world.end());

/** Each snippet gets a project of its own, so that no other one makes up for what it lacks. */
async function audit(file: string, code: string): Promise<{ status: number; findings: unknown }> {
  const folder = mkdtempSync(join(world.folder, 'shop-'));
  writeFileSync(join(folder, 'package.json'), appPackage);
  writeFileSync(join(folder, file), code);
  const environment = { REDIS_URL: 'redis://127.0.0.1:6379' };
  const { status, stdout } = await runCommand(world, ['audit', '--json'], { folder, environment });
  const { findings, error } = JSON.parse(stdout);
  return { status, findings: findings?.map(({ code }: { code: string }) => code) ?? error };
}

const inManual = (language: string, file: string) =>
  manualPages.flatMap((page) => snippetsOf(page, language).map((code, at) => ({ page, number: at + 1, file, code })));

/** Other YAML is a part of a file of Prometheus, Compose or Kubernetes. */
const isSettings = ({ code }: { code: string }) => Object.keys(parse(code)).some((key) => key in Settings.shape);

test.each([...inManual('js', 'app.js'), ...inManual('yaml', 'rediscue.yaml').filter(isSettings)])(
  '$page, snippet $number for $file, passes `audit`',
  async ({ file, code }) => {
    expect(await audit(file, code)).toEqual({ status: 0, findings: [] });
  },
);

test("`audit` reads such a project: the library's example fails without `ready`", async () => {
  const [example = ''] = snippetsOf('docs/client.md', 'js');
  const broken = example.replace(/^.*\bready\b.*\n/gm, '');
  expect(await audit('app.js', broken)).toEqual({ status: 1, findings: ['app/never-connected'] });
});
