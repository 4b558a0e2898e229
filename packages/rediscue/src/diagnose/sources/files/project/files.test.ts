import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { filesIn } from './files.ts';
import { maxIoredisVersion } from './ioredis-version.ts';

let base = '';
let folder = '';
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), 'rediscue-files-'));
  folder = join(base, 'project');
  mkdirSync(folder);
});
afterEach(() => rmSync(base, { recursive: true, force: true }));
const put = (path: string, text = 'x') => {
  mkdirSync(join(folder, path, '..'), { recursive: true });
  writeFileSync(join(folder, path), text);
};

describe('the files of a project', () => {
  test('are those of its own, without what was fetched, built, written about or left by --fix', () => {
    for (const path of [
      'a.py',
      'src/b.ts',
      'node_modules/x/c.js',
      '.venv/d.py',
      'dist/e.js',
      'docs/f.yml',
      '{{name}}/g.env',
      '.env.before-fix-20261121T085305Z',
    ])
      put(path);
    expect(filesIn(folder).paths).toEqual(['a.py', 'src/b.ts']);
  });

  test('are also those below `build` that make images, unless that folder is ignored', () => {
    for (const path of ['build/package/Dockerfile', 'build/package/start.sh', 'build/js/app.js']) put(path);
    expect(filesIn(folder).paths).toEqual(['build/package/Dockerfile', 'build/package/start.sh']);
    put('.gitignore', '/build/\n');
    expect(filesIn(folder).paths).toEqual(['.gitignore']);
  });

  test('are read once, and never outside of the folder', () => {
    put('a/b.txt', 'text');
    put('../outside.txt', 'secret');
    symlinkSync('/etc/passwd', join(folder, 'link'));
    const files = filesIn(folder);
    expect([files.text('a/b.txt'), files.text('a/../a/b.txt'), files.text('nowhere')]).toEqual(['text', 'text', null]);
    expect([files.text('../outside.txt'), files.text('/etc/passwd'), files.text('link')]).toEqual([null, null, null]);
    expect(files.leftOut).toEqual([{ what: 'link', why: 'it is a link that leads out of the project' }]);
  });

  test('are text in whatever encoding their mark says, and as saved for who asks', () => {
    const text = 'REDIS_URL=redis://für\n';
    for (const [name, bytes] of [
      ['utf-8', Buffer.from(`\uFEFF${text}`)],
      ['utf-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ] as const) {
      writeFileSync(join(folder, name), bytes);
      expect([filesIn(folder).text(name), filesIn(folder).bytes(name)]).toEqual([text, bytes]);
    }
  });

  test('are left out by name if zero bytes hide what they say about Redis', () => {
    writeFileSync(join(folder, '.env'), 'REDIS_URL=redis://cache\n', 'utf16le');
    writeFileSync(join(folder, 'other.env'), 'PORT=3000\n', 'utf16le');
    put('keys.js', "redis.get('a\0b');");
    const files = filesIn(folder);
    for (const path of files.paths) files.text(path);
    expect(files.leftOut).toEqual([{ what: '.env', why: 'it has zero bytes between its letters. Save it as UTF-8' }]);
  });

  test('include links to files of the project, and no other links', () => {
    put('config/shop.txt', 'REDIS_HOST=h');
    symlinkSync('config/shop.txt', join(folder, '.env'));
    symlinkSync('config', join(folder, 'more'));
    symlinkSync('/etc/passwd', join(folder, 'b.env'));
    symlinkSync('nowhere', join(folder, 'c.env'));
    const files = filesIn(folder);
    expect(files.paths).toEqual(['.env', 'config/shop.txt']);
    expect(files.text('.env')).toBe('REDIS_HOST=h');
    expect(files.leftOut).toEqual([{ what: 'b.env', why: 'it is a link that leads out of the project' }]);
  });

  test('are not read any more when the time is over, which is reported', () => {
    put('a.env', 'A=1');
    put('b.env', 'B=1');
    let isOver = false;
    const files = filesIn(folder, { stop: () => isOver });
    expect(files.text('a.env')).toBe('A=1');
    isOver = true;
    expect([files.text('a.env'), files.text('b.env')]).toEqual(['A=1', null]);
    expect(files.leftOut).toEqual([
      { what: 'further files of the project', why: 'the time for reading was over; `--budget` gives more' },
    ]);
  });

  test('are only code and settings in a folder of uploads, which is reported', () => {
    for (let at = 0; at <= 2000; at += 1) put(`uploads/${at}.json`);
    for (const name of ['.env', 'a1.yml', 'b1.py', 'package.json']) put(`uploads/${name}`);
    const { paths, leftOut } = filesIn(folder);
    expect(paths).toEqual(['uploads/.env', 'uploads/a1.yml', 'uploads/b1.py', 'uploads/package.json']);
    expect(leftOut).toMatchObject([{ what: 'some files in uploads' }]);
  });

  test('.env is read however late it is', () => {
    put('.env', 'REDIS_PASSWORD=x');
    const files = filesIn(folder, { stop: () => true });
    expect([files.paths, files.text('.env')]).toEqual([['.env'], 'REDIS_PASSWORD=x']);
  });

  test('are found beside any number of pictures, near the top first', () => {
    for (let index = 0; index < 20; index += 1) put(`assets/${index}.png`);
    put('a/b/c/deep.yml');
    put('z/compose.yaml');
    expect(filesIn(folder).paths).toEqual(['a/b/c/deep.yml', 'z/compose.yaml']);
    let looks = 0;
    const files = filesIn(folder, { stop: () => ++looks > 5 });
    expect([files.paths, files.leftOut.length]).toEqual([['z/compose.yaml'], 1]);
  });

  test('that are too large are reported, unless they are data without a word about Redis', () => {
    put('big.yml', `${'x'.repeat(1024 * 1024)}\nurl: REDIS://cache\n`);
    put('data.json', 'x'.repeat(1024 * 1024 + 1));
    const files = filesIn(folder);
    expect([files.text('big.yml'), files.text('data.json')]).toEqual([null, null]);
    expect(files.leftOut).toEqual([{ what: 'big.yml', why: 'it is larger than 1 MiB, and such files are not read' }]);
  });

  test.each([
    ['server.js', 'new Redis(6380)', true],
    ['public/app.js', 'connect("redis://cache")', true],
    ['lib/charts.js', '// Redistribution is permitted', false],
    ['public/editor.js', 'languages.push("redis")', false],
    ['report.html', 'redis', false],
  ])('that are large scripts are reported where they may use Redis: %s with %s', (path, line, isListed) => {
    put(path, `${'x'.repeat(1024 * 1024)}\n${line}\n`);
    const files = filesIn(folder);
    expect(files.text(path)).toBe(null);
    expect(files.leftOut.map(({ what }) => what)).toEqual(isListed ? [path] : []);
  });

  test('that are large lock files are read for their versions, or else reported', () => {
    put('package.json', '{"dependencies": {"ioredis": "^5.4.1"}}');
    put('yarn.lock', `#${'x'.repeat(1024 * 1024)}\nioredis@^5.4.1:\n  version "5.4.1"\n`);
    const files = filesIn(folder);
    expect([files.text('yarn.lock'), maxIoredisVersion(files), files.leftOut]).toEqual([null, '5.4.1', []]);
    truncateSync(join(folder, 'yarn.lock'), 17 * 1024 * 1024);
    expect(maxIoredisVersion(files)).toBe('5.x.x');
    expect(files.leftOut).toEqual([{ what: 'yarn.lock', why: expect.stringContaining('larger than 16 MiB') }]);
  });

  test('what is at a path is reported, also outside', () => {
    put('a/b.txt');
    mkdirSync(join(folder, 'empty'));
    const files = filesIn(folder);
    expect(['a', 'a/b.txt', 'empty', 'nowhere', '/etc'].map((path) => files.kind(path))).toEqual([
      'folder',
      'file',
      'empty-folder',
      null,
      'folder',
    ]);
  });
});
