import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  can,
  freePort,
  leaksIn,
  type Namespace,
  namespace,
  projectFolder,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import type { RunDocument } from '../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../run.ts';

const password = 'planted-q7Zk2vXw9R';
const environment = { DOCKER_HOST: 'unix:///nonexistent' };
let world: World;
let folder: string;
let wrong: number;
let right: number;
let network: Namespace;

/** Bytes that an editor or a parser would lose: a mark, Windows line ends, a tab, and no line end at the end. */
const content = (port: number) =>
  `\ufeff# shop\r\n\r\nREDIS_URL="redis://:${password}@127.0.0.1:${port}/0" # cache\t\r\nNAME=caf\u00e9`;

describe.runIf(can('namespaces'))('a fix of files, as a run', () => {
  beforeEach(async () => {
    world = new World();
    // Other servers of this machine could be meant, too.
    network = namespace(world);
    const server = await startServer(world, {
      through: network.exec,
      host: network.inside,
      login: { password },
      config: { requirepass: password, bind: '0.0.0.0' },
    });
    right = server.port;
    wrong = await freePort();
    folder = projectFolder(world, { '.env': content(wrong) });
  });
  afterEach(() => world.end());

  const run = (...args: string[]) =>
    runCommand(world, callInGroup('run', args), { folder, through: network.exec, environment });
  const document = ({ stdout }: { stdout: string }): RunDocument => JSON.parse(stdout);
  const save = async () => document(await run('fix', '--dry-run', '--save-plan', '--json'));
  const text = () => readFileSync(join(folder, '.env'), 'utf8');

  test('a wrong port is corrected as the plan says, byte for byte, and undone', async () => {
    const planned = await save();
    expect(planned).toMatchObject({
      outcome: 'planned',
      runbook: 'fix',
      sentence: `Change the port in .env to ${right} and log in there with your password`,
      steps: [
        { title: 'Change .env', changes: [{ what: 'line 3', from: expect.stringContaining(`:${wrong}/0" # cache`) }] },
      ],
    });
    expect(leaksIn(JSON.stringify(planned), [password])).toEqual([]);
    expect(text()).toBe(content(wrong));
    // Only a person knows whether that port is meant.
    expect((await run('fix', '--yes')).stderr).toContain('no terminal to ask on');
    const done = document(await run('--plan', planned.plan ?? '', '--yes', '--json'));
    expect(done).toMatchObject({
      outcome: 'done',
      plan: planned.plan,
      can: ['undo'],
      sentence: 'Done. Checked: each change and the diagnosis',
    });
    expect(text()).toBe(content(right));
    expect((await run('--plan', planned.plan ?? '', '--yes')).stderr).toContain(done.id);
    expect(document(await run('undo', done.id ?? '', '--yes', '--json'))).toMatchObject({ outcome: 'undone' });
    expect(text()).toBe(content(wrong));
    expect(readdirSync(folder).toSorted()).toEqual(['.env', '.rediscue']);
  });

  test('after another change of the file, nothing is done', async () => {
    const { plan } = await save();
    expect(await run('--plan', plan ?? '', '--yes', '--confirm-within', '1m')).toMatchObject({ status: 2 });
    writeFileSync(join(folder, '.env'), `# one more line\r\n${content(wrong)}`);
    expect(await run('--plan', plan ?? '', '--yes')).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('have changed since'),
    });
    expect(text()).toContain(`:${wrong}/0`);
    writeFileSync(join(folder, '.env'), content(right));
    expect((await run('--plan', plan ?? '', '--yes')).stderr).toContain('no longer needed');
    expect((await run('fix', '--dry-run')).stderr).toContain('no file of this project has to change');
  });
});
