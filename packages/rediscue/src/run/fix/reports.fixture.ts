import type { Edit } from '../../diagnose/judge/actions/action.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { sample } from '../../diagnose/report/sample.fixture.ts';

export const compose =
  'services:\r\n  app: # the shop\r\n    environment:\r\n      REDIS_HOST: localhost # here\r\n      ' +
  'REDIS_PASSWORD: hunter2-planted\r\n';
export const root = (edits: Edit[], code = 'config/localhost-in-container'): RootCause => ({
  key: code,
  code,
  severity: 'critical',
  target: null,
  summary: 'x.',
  where: edits.map(({ file, line }) => ({ file, line })),
  chain: [],
  evidence: [],
  remedies: [
    { title: 'x', commands: [], risk: 'safe', runbook: null, verify: 'x', changes: true, needs: [], places: [], edits },
  ],
});
export const report = (...rootCauses: RootCause[]): Report => ({
  ...sample,
  status: rootCauses.length > 0 ? 'down' : 'healthy',
  rootCauses,
});
export const hostEdit: Edit = { file: 'compose.yml', line: 4, find: 'localhost', replace: 'redis' };

export const service = (name: string, ...variables: string[]) =>
  `  ${name}:\n    image: shop:1\n    environment:\n${variables.map((each) => `      ${each}\n`).join('')}`;
export const url = 'REDIS_URL=redis://localhost\n';
export const twoServices = (both: string, mode: string) =>
  `services:\n  app: { image: shop, ${both} }\n  worker: { image: shop, ${both}, network_mode: ${mode} }\n` +
  '  redis: { image: redis }\n';
