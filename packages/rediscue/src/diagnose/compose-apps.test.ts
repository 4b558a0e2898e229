import { join } from 'node:path';
import { expect, test } from 'vitest';
import { composeApps } from './compose-apps.ts';
import type { ListedContainer } from './probes/runtime/engine.ts';
import { readInspect } from './probes/runtime/inspect.ts';

const folders = { shop: '.', cache: '..', deleted: 'deleted' };
type Container = [project: keyof typeof folders, image: string, state: string, variable?: string];

async function projectsOf(...containers: Container[]) {
  const listed = containers.map(([project, image, state], at) => {
    const origin = { project, folder: join(import.meta.dirname, folders[project]) };
    return { id: String(at), image, state, call: { origin } } as ListedContainer;
  });
  const inspect = async (id: string) =>
    readInspect({ Id: id, Name: '/app', State: {}, Config: { Env: containers[Number(id)]?.slice(3) } });
  const apps = await composeApps([{ listed, inspect }], new AbortController().signal);
  return apps.map(({ name }) => name.replace('The compose project ', ''));
}

test('a project is found by its Redis, even if only the app runs', async () => {
  expect(await projectsOf(['shop', 'redis:8', 'exited'], ['shop', 'app', 'running'])).toEqual(['shop']);
});

test("an app comes before another project's Redis", async () => {
  const app: Container = ['shop', 'app', 'running', 'BROKER=redis://redis'];
  expect(await projectsOf(['cache', 'redis:8', 'running'], app, app)).toEqual(['shop', 'cache']);
});

test('projects that are stopped, deleted or without Redis are left out', async () => {
  expect(
    await projectsOf(['cache', 'redis', 'exited'], ['deleted', 'redis', 'running'], ['shop', 'app', 'running', 'A=1']),
  ).toEqual([]);
});
