import { expect, test } from 'vitest';
import { reportedFixes } from '../../report/build/fixes.ts';
import { plain } from '../../report/options.ts';
import { sample } from '../../report/sample.fixture.ts';
import { renderText } from '../../report/text.ts';
import { fix, run, type Step, through } from '../causes/fixes/index.ts';

const start = run('systemctl', 'start', 'redis');
const server = { host: 'a', port: 1, path: null, tls: null, user: null, password: 'admin', pod: null } as const;

test.each<[Step, string]>([
  [{ do: 'write', file: '/etc/a.conf', text: 'a' }, "printf '%s\\n' a | sudo tee /etc/a.conf"],
  [{ do: 'write', file: 'a.conf', text: 'a' }, "printf '%s\\n' a > a.conf"],
  [{ do: 'keep', file: '/etc/a' }, '{ sudo [ ! -e /etc/a ] || sudo cp -pR /etc/a /etc/a.$(date +%s); }'],
  [through(run('echo', 'a'), ['xargs', 'chown', 'redis']), 'echo a | xargs sudo chown redis'],
  [{ do: 'command', server, words: ['SAVE'] }, 'redis-cli -h a -p 1 SAVE'],
  [
    { do: 'command', server, words: ['--rdb', '/srv/a'] },
    'sudo --preserve-env=REDISCLI_AUTH redis-cli -h a -p 1 --rdb /srv/a',
  ],
  [run('sudo', 'rediscue', 'diagnose'), 'sudo rediscue diagnose'],
  [run('systemctl', '--user', 'start', 'app'), 'systemctl --user start app'],
  [run('redis-server', 'redis.conf'), 'redis-server redis.conf'],
])('sudo goes only where it is needed: %j', (step, line) => {
  const [shown] = reportedFixes([fix('Do it', [start, step])], undefined, true);
  expect(shown?.commands.join(' && ')).toBe(`sudo systemctl start redis && ${line}`);
});

test('the runbook gets sudo too, and root gets none', () => {
  const textFor = (usesSudo: boolean) => {
    const remedies = reportedFixes([fix('Start it', start, { runbook: 'restart-redis' })], undefined, usesSudo);
    return renderText(
      { ...sample, rootCauses: sample.rootCauses.slice(0, 1).map((root) => ({ ...root, remedies })) },
      plain,
    );
  };
  expect(textFor(true)).toContain('Start it:\n    sudo systemctl start redis\n');
  expect(textFor(true)).toContain('\n    sudo rediscue run restart-redis');
  expect(textFor(false)).not.toContain('sudo');
});
