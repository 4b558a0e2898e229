import { expect, test } from 'vitest';
import { eventually, projectFolder, startImitation, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

/** Starts `watch`, and returns what it has printed so far. */
function watch(world: World, yaml: string): () => string {
  let printed = '';
  rediscue(world, ['watch', '--json', '--port', '0'], {
    folder: projectFolder(world, { 'rediscue.yaml': yaml }),
    environment: { DOCKER_HOST: 'unix:///nonexistent' },
    onStdout: (text) => {
      printed += text;
    },
  }).catch(() => undefined);
  return () => printed;
}

const withinMs = 120_000;

test('at Upstash, watch asks less often, and its monthly number fits what the server has got', async () => {
  await using world = new World();
  const { url, commands } = await startImitation(world, 'upstash');
  const printed = watch(world, `targets:\n  cache: { url: "${url}" }\n`);
  const said = await eventually('it names the cost', () => /is Upstash.*/.exec(printed())?.[0], { withinMs });
  expect(said).toContain('checked every 5 s and diagnosed every 15 min: about 1,100,000 commands a month');
  const billed = Number(/free there, it is about ([\d,]+)/.exec(said)?.[1]?.replaceAll(',', ''));
  const beforeProbe = commands.slice(
    0,
    commands.findIndex((words) => words.includes('rediscue-watch')),
  );
  // On a busy machine, the first diagnosis may be repeated.
  const diagnoses = beforeProbe.filter(([name, section]) => name === 'INFO' && section === 'all').length;
  const expected = (beforeProbe.length / diagnoses) * 4 * 24 * 30 + 12 * 24 * 30;
  expect(billed / expected).toBeGreaterThan(0.75);
  expect(billed / expected).toBeLessThan(1.25);
  expect(printed()).not.toContain('"wake":"page"');
});

test('two serverless caches with the same run_id are both watched, as often as any server if you ask for it', async () => {
  await using world = new World();
  const [cache, queue] = [await startImitation(world, 'serverless'), await startImitation(world, 'serverless')];
  const targets = `targets:\n  cache: { url: "${cache.url}" }\n  queue: { url: "${queue.url}" }\n`;
  const printed = watch(world, `${targets}watch: { saveCommands: false }\n`);
  const said = ({ port }: typeof cache) =>
    printed().includes(
      `:${port} seems to be ElastiCache Serverless, which bills or limits commands. It is checked every 1 s`,
    );
  await eventually('it names the cost of both', () => said(cache) && said(queue), { withinMs });
  expect(printed()).toContain('diagnosed every 1 min');
});
