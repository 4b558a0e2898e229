import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { verdictOn } from '../../../verdict.ts';

async function fixFor(url: string, command = 'redis-server') {
  const files = filesOf({
    'compose.yml':
      `services:\n  redis:\n    image: redis:8\n    command: ${command}\n` +
      '  app:\n    build: .\n    environment:\n      - A=b\n',
    'package.json': '{"dependencies":{"ioredis":"5.9.0"}}',
    'app.js': `const Redis = require('ioredis');\nnew Redis(process.env.REDIS_SESSION_URL || '${url}');\n`,
  });
  const report = verdictOn(await factsOfFiles(files), 0);
  expect(JSON.stringify(report)).not.toContain('kq83hvTz');
  return report.rootCauses.find(({ code }) => code === 'config/localhost-in-container')?.remedies[0];
}

test.each([
  ['redis://localhost:6379/1', 'redis://redis:6379/1'],
  ['rediss://shop:@localhost/2?family=4', 'rediss://shop:@redis:6379/2?family=4'],
  // This server would refuse a password.
  ['redis://:kq83hvTz@localhost:6379/3', 'redis://redis:6379/3'],
  ['redis://localhost:6379?password=kq83hvTz&db=4', 'redis://redis:6379?db=4'],
])("a variable that replaces the code's default keeps the rest of it: %s", async (url, value) => {
  expect((await fixFor(url))?.edits).toMatchObject([{ insertBelow: `- REDIS_SESSION_URL=${value}` }]);
});

test('the service refers to a password in .env', async () => {
  const fix = await fixFor('redis://localhost:6379/1', '--requirepass kq83hvTz');
  expect(fix?.title).toContain('REDIS_SESSION_URL=redis://:${REDIS_PASSWORD}@redis:6379/1');
});
