import { expect, test } from 'vitest';
import { lastingName } from '../../../facts/apps/app-entry.ts';
import { scriptOf } from './processes.ts';

test.for([
  ['node app.ts --config units.ts', 'app.ts'],
  ['node --env-file .env -r ./units.ts --inspect ./app.ts', 'app.ts'],
  ['node app.ts --api-token Zk3jd8Hq0sLm2xPa.py', 'app.ts'],
  ['node --title Zk3jd8Hq0sLm2xPa.py app.ts', undefined],
  ['python3 -m gunicorn -c app.ts', undefined],
] as const)('the script of `%s` is %s', ([command, script]) => {
  expect(scriptOf({ words: command.split(' '), folder: import.meta.dirname })).toBe(script);
});

test.for([
  ['node worker.js (PID 412)', 'node'],
  ['node (PID 412)', 'node'],
  ['python3.11 (PID 412)', 'python3.11'],
  ['shop.service', 'shop.service'],
])("a finding's key names %s as %s", ([name = '', lasting]) => {
  expect(lastingName(name)).toBe(lasting);
});
