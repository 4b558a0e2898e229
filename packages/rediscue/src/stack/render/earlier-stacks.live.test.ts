import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import type { Context } from '../../common/command/context.ts';
import type { StackSettings } from '../../config/schema/index.ts';
import { auditOf } from './audited.fixture.ts';
import { formats } from './formats.ts';
import { defaultImage } from './images.ts';
import { renderProject } from './render-project.ts';

function project() {
  const folder = mkdtempSync(join(tmpdir(), 'rediscue-render-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const context = { folder, environment: {}, signal: new AbortController().signal } as Context;
  const render = async (names: string, out?: string) => {
    const chosen = names.split(' ').flatMap((name) => formats.filter((format) => format.name === name));
    const { planned } = await renderProject({ formats: chosen, out }, context);
    const files = planned.flatMap((each) =>
      each.files.map((file) => ({ ...file, path: join(each.folder, file.path) })),
    );
    return {
      files,
      byHand: planned.flatMap(({ rendered }) => rendered.byHand).join('\n'),
      next: planned.flatMap(({ rendered }) => rendered.next),
      hasProxy: files.some(({ path }) => path.endsWith('start-proxy.sh')),
      mentionsSetting: planned.some(({ rendered }) => rendered.byHand.join().includes('stack.deploy.proxy')),
    };
  };
  const describe = (stack: StackSettings | undefined) =>
    writeFileSync(join(folder, 'rediscue.yaml'), JSON.stringify({ stack }));
  const production = async () => {
    await render('env');
    return parseEnv(readFileSync(join(folder, '.env.production'), 'utf8'));
  };
  /** As a release without the proxy rendered it. */
  const renderEarlier = async (names: string, out?: string) => {
    describe({ deploy: { proxy: false } });
    await render(names, out);
    describe(undefined);
  };
  return { render, renderEarlier, describe, production };
}

const urls = {
  compose: 'redis://redis-proxy:16379',
  systemd: 'redis://127.0.0.1:16379',
  kubernetes: 'redis://redis-proxy.redis.svc:6379',
  helm: 'redis://redis-proxy.redis.svc:6379',
};

test.each(Object.entries(urls))('%s: a new stack gets the proxy, and keeps it', async (name, url) => {
  const { render, describe, production } = project();
  expect(await render(name)).toMatchObject({ hasProxy: true, mentionsSetting: false });
  describe({ deploy: { memory: '1gb' } });
  expect(await render(name)).toMatchObject({ hasProxy: true, mentionsSetting: false });
  expect((await production()).REDIS_URL).toBe(url);
  expect(await auditOf((await render(`${name} env`)).files)).toEqual([]);
  describe({ deploy: { proxy: false } });
  expect(await render(name)).toMatchObject({ hasProxy: false, mentionsSetting: false });
  expect(await production()).not.toHaveProperty('REDIS_URL');
});

test.each(Object.keys(urls))('%s: any other stack gets it by the setting', async (name) => {
  const [described, rendered] = [project(), project()];
  described.describe({});
  await rendered.renderEarlier(name);
  for (const { render, describe } of [described, rendered]) {
    expect(await render(name)).toMatchObject({ hasProxy: false, mentionsSetting: true });
    describe({ deploy: { proxy: true } });
    expect(await render(name)).toMatchObject({ hasProxy: true, mentionsSetting: false });
  }
});

test('the environment names the stack that was rendered, wherever that is', async () => {
  const { renderEarlier, production } = project();
  await renderEarlier('compose', 'infra/redis');
  const variables = await production();
  expect(variables).not.toHaveProperty('REDIS_URL');
  expect(variables.REDIS_SENTINELS).toBe('redis-sentinel-1:26379,redis-sentinel-2:26380,redis-sentinel-3:26381');
});

test("the URL gets its password from the stack's own folder", async () => {
  const { render } = project();
  await render('compose', 'infra/redis');
  const { byHand, next } = await render('env');
  expect(next[0]).toMatch(/^awk .* infra\/redis\/secrets\/app$/);
  expect(byHand).not.toContain('deploy/compose');
});

test('a stack follows the environment that was rendered before it', async () => {
  const [fresh, earlier] = [project(), project()];
  await fresh.render('env');
  fresh.describe({});
  expect((await fresh.render('compose')).hasProxy).toBe(true);
  await earlier.renderEarlier('env');
  expect((await earlier.render('compose')).hasProxy).toBe(false);
});

test('of two rendered stacks, the environment names the one where the app runs', async () => {
  const { render, describe, production } = project();
  await render('kubernetes compose');
  describe({ deploy: { app: { runsOn: 'compose' } } });
  expect((await production()).REDIS_URL).toBe(urls.compose);
  describe({});
  expect((await production()).REDIS_URL).toBe(urls.kubernetes);
});

test.each(['standalone', 'cluster'] as const)('a %s stack has none, and the setting is refused', async (topology) => {
  const { render, describe } = project();
  await render('env');
  describe({ topology });
  expect(await render('compose')).toMatchObject({ hasProxy: false, mentionsSetting: false });
  describe({ topology, deploy: { proxy: true } });
  await expect(render('compose')).rejects.toThrow('stack.deploy.proxy');
});

test.for(['compose', 'kubernetes', 'helm'])('%s: a stack keeps its image, and names the update', async (name) => {
  const { render, describe } = project();
  const images = async () => {
    const { files, byHand } = await render(`${name} docs`);
    return {
      used: new Set(files.flatMap(({ text }) => String(text).match(/\bredis:\d+\.\d+\.\d+-alpine/g) ?? [])),
      byHand,
    };
  };
  expect(await images()).toEqual({
    used: new Set([defaultImage]),
    byHand: expect.not.stringContaining('security fixes'),
  });
  // As an earlier release rendered it.
  describe({ deploy: { image: 'redis:8.10.2-alpine' } });
  await images();
  describe(undefined);
  const hint = `set stack.deploy.image to ${defaultImage}`;
  expect(await images()).toEqual({ used: new Set(['redis:8.10.2-alpine']), byHand: expect.stringContaining(hint) });
  describe({ deploy: { image: defaultImage } });
  expect(await images()).toEqual({ used: new Set([defaultImage]), byHand: expect.not.stringContaining(hint) });
});
