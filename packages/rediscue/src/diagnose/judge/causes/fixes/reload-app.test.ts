import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { verdictOn } from '../../../verdict.ts';

const settings = { 'config/config.yml': 'redis:\n  url: redis://localhost:6379\n' };

async function commandsFor(app: string, files: Record<string, string>, activeContainers: number): Promise<string> {
  const compose = `services:\n  app: { ${app} }\n  redis: { image: "redis:8" }\n`;
  const facts = await factsOfFiles(filesOf({ 'compose.yml': compose, ...files }));
  for (const { probe, data } of facts.facts)
    if (probe === 'program') Object.assign(data, { createdIn: 'docker', activeContainers });
  const cause = verdictOn(facts, 0).rootCauses.find(({ code }) => code === 'config/localhost-in-container');
  expect(cause).toBeDefined();
  return cause?.remedies[0]?.commands.join('\n') ?? '';
}

test.each([
  ['--force-recreate', 'image: shop, volumes: ["./config:/config"]', settings],
  ['--build', 'build: .', { ...settings, Dockerfile: 'FROM node\nCOPY . .\n' }],
])('a running app gets a changed file with %s, and a finished job stays stopped', async (option, app, files) => {
  expect(await commandsFor(app, files, 1)).toContain(`docker compose up -d --no-deps ${option} app`);
  expect(await commandsFor(app, files, 0)).not.toContain(option);
});

test('Compose notices a changed variable by itself', async () => {
  const app = 'image: shop, volumes: [".:/app"], env_file: app.env';
  expect(await commandsFor(app, { 'app.env': 'REDIS_URL=redis://localhost:6379\n' }, 1)).not.toContain('--force');
});
