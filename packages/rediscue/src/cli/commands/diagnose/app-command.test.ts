import { expect, test } from 'vitest';
import { appInCluster } from './app-command.ts';

test.each([
  ['--context prod -n shop logs api', '--context prod --namespace shop'],
  ['logs --context=prod --namespace=shop api', '--context prod --namespace shop'],
  ['exec api -- head -n 5', '--context "$(kubectl config current-context)"'],
])('`-- kubectl %s` leads to the diagnosis of that cluster', (args, flags) => {
  const { code, hint } = appInCluster('kubectl', args.split(' '));
  expect(code).toBe('diagnose/app-in-container');
  expect(hint?.split('rediscue diagnose ')[1]).toBe(flags);
});
