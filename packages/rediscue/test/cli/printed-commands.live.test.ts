import { basename, dirname } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { readCall } from '../../src/cli/arguments.ts';
import { type Call, type Command, optionsOf, targetArgumentOf } from '../../src/cli/command.ts';
import { commandNames, loadCommand } from '../../src/cli/registry.ts';
import { splitCall } from '../../src/cli/split-call.ts';
import { fillMemory } from '../run/fill.ts';
import { runCommand } from '../run.ts';
import { commandLines, unpastable } from './unpastable.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

/** `B` is the target. They run in this order, on a server whose memory is full. */
const calls = [
  'diagnose B',
  'diagnose B -v',
  'status --target B',
  'incidents --target B',
  'run --target B',
  'run raise-memory-limit --dry-run --target B',
  'run raise-memory-limit --save-plan --target B',
  'run delete-keys cache:* --dry-run --target B',
  'run shorten-expiry --target B',
  'run deny-command qqqq --target B',
  'run trim-stream none --target B',
  'run kill-clients 10.0.0.7 --target B',
  'run rotate-passwords --target B',
  'run qqqq --target B',
  'failover --target B --dry-run',
  'config plan hz=20 --target B',
  'config plan qqqqqqqq=1 --target B',
  'config plan requirepass=x --target B',
  'config apply hz=20 --yes --target B',
  'config drift --target B',
  'undo --yes --target B',
  'acl plan reader on +get --observe 0s --target B',
  'keys B',
  'keys expire cache:* B --in 1d --dry-run',
  'top B --once --window 100ms',
  'backup create B',
  'backup restore latest --to B --dry-run',
  'backup timeline B',
];

/** Wherever it stands, and found without the product's patterns. Names in backticks belong to sentences. */
const commandsIn = (text: string): string[] =>
  [...text.matchAll(/(?<![`\w./-]|\bas )(?:cd \S+ && )?rediscue (?!\d)[^\n`]*?(?= {2}|\.?$)/gm)].map(([line]) => line);

const textsIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [String(value)];

/** As bash and then the real parser read it. */
async function parsed(line: string): Promise<{ command: Command; call: Call }> {
  const words = world.run('bash', ['-c', `cd() { :; }; rediscue() { printf '%s\\n' "$@"; }; ${line}`]).split('\n');
  const { name, rest } = splitCall(words.slice(0, -1), commandNames, []);
  const command = await loadCommand(name);
  if (command === null) throw new Error(`no such command: ${line}`);
  try {
    return { command, call: readCall(command, rest) as Call };
  } catch (cause) {
    throw new Error(`${line}: ${cause}`, { cause });
  }
}

test.each([
  ['a URL', false, false],
  ['a URL with a password, in another folder', true, true],
  ['a name, in another folder', false, true],
])('each command that is printed for %s parses, and means that Redis', async (kind, hasPassword, isElsewhere) => {
  const password = world.secret();
  const own = await startServer(world);
  const login = hasPassword ? { password } : {};
  const config = { maxmemory: '4mb', ...(hasPassword && { requirepass: password }) };
  const named = await startServer(world, { config, login });
  await fillMemory(await named.client(), 'cache');
  const url = `redis://127.0.0.1:${named.port}`;
  const project = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${own.port}\n`,
    ...(kind.startsWith('a name') && {
      'rediscue.yaml': `targets:\n  a: redis://127.0.0.1:${own.port}\n  b: ${url}\n`,
    }),
  });
  const typed = kind.startsWith('a name') ? 'b' : url.replace('//', hasPassword ? `//:${password}@` : '//');
  const where = isElsewhere ? ['--project', basename(project)] : [];
  const options = { folder: isElsewhere ? dirname(project) : project, environment: { DOCKER_HOST: 'unix:///none' } };

  const printed = new Map<string, string>();
  for (const format of [[], ['--json']])
    for (const line of calls) {
      const words = [...line.split(' ').map((word) => (word === 'B' ? typed : word)), ...where, ...format];
      const { stdout, stderr } = await runCommand(world, words, options);
      expect(`${stdout}${stderr}`).not.toContain(password);
      expect(stderr).not.toMatch(/\((cli\/(unknown|unexpected|missing)|internal)/);
      expect.soft(unpastable(commandLines(`${stdout}${stderr}`)), line).toEqual([]);
      const texts = format.length === 0 ? [stdout] : textsIn(JSON.parse(stdout));
      for (const command of [...texts, stderr].flatMap(commandsIn)) printed.set(command, `${line} ${format}`);
    }

  const wrong: string[] = [];
  const aboutRedis = new Set<string>();
  for (const [line, from] of printed) {
    const { command, call } = await parsed(line);
    const specs = optionsOf(command);
    if (isElsewhere && specs.project && call.options.project !== where[1] && !line.startsWith(`cd ${project} `))
      wrong.push(`${from}: no project in ${line}`);
    // A journal or a saved plan has the Redis, and an app chooses its own.
    const knowsIt = specs.target?.isInJournal || call.options.plan !== undefined || call.dashesAt !== undefined;
    if (knowsIt || (specs.target === undefined && command.name !== 'backup restore')) continue;
    aboutRedis.add(command.name);
    const target = String(call.options.target ?? call.options.to ?? call.arguments[targetArgumentOf(command)]);
    if (target !== typed && target.replace(':***@', '').replace(/\/0$/, '') !== url)
      wrong.push(`${from}: another Redis in ${line}`);
  }
  expect(wrong).toEqual([]);
  expect([...aboutRedis]).toEqual(
    expect.arrayContaining(['diagnose', 'run', 'keys', 'keys delete', 'top', 'cli', 'config apply', 'acl apply']),
  );
});
