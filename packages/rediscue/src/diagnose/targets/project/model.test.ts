import { afterAll, expect, test } from 'vitest';
import { projectFolder, World } from '../../../../../../testbed/index.ts';
import { envFileLayers, filesIn } from './model.ts';

const world = new World();
afterAll(() => world.end());

test('the env file of a named environment wins, and those of others do not count', () => {
  const folder = projectFolder(world, {
    '.env': 'APP_URL=http://127.0.0.1:1',
    '.env.staging': 'APP_URL=http://127.0.0.1:2',
    '.env.production': 'APP_URL=http://127.0.0.1:3',
  });
  const urls = (environment: Record<string, string>) =>
    envFileLayers(filesIn(folder, { environment })).flatMap(({ variables }) => variables.map(({ value }) => value));
  expect(urls({ APP_ENV: 'staging' })).toEqual(['http://127.0.0.1:2', 'http://127.0.0.1:1']);
  expect(urls({})).toEqual(['http://127.0.0.1:1']);
});
