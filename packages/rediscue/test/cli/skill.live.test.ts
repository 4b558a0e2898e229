import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { projectFolder, type Server, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

const skill = readFileSync(new URL('../../skills/rediscue/SKILL.md', import.meta.url), 'utf8');
const ioredis = createRequire(import.meta.url).resolve('ioredis');
const [reading = '', changing = ''] = skill.split('## Ask the user first');
const commandsIn = (text: string): string[] =>
  [...text.matchAll(/\| `rediscue (.*?)` +\|/g)].map(([, line = '']) => line);
const wordsOf = (line: string): string[] =>
  (line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^["']|["']$/g, ''));

let world: World;
let folder: string;
let password: string;
let server: Server;
beforeAll(async () => {
  world = new World();
  password = world.secret();
  server = await startServer(world, { config: { requirepass: password, maxmemory: '64mb' }, login: { password } });
  const url = `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}\n`;
  folder = projectFolder(world, {
    '.env': url,
    '.env.staging': url,
    'app.log': 'Listening on port 3000\n',
    'package.json': '{"scripts":{"start":"node main.js"}}',
    'main.js':
      `const redis = new (require(${JSON.stringify(ioredis)}))('redis://:${password}@127.0.0.1:${server.port}');\n` +
      "redis.set('cache:1', 'a').then(() => redis.quit());",
  });
});
afterAll(() => world.end());

async function run(...words: string[]): Promise<void> {
  const { status, stdout, stderr } = await rediscue(world, words, { folder });
  expect(status, `${words.join(' ')}: ${stdout}${stderr}`).toBe(0);
  expect(stdout + stderr).not.toContain(password);
}

test('the skill has the name of its folder, a description, and one page', () => {
  const { name, description } = parse(skill.split('---\n')[1] ?? '');
  expect([name, description.length <= 1024, skill.split('\n').length <= 60]).toEqual(['rediscue', true, true]);
});

test.each(commandsIn(reading))('`rediscue %s` works', (line) => run(...wordsOf(line)));

test('the commands that need consent work with it', async () => {
  const lines = commandsIn(changing);
  expect(lines).toHaveLength(7);
  for (const line of lines) await run(...wordsOf(line), ...(/--fix|^(?:run|keys|undo)/.test(line) ? ['--yes'] : []));
});
