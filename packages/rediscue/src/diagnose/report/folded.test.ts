import { expect, test } from 'vitest';
import { auditOf } from '../found-in-files.fixture.ts';
import type { Report, RootCause } from './contract.ts';
import { renderers } from './index.ts';
import { plain } from './options.ts';

const workflow = `on: push
jobs:
  image:
    runs-on: ubuntu-latest
    steps:
      - uses: docker/login-action@v3
        with:
          password: \${{ secrets.REGISTRY_TOKEN }}
`;
const audited = () =>
  auditOf({
    '.github/workflows/image.yml': workflow,
    'compose.yaml':
      'services:\n  web:\n    image: shop:1\n    depends_on: [redis]\n' +
      '    environment: [NODE_ENV=production, REDIS_URL=redis://redis:6379]\n' +
      '  redis:\n    image: redis:5.0.7\n    volumes: [data:/data]\nvolumes:\n  data:\n',
  });

test('other checks come last, and take one line of the text together with good practice', async () => {
  const report = await audited();
  const codes = report.rootCauses.map(({ code }) => code);
  expect(codes).toContain('container/no-health-check');
  expect(codes.at(-1)).toBe('delivery/unpinned-action');
  const text = renderers.text(report, plain);
  expect(text).toContain('Redis 5.0');
  expect(text).toMatch(/\n {2}Not shown: \d tips on good practice, 1 warning that isn't about Redis itself\.\n/);
  expect(text).not.toMatch(/login-action|health check/);
});

test('-v, JSON and SARIF keep them', async () => {
  const report = await audited();
  for (const render of [renderers.text, renderers.json, renderers.sarif])
    expect(render(report, { ...plain, verbose: true })).toContain('login-action');
});

test('what fails the run is not folded', async () => {
  const report = await auditOf({ '.env': 'REDIS_URL=redis://localhost\n', '.github/workflows/image.yml': workflow });
  expect(renderers.text(report, { ...plain, failsOnWarnings: true })).toContain('login-action');
});

test('a warning about what happens now stands above serious advice', async () => {
  const report = await audited();
  const root = (code: string, severity: RootCause['severity'], summary: string): RootCause => ({
    ...{ key: code, code, severity, summary, target: null, where: [], chain: [], evidence: [], remedies: [] },
  });
  const rootCauses = [
    root('persistence/off', 'error', 'Nothing is saved.'),
    root('memory/near-limit', 'warning', 'Memory is nearly full.'),
  ];
  const live: Report = { ...report, look: 'live', status: 'degraded', rootCauses };
  expect(renderers.text(live, plain)).toMatch(/Memory is nearly full\.\n\n {2}Nothing is saved/);
});
