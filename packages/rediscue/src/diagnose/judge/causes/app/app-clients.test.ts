import { expect, test } from 'vitest';
import { plainApp } from '../../../../facts/apps/app-entry.ts';
import type { TargetView } from '../define.ts';
import { appsBehind } from './app-clients.ts';

test('a host app is behind a target by its own folder, and not by that name elsewhere in its path', () => {
  const project = '/srv/api/shop';
  const apps = ['api', 'api/dist', 'worker', 'worker/api', 'api-docs'].map((name) =>
    plainApp('process', name, { folder: `${project}/${name}` }),
  );
  const machine = new Map([['apps', { apps, project }]]);
  const consumers = [{ runs: 'host', folder: 'api', program: null }];
  const target = { consumers, machine, project: { programs: [], machine } } as unknown as TargetView;
  expect(appsBehind(target).map(({ name }) => name)).toEqual(['api', 'api/dist']);
});

test.for([
  ['its own app only', ['web (PID 1)', 'worker (PID 2)'], ['worker (PID 2)']],
  ["the listed app, if the target's own process isn't listed", ['web (PID 1)'], ['web (PID 1)']],
] as const)('of two targets in one folder, the second is behind %s', ([, listed, behind]) => {
  const apps = listed.map((name) => plainApp('process', name, { folder: '/srv/shop' }));
  const machine = new Map([['apps', { apps, project: '/srv/shop' }]]);
  const project = { programs: [], machine, targets: [] as object[] };
  project.targets = ['web (PID 1)', 'worker (PID 2)'].map((name) => ({
    consumers: [{ runs: 'host', folder: '.', program: null, apps: [name] }],
    machine,
    project,
  }));
  expect(appsBehind(project.targets[1] as TargetView).map(({ name }) => name)).toEqual(behind);
});
