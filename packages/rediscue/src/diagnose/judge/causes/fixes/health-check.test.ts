import { expect, test } from 'vitest';
import { filesOf } from '../../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { verdictOn } from '../../../verdict.ts';

const password = 'kq83hvTzW5nXp0aR7';

async function fixFor(lines: readonly string[], env = `REDIS_PASSWORD=${password}`) {
  const files = filesOf({
    'compose.yml': ['services:\n  redis:\n    image: redis:8', ...lines].join('\n    '),
    '.env': `${env}\n`,
  });
  const report = verdictOn(await factsOfFiles(files), 0);
  expect(JSON.stringify(report)).not.toContain(password);
  return report.rootCauses.find(({ code }) => code === 'container/no-health-check')?.remedies[0];
}

const locked = `command: redis-server --requirepass ${password}`;

test.each([
  [['command: redis-server --port 7000'], ['"redis-cli -p 7000 -e ping']],
  [[locked], ['environment: { REDISCLI_AUTH: "${REDIS_PASSWORD}" }', '"redis-cli -e ping']],
  [
    [locked, 'environment:', '  - TZ=UTC'],
    ['- REDISCLI_AUTH=${REDIS_PASSWORD}', '"redis-cli -e ping'],
  ],
  [[locked, 'env_file: .env'], ['REDISCLI_AUTH="$$REDIS_PASSWORD" redis-cli -e ping']],
  [[locked, 'environment:', '  REDISCLI_AUTH: ${REDIS_PASSWORD}'], ['"redis-cli -e ping']],
])('the check gets its port, and its password from a variable: %j', async (lines, added) => {
  const edits = added.map((text) => ({ insertBelow: expect.stringContaining(text) }));
  expect((await fixFor(lines))?.edits).toMatchObject(edits);
});

test.each(['REDIS_PASSWORD=another', `POSTGRES_PASSWORD=${password}`])(
  'a person adds the variable, if only %s is set',
  async (env) => {
    const fix = await fixFor([locked], env);
    expect(fix?.edits).toBeUndefined();
    expect(fix?.places.map(({ how }) => how).join()).toMatch(/REDIS_SERVER_PASSWORD=.*REDISCLI_AUTH.*healthcheck: /);
  },
);

test.each(['--tls-port 6380 --port 0', '--aclfile /etc/users.acl', '--bind redis', '--rename-command PING ""'])(
  'no line is guessed for %s',
  async (options) => {
    expect(await fixFor([`command: redis-server ${options}`])).not.toHaveProperty('edits');
  },
);

test.each(['<<: *base', 'extends: redis'])('no line is added that a job would get by `%s`', async (inherits) => {
  const job = `  seed:\n    ${inherits}\n    command: redis-cli -h redis incr seeded\n`;
  const files = filesOf({ 'compose.yml': `services:\n  redis: &base\n    image: redis:8\n${job}` });
  const fixes = verdictOn(await factsOfFiles(files), 0)
    .rootCauses.filter(({ code }) => ['container/no-health-check', 'container/no-restart-policy'].includes(code))
    .flatMap(({ remedies }) => remedies);
  expect(fixes).not.toEqual([]);
  expect(fixes.flatMap(({ edits = [] }) => edits)).toEqual([]);
});
