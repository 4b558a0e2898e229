import { expect, test } from 'vitest';
import { reload } from '../app/settings/fixes.ts';
import { change } from './steps.ts';

test.each([
  ['supervisor.service', 'Correct it. This restarts all programs of supervisor.service'],
  ['php8.2-fpm.service', 'Correct it. This restarts all sites of php8.2-fpm.service'],
  ['shop.service', 'Correct it'],
])('a fix says what else a restart of %s interrupts', (app, title) => {
  const place = { file: '/srv/shop/.env', line: 1 };
  const restart = reload({ declared: undefined, app }, [{ source: 'file', place }]);
  expect(change('Correct it', place, null, restart).title).toBe(title);
});
