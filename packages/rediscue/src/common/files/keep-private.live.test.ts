import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { projectFolder, World } from '../../../../../testbed/index.ts';
import { hideFiles, hideFolder } from './keep-private.ts';

function projectWith(world: World, files: Record<string, string>) {
  const folder = projectFolder(world, files);
  world.run('git', ['init', '-q'], { cwd: folder });
  const read = (name: string) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : null);
  const hide = (name: string) => {
    mkdirSync(join(folder, name), { recursive: true });
    hideFolder(join(folder, name));
  };
  return { folder, read, hide };
}

test.each([
  [{}, null],
  [{ Dockerfile: '' }, '.rediscue\n'],
  [{ 'docker/api.Dockerfile': '' }, '.rediscue\n'],
  [{ 'compose.yaml': 'services:\n  web:\n    build: .\n' }, '.rediscue\n'],
  [{ 'compose.yaml': 'services:\n  redis:\n    image: redis\n' }, null],
  [{ 'deploy/docker/web/Dockerfile': '' }, '.rediscue\n'],
  [{ 'a/b/c/d/e/Dockerfile': '' }, '.rediscue\n'],
  [{ 'deploy/compose.yaml': 'services:\n  web:\n    build:\n      context: ..\n' }, '.rediscue\n'],
  [{ 'compose.yaml': 'services: { web: { build: . } }\n' }, '.rediscue\n'],
  [{ '.dockerignore': '.rediscue\n!.*\n' }, '.rediscue\n!.*\n.rediscue\n'],
  [{ '.gitignore': 'uploads\n', 'web/app.js': '', 'web/uploads/a/Dockerfile': '' }, null],
  [{ '.gitignore': 'Dockerfile\n', 'web/app.js': '', 'web/Dockerfile': '' }, '.rediscue\n'],
  [{ '.dockerignore': 'node_modules' }, 'node_modules\n.rediscue\n'],
  [{ '.dockerignore': 'dist\r\n' }, 'dist\r\n.rediscue\r\n'],
  [{ '.dockerignore': '**/.rediscue/\n' }, '**/.rediscue/\n'],
])('a project with %j gets the rules %j, once', async (files, rules) => {
  await using world = new World();
  const { read, hide } = projectWith(world, files);
  for (const name of ['.rediscue/runs', '.rediscue/watch']) hide(name);
  expect([read('.dockerignore'), read('.rediscue/runs/.gitignore')]).toEqual([rules, '*\n']);
});

test('a build is found behind any number of folders', async () => {
  await using world = new World();
  const others = Array.from({ length: 400 }, (_, index) => [`a${index}/notes.txt`, '']);
  const { read, hide } = projectWith(world, { ...Object.fromEntries(others), 'z/web/Dockerfile': '' });
  hide('.rediscue/runs');
  expect(read('.dockerignore')).toBe('.rediscue\n');
});

test('a repository is walked again only after some minutes', async () => {
  await using world = new World();
  const { folder, read, hide } = projectWith(world, { 'web/app.js': '' });
  hide('.rediscue/runs');
  writeFileSync(join(folder, 'web/Dockerfile'), '');
  hide('.rediscue/runs');
  expect(read('.dockerignore')).toBeNull();
  vi.setSystemTime(Date.now() + 600_000);
  onTestFinished(() => void vi.useRealTimers());
  hide('.rediscue/runs');
  vi.useRealTimers();
  expect(read('.dockerignore')).toBe('.rediscue\n');
});

test('every context above a folder gets a rule, in each of its ignore files', async () => {
  await using world = new World();
  const { read, hide } = projectWith(world, { 'api/Dockerfile': '', 'api/Dockerfile.dockerignore': '' });
  hide('api/backups');
  const files = ['.dockerignore', 'api/.dockerignore', 'api/Dockerfile.dockerignore'];
  expect(files.map(read)).toEqual(['api/backups\n', 'backups\n', 'backups\napi/backups\n']);
});

test('in a shared folder, only our files are hidden', async () => {
  await using world = new World();
  const files = { Dockerfile: '', 'data/notes.txt': '', 'data/redis_backup_1/data.rdb': '', 'data/a [1].resp': '' };
  const { folder, read } = projectWith(world, files);
  hideFiles(join(folder, 'data'), 'redis_backup_*');
  expect(read('.dockerignore')).toBe('data/redis_backup_*\n');
  hideFiles(join(folder, 'data'), 'a [1].resp');
  const taken = world.run('git', ['ls-files', '--others', '--exclude-standard', 'data'], { cwd: folder });
  expect(taken).toBe('data/.gitignore\ndata/notes.txt\n');
});
