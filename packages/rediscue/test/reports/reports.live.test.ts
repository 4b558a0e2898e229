import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { can, capabilities } from '../../../../testbed/capabilities.ts';
import { pathWithHelm } from '../../../../testbed/helm.ts';
import { projectFolder, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { runCommand } from '../run.ts';
import { Case, withServers } from './case.ts';

const world = new World('rediscue-reports-');
afterAll(() => world.end());

/** The cause that stops the application, its places, and what its remedies say. */
function firstOf({ rootCauses }: Report) {
  const [first] = rootCauses.filter(({ severity }) => severity === 'critical' || severity === 'error');
  return {
    code: first?.code,
    where: first?.where.map(({ file, line }) => `${file}:${line}`) ?? [],
    remedies: JSON.stringify(first?.remedies ?? []),
  };
}

const paths = globSync('*/*.yaml', { cwd: import.meta.dirname }).toSorted();
for (const path of paths) {
  const template = Case.parse(parse(readFileSync(join(import.meta.dirname, path), 'utf8')));
  const isRendered = Object.keys(template.files).some((file) => /(Chart|kustomization)\.yaml$/.test(file));
  const skip = isRendered && !can('helm') && !process.env.CI;
  const title = `${path}: ${skip ? capabilities.helm.how : template.story}`;
  // What is open fails until it is right: then this line has to go.
  test(title, { skip, fails: template.open !== undefined }, async () => {
    const { command, args, environment: own, files, right } = await withServers(world, template);
    const environment = { PATH: pathWithHelm, ...own };
    const folder = projectFolder(world, files, path.replace('/', '-'));
    const { stdout, stderr } = await runCommand(world, [command, ...args, '--json'], { folder, environment });
    expect(stderr).toBe('');
    const first = firstOf(JSON.parse(stdout));
    expect(right.codes.length === 0 ? [undefined] : right.codes).toContain(first.code);
    if (right.where.length > 0) expect(first.where.some((each) => right.where.includes(each))).toBe(true);
    if (right.fix !== undefined) expect(first.remedies).toContain(right.fix);
  });
}
