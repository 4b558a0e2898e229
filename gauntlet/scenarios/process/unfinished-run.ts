import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { eventually, projectFolder, startServer } from '../../../testbed/index.ts';
import { program } from '../../harness/diagnose.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a restore was killed after it had emptied the server',
  needs: ['server'],
  arrange: async (world) => {
    const server = await startServer(world, {
      config: { maxmemory: '64mb', 'slowlog-log-slower-than': '60000000', 'repl-diskless-sync-delay': '0' },
    });
    const url = `redis://127.0.0.1:${server.port}`;
    const project = projectFolder(world, { '.env': `REDIS_URL=${url}\n` });
    const run = (...words: string[]) =>
      promisify(execFile)(process.execPath, [program, ...words], {
        cwd: project,
        env: { PATH: process.env.PATH, HOME: world.folder },
      });
    for (let batch = 0; batch < 300; batch += 1)
      await server.call('MSET', ...Array.from({ length: 200 }, (_, n) => [`order:${batch}:${n}`, '1']).flat());
    await run('backup', 'create');
    await server.call('SET', 'marker', '1');
    const restore = run('backup', 'restore', 'latest', '--to', url, '--yes');
    const ended = restore.catch(() => undefined);
    await eventually('it is emptied', async () => Number(await server.call('EXISTS', 'marker')) === 0, {
      withinMs: 120_000,
    });
    restore.child.kill('SIGKILL');
    await ended;
    return {
      project,
      expect: { root: 'process/unfinished-run', says: ['only part of its data', 'run resume restore-backup-1'] },
      byHand: 'it asks before it begins',
      heal: () => run('run', 'resume', '--yes'),
    };
  },
});
