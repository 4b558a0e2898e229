// The supervisor's program: `main.ts FOLDER`. It exits with 0 when there is nothing to supervise. After any other exit
// it is started again.
import { existsSync } from 'node:fs';
import { secretsOf } from '../files/index.ts';
import { layout } from '../layout.ts';
import { readWanted } from '../wanted.ts';
import { becomeSupervisor, startSupervisor } from './ensure.ts';
import { supervise } from './supervise.ts';

const [folder = ''] = process.argv.slice(2);
if (existsSync(layout(folder).stack) && (await becomeSupervisor(folder))) {
  const guard = process.ppid;
  setInterval(() => {
    if (process.ppid === guard) return;
    // The shell that would restart this supervisor was killed: start both again.
    process.on('exit', () => startSupervisor(folder));
    process.exit(0);
  }, 500).unref();
  const { supervisor } = await secretsOf(folder).catch((error: unknown) => {
    // Servers can be stopped without the passwords, and nothing else would stop them if that file is lost.
    if (readWanted(folder)?.state === 'down') return { supervisor: '' };
    throw error;
  });
  await supervise(folder, supervisor);
}
process.exit(0);
