import { expect, test } from 'vitest';
import { withLauncher } from './with-launcher.ts';

test.each([
  '    rediscue run restart-redis',
  '    \x1b[1msudo --preserve-env=REDIS_URL rediscue config drift\x1b[0m',
  'Restart the stack: rediscue down && rediscue up',
  'Run it as that user: sudo -u redis rediscue up',
  '  Start your app    rediscue exec -- npm start',
  '  docker logs web 2>&1 | rediscue explain',
  '  REDISCLI_AUTH=$(cat secret); rediscue diagnose',
  'Then run `rediscue diagnose`.',
])('%j starts the launcher', (line) => {
  expect(withLauncher(line, '/my $& dir/r')).toBe(line.replaceAll('rediscue', () => "'/my $& dir/r'"));
});

test.each([
  'rediscue: unknown command',
  'rediscue 0.4.0',
  '`rediscue pause end` ends a pause.',
  '    systemctl restart rediscue',
  '    docker run rediscue diagnose',
  '  Edit rediscue.yaml first.',
])('%j stays', (line) => {
  expect(withLauncher(line, '/opt/r')).toBe(line);
});
