import { expect, test } from 'vitest';
import { auditOf } from '../judge/found-in-files.fixture.ts';
import type { Report, RootCause } from './contract.ts';
import { renderers } from './index.ts';
import { plain } from './options.ts';

const grafana =
  '  grafana:\n    image: grafana/grafana:12.0.0\n    ports: ["127.0.0.1:3000:3000"]\n' +
  '    environment: [GF_SECURITY_ADMIN_PASSWORD=admin]\n';
const audited = () =>
  auditOf({
    'compose.yaml':
      `services:\n${grafana}` +
      '  web:\n    image: shop:1\n    depends_on: [redis]\n' +
      '    environment: [NODE_ENV=production, REDIS_URL=redis://redis:6379]\n' +
      '  redis:\n    image: redis:5.0.7\n    volumes: [data:/data]\nvolumes:\n  data:\n',
  });

const root = (code: string, severity: RootCause['severity'], summary: string): RootCause => ({
  key: code,
  code,
  severity,
  summary,
  target: null,
  where: [],
  chain: [],
  evidence: [],
  remedies: [],
});

test('other checks come last, and take one line of the text together with good practice', async () => {
  const report = await audited();
  const codes = report.rootCauses.map(({ code }) => code);
  expect(codes).toContain('container/no-health-check');
  expect(codes.at(-1)).toBe('security/default-credentials');
  const text = renderers.text(report, plain);
  expect(text).toContain('Redis 5.0');
  expect(text).toMatch(/\n {2}Not shown: \d tips on good practice, 1 warning that isn't about Redis itself\.\n/);
  expect(text).not.toMatch(/grafana|health check/);
});

test('-v, JSON and SARIF keep them', async () => {
  const report = await audited();
  for (const render of [renderers.text, renderers.json, renderers.sarif])
    expect(render(report, { ...plain, verbose: true })).toContain('grafana');
});

test('what fails the run is not folded', async () => {
  const report = await auditOf({ 'compose.yaml': `services:\n${grafana}  redis:\n    image: redis:8.2.13\n` });
  expect(renderers.text(report, { ...plain, failsOnWarnings: true })).toContain('grafana');
});

test('a warning about what happens now stands above serious advice', async () => {
  const report = await audited();
  const rootCauses = [
    root('persistence/off', 'error', 'Nothing is saved.'),
    root('memory/near-limit', 'warning', 'Memory is nearly full.'),
  ];
  const live: Report = { ...report, look: 'live', status: 'degraded', rootCauses };
  expect(renderers.text(live, plain)).toMatch(/Memory is nearly full\.\n\n {2}Nothing is saved/);
});

const working = async (...rootCauses: RootCause[]): Promise<Report> => ({
  ...(await audited()),
  look: 'live',
  status: 'healthy',
  notChecked: [],
  rootCauses,
});
const noRestart = root('container/no-restart-policy', 'warning', 'It has no restart policy.');
const old = root('security/end-of-life', 'warning', 'It is old.');

test('a healthy report shows risks, and counts housekeeping in one line', async () => {
  const report = await working(noRestart, old, root('security/open-to-the-world', 'warning', 'It is open.'));
  const text = renderers.text(report, plain);
  expect(text).toMatch(/! It is open\..*\n\n {2}2 more notes: rediscue diagnose -v\n$/s);
  expect(text).not.toMatch(/restart policy|is old/);
  for (const options of [{ verbose: true }, { failsOnWarnings: true }])
    expect(renderers.text(report, { ...plain, ...options })).toMatch(/restart policy.*is old/s);
});

test('housekeeping stays if it explains something, and is a warning if Redis is not known to work', async () => {
  const chain = [{ code: 'container/exited' }, { code: noRestart.code }] as RootCause['chain'];
  expect(renderers.text(await working({ ...noRestart, chain }), plain)).toContain('no restart policy');
  expect(renderers.text({ ...(await working(noRestart)), status: 'unknown' }, plain)).toContain('1 warning');
});
