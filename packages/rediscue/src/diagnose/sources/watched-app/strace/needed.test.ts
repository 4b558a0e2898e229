import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { needsStrace } from './needed.ts';

const folder = mkdtempSync(join(tmpdir(), 'rediscue-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
const files = {
  app: '\x7fELF\0 node ',
  flower: '#!/opt/env/bin/python3.12\nimport sys  # go on',
  'web.sh': '#!/bin/sh\n# go\nexec gunicorn web:app',
  'server.sh': '#!/bin/bash\nexec java -jar shop.jar',
  artisan: '#!/usr/bin/env php\n',
  'package.json': JSON.stringify({ scripts: { start: 'next start', api: 'go run .', dev: 'npm run api' } }),
  Makefile: 'run:\n\tgo run .\nimage:\n\tdocker build .\n',
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

it.each([
  ['node server.js go', false],
  ['npm start', false],
  ['python3 -m flask run', false],
  ['bundle exec sidekiq', false],
  ['./flower', false],
  ['./web.sh', false],
  ['sh web.sh', false],
  ['env PORT=1 node server.js', false],
  ['sudo ./app', false],
  ['docker compose up', false],
  ['make image', false],
  ['make run', true],
  ['npm run dev', true],
  ['python3 -u -I main.py', true],
  ['./app', true],
  ['./artisan queue:work', true],
  ['./server.sh', true],
  ['bash server.sh', true],
  ['env PORT=1 ./app', true],
  ['npm run api', true],
  ['python3 -I main.py', true],
  ['bun server.ts', true],
])('%s needs strace: %s', async (line, isNeeded) => {
  const command = line.split(' ');
  expect(await needsStrace(command, join(folder, command[0] ?? ''), folder)).toBe(isNeeded);
});
