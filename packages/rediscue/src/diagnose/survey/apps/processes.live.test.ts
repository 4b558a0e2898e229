import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hasProc } from '../../../common/os/proc.ts';
import { candidatesIn } from '../../sources/probes/running/find.ts';
import { processApps } from './processes.ts';

test.runIf(hasProc()).each(['cat >out.log', 'tee out.log >/dev/null'])(
  'in `node app.js | %s`, the log is of the app, and the reader is no app',
  async (reader) => {
    const cwd = mkdtempSync(join(tmpdir(), 'rediscue-pipe-'));
    writeFileSync(join(cwd, 'app.js'), "require('fs').writeFileSync('started', ''); setTimeout(() => {}, 60_000);\n");
    const shell = spawn('sh', ['-c', `"$0" app.js | ${reader}`, process.execPath], {
      cwd,
      detached: true,
      stdio: 'ignore',
    });
    onTestFinished(() => {
      if (shell.pid) process.kill(-shell.pid);
      rmSync(cwd, { recursive: true });
    });
    const hasStarted = () => ['started', 'out.log'].every((name) => existsSync(join(cwd, name)));
    await expect.poll(hasStarted, { timeout: 15_000 }).toBe(true);

    const candidates = await candidatesIn(cwd, AbortSignal.timeout(15_000));
    const apps = await processApps(candidates, [], []);
    expect(apps.map(({ command }) => command)).toEqual([[process.execPath, 'app.js']]);
    const logs = await candidates.system.logFiles(candidates.processes[0]?.pid ?? 0);
    expect(logs.map(({ file }) => basename(file))).toEqual(['out.log']);
  },
);
