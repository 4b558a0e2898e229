import { expect, test } from 'vitest';
import { planDocument } from '../commands/plan-document.ts';
import { targetAt } from '../engine/crashes.fixture.ts';
import { rewriteConfig } from '../operations/rewrite-config.ts';
import { redisCliFor } from './by-hand.ts';

test('advice for a server with TLS has its options', () => {
  expect(redisCliFor(targetAt('rediss://cache:6380'), 'cache:6380', 'BGSAVE')).toBe(
    'redis-cli -h cache -p 6380 --tls --sni cache BGSAVE',
  );
});

test.each([
  ['rediss://cache:6380', 'node-2:6380', '-h node-2 -p 6380 --tls --sni node-2'],
  ['rediss://cache:6380', '10.0.0.2:6380', '-h 10.0.0.2 -p 6380 --tls'],
  ['redis://cache:6379', 'cache:6379', '-h cache -p 6379'],
])('the steps of a plan for %s reach %s', (url, server, options) => {
  const plan = { title: '', operations: [rewriteConfig({ server, settings: [{ name: 'hz', from: '10', to: '20' }] })] };
  const { steps } = planDocument({ runbook: { name: 'save' }, plan, target: targetAt(url) }, 'planned');
  expect(steps[0]?.commands).toEqual([`redis-cli ${options} CONFIG REWRITE`]);
});
