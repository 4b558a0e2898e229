import { expect, test } from 'vitest';
import { withOwnSudo, withSudoCall } from './sudo.ts';

test('the advice to use sudo gets its command, but no password', () => {
  const text = 'Only root may. Run this\n  with sudo.\n';
  expect(withSudoCall(text, ['run', 'repair-log'])).toContain('with sudo:\n    sudo rediscue run repair-log\n');
  expect(withSudoCall(text, ['run', 'repair-log', '--target', 'redis://:secret@cache'])).toBe(text);
});

test('sudo keeps what the command needs', () => {
  const [line, installed] = ['sudo rediscue diagnose', ['/usr/bin/node', '/usr/local/bin/rediscue']];
  expect(withOwnSudo(line, { HOME: '/home/dev' }, installed)).toBe(line);
  expect(withOwnSudo(line, { BROKER: 'redis://cache', REDIS_PASSWORD: 'secret' }, installed)).toBe(
    'sudo --preserve-env=BROKER,REDIS_PASSWORD rediscue diagnose',
  );
  expect(withOwnSudo(`Set REDISCLI_AUTH first.\n${line}`, {}, installed)).toContain('--preserve-env=REDISCLI_AUTH ');
  const ofSsh = { REDISCUE_BIN: '/home/dev/bin', REDISCUE_SHELL: '/home/dev/far', REDISCUE_SUDO: '1' };
  expect(withOwnSudo(line, ofSsh, ['/home/dev/libexec/node'])).toBe(line);
  expect(withOwnSudo(line, {}, ['/home/dev/.nvm/bin/node'])).toBe('sudo env "PATH=$PATH" rediscue diagnose');
});
