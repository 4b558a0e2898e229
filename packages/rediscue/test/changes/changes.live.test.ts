import { expect, test } from 'vitest';
import { serverBinary } from '../../../../testbed/index.ts';
import { checkChange } from './check.ts';
import { traits } from './past/traits.ts';
import { nameOf, type Scene } from './scene.ts';
import { scenes } from './scenes/index.ts';
import type { Trial } from './trial.ts';

const sceneOf = (name: string): Scene => scenes.find((scene) => nameOf(scene) === name) as Scene;
const check = (scene: Scene, topology: Trial['topology'], course: NonNullable<Trial['course']>) =>
  checkChange({ scene, topology, course, binary: serverBinary, seed: 1 });
const quietly = { interruption: null, undoInterruption: null, restartsFirst: false, closesTerminal: false };
const killed = (next: 'resume' | 'again' | 'undo') => ({ ...quietly, interruption: 'SIGKILL' as const, next });

// `npm run changes` has all scenes, with courses by a seed.
test.each([
  ['run delete-keys cart:*', 'server', { ...killed('resume'), undo: 'undo' }],
  ['backup restore latest --keys cart:* --to URL', 'server', { ...killed('undo'), undo: 'undo' }],
  [
    'config apply maxmemory=300mb maxmemory-policy=allkeys-lru',
    'cluster',
    { ...killed('again'), hasServerFiles: true },
  ],
  ['acl rotate --reconnect', 'pair', { ...killed('again'), undo: null }],
  ['run promote-replica', 'sentinel', { ...quietly, undo: null }],
] as const)('%s on a %s in use loses nothing', async (name, topology, course) => {
  const { problems, transcript, writes } = await check(sceneOf(name), topology, course);
  expect(problems, transcript).toEqual([]);
  expect(transcript).not.toContain('run/no-password');
  expect(writes).toBeGreaterThan(20);
});

test('a change that deletes a key, sets a limit and adds a user without a word is found out', async () => {
  const cli = 'redis-cli --no-auth-warning -u $(cut -d= -f2 .env)';
  const run = ['DEL order:1 order:2 order:3', 'CONFIG SET hz 20', 'ACL SETUSER spy'].map((line) => `${cli} ${line}`);
  const scene: Scene = {
    command: 'run tidy',
    hasNoPassword: true,
    files: {
      'tidy.sh': `${run.join('\n')}\ntouch tidied\n`,
      'rediscue.yaml':
        'runbooks:\n  tidy:\n    what: Tidy up\n    owner: us\n    reviewed: "2026-12-21"\n' +
        '    steps:\n      - { run: sh tidy.sh > /dev/null, check: test -e tidied, undo: "true" }\n',
    },
  };
  const { problems, transcript } = await check(scene, 'server', { ...quietly, undo: null });
  expect(problems.join('\n'), transcript).toMatch(/after the change: \d lost, such as order:.*setting hz.*user spy/s);
});

test("contain-breach says that a restart brings another user's old password back", async () => {
  const { problems, transcript } = await checkChange({
    scene: sceneOf('run contain-breach'),
    topology: 'server',
    binary: serverBinary,
    seed: 1,
    course: { ...quietly, undo: null },
    traits: traits.filter(({ name }) => name === 'user-in-include'),
  });
  expect(problems, transcript).toEqual([]);
  expect(transcript).toContain('password-reports');
});
