import { expect, test } from 'vitest';
import type { Report } from '../contract.ts';
import type { RenderOptions } from '../options.ts';
import { copyHint } from './container.ts';

test('the copy is that of the service whose log was quoted', () => {
  const containers = ['web', 'worker'].map((service) => ({ name: `shop-${service}-1`, service }));
  const evidence = [
    { probe: 'appContainers', data: { isNamed: false, containers } },
    { probe: 'appLog', data: { container: { name: 'shop-worker-1' }, events: [{}] } },
  ];
  const report = { status: 'unknown', rootCauses: [], evidence } as unknown as Report;
  expect(copyHint(report, { width: 80 } as RenderOptions)).toContain('    rediscue diagnose --service worker --copy');
});
