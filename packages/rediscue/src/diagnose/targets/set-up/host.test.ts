import { expect, test } from 'vitest';
import { filesOf } from '../../sources/files/files.fixture.ts';
import { projectModel } from '../../sources/files/project/model.ts';
import { readersFor } from '../../sources/files/project/readers.ts';
import type { SeenApp } from '../../survey/apps/of-project.ts';
import { isOfMountedFile } from './host.ts';

const container = (state: string, source: string) =>
  ({ runner: 'container', state, container: { entry: { mounts: [{ type: 'bind', source }] } } }) as SeenApp;
const running = container('running', '/shop/site');

test.each<[string, string, SeenApp[], boolean]>([
  ['a running container mounts it', 'redis', [running], true],
  ['that container has stopped', 'redis', [container('stopped', '/shop/site')], false],
  ['it mounts another folder', 'redis', [container('running', '/shop/docs')], false],
  ['an app runs on the host', 'redis', [running, { runner: 'process', isClient: true } as SeenApp], false],
  ['its address is for the host', 'localhost', [running], false],
])('whether a file belongs to a container: %s', async (_, host, seen, expected) => {
  const compose = 'services:\n  redis:\n    image: redis:7.2\n';
  const files = filesOf({ 'site/.env': `REDIS_URL=redis://${host}:6379\n`, 'compose.yaml': compose }, {});
  const model = projectModel(files, await readersFor(files.paths));
  expect(model.targets.map((each) => isOfMountedFile(each, model, seen, '/shop'))).toEqual([expected]);
});
