import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findSchedules } from './schedules.ts';

test("only cron jobs and enabled timers that name a worker or the app's folder count", async () => {
  const root = mkdtempSync(join(tmpdir(), 'schedules-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = {
    'etc/crontab': '17 * * * * root run-parts /etc/cron.hourly\n# * * * * * root rq worker --burst\n',
    'etc/cron.d/shop': '*/30 * * * * shop cd /srv/shop && ./drain\n',
    'var/spool/cron/crontabs/mail': '@hourly php artisan queue:work --stop-when-empty\n',
    'etc/systemd/system/timers.target.wants/send.timer': '',
    'etc/systemd/system/send.timer': '[Timer]\nUnit=mails.service\n',
    'etc/systemd/system/mails.service': '[Service]\nExecStart=/usr/bin/rq worker --burst\n',
    'etc/systemd/system/timers.target.wants/fstrim.timer': '',
    'usr/lib/systemd/system/fstrim.service': '[Service]\nExecStart=/sbin/fstrim\n',
    'etc/systemd/system/disabled-worker.timer': '',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  expect(await findSchedules(['/', '/srv/shop'], new AbortController().signal, root)).toEqual([
    { kind: 'cron', name: join(root, 'etc/cron.d/shop') },
    { kind: 'cron', name: join(root, 'var/spool/cron/crontabs/mail') },
    { kind: 'timer', name: 'send.timer' },
  ]);
});
