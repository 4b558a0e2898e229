import { chmod, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { asNobody, can, startPostgresql, World } from '../../../../../../testbed/index.ts';
import { postgresqlFolder } from '../../../../../../testbed/postgresql.ts';

describe.skipIf(!can('postgresql'))('the daily dump of PostgreSQL', () => {
  const world = new World();
  let folder: string;
  let port: number;

  beforeAll(async () => {
    const statements = ["CREATE ROLE app LOGIN SUPERUSER PASSWORD 'S3cret'", 'CREATE DATABASE shop OWNER app'];
    port = (await startPostgresql(world, { statements })).port;
    folder = await mkdtemp(join(tmpdir(), 'rediscue-dump-'));
    world.defer(() => rm(folder, { recursive: true, force: true }));
    await chmod(folder, 0o777);
    await writeFile(join(folder, 'password'), 'S3cret');
    shell('psql -c "create table orders as select generate_series(1, 1000) as id"', { PGPASSWORD: 'S3cret' });
  });
  afterAll(() => world.end());

  /** As the image's own user. */
  function shell(script: string, more: Record<string, string> = {}): string {
    const environment = {
      PATH: `${postgresqlFolder()}:/usr/bin:/bin`,
      PGHOST: '127.0.0.1',
      PGPORT: String(port),
      PGUSER: 'app',
      PGDATABASE: 'shop',
      PASSWORD_FILE: join(folder, 'password'),
      BACKUPS: join(folder, 'backups'),
      SCRATCH: folder,
      ...more,
    };
    const user = process.getuid?.() === 0 ? asNobody() : [];
    const variables = Object.entries(environment).map((each) => each.join('='));
    return world.run('env', ['-i', ...variables, ...user, 'sh', '-c', `${script} 2>&1 || echo "exit $?"`], {
      cwd: '/',
    });
  }
  const backup = (what: string, more?: Record<string, string>) =>
    shell(`sh ${join(import.meta.dirname, 'postgres-backup.sh')} ${what}`, more);

  test('is kept once it was restored, and makes the health check pass', async () => {
    expect(backup('healthy')).toContain('exit 1');
    expect(backup('once')).toMatch(/is restorable: \d+ bytes, 1 tables/);
    expect(backup('healthy')).toBe('');
    expect((await readdir(join(folder, 'backups'))).filter((name) => name.endsWith('.dump'))).toHaveLength(1);
  });

  test('fails with a wrong password, and where it cannot be restored, and keeps what was good', async () => {
    const wrong = join(folder, 'wrong');
    await writeFile(wrong, 'wrong');
    expect(backup('once', { PASSWORD_FILE: wrong })).toMatch(/The dump failed.*exit 1/s);
    // A pg_dump that writes half of the file, as on a full disk.
    const bin = await mkdtemp(join(tmpdir(), 'rediscue-bin-'));
    world.defer(() => rm(bin, { recursive: true, force: true }));
    await chmod(bin, 0o755);
    await writeFile(
      join(bin, 'pg_dump'),
      `#!/bin/sh\n${postgresqlFolder()}/pg_dump "$@"\nfor file; do :; done\ntruncate -s 1200 "$file"\n`,
      { mode: 0o755 },
    );
    shell('touch "$BACKUPS/shop-1.dump.bad" "$BACKUPS/shop-2.dump.bad"');
    expect(backup('once', { PATH: `${bin}:${postgresqlFolder()}:/usr/bin:/bin` })).toMatch(
      /can't be restored.*exit 1/s,
    );
    expect((await readdir(join(folder, 'backups'))).filter((name) => name.endsWith('.dump'))).toHaveLength(1);
    // It is tried again every five minutes, and must not fill the disk.
    expect(await readdir(join(folder, 'backups'))).toHaveLength(3);
  });

  test('works for the database postgres, and with a policy for another role', () => {
    const policy = 'create role reader; create table t (); create policy p on t to reader using (true)';
    shell(`psql -d postgres -c "${policy}"`, { PGPASSWORD: 'S3cret' });
    expect(backup('once', { PGDATABASE: 'postgres' })).toContain('is restorable');
  });
});
