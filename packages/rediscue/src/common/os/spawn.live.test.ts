import { spawn } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';

const job = `
  import { spawn as plain } from 'node:child_process';
  import { text } from 'node:stream/consumers';
  import { spawn } from '${new URL('./spawn.ts', import.meta.url)}';
  process.on('SIGHUP', () => {});
  const terminal = plain('sh', ['-c', 'while kill -HUP -$PPID; do sleep 0.05; done'], { detached: true });
  for (let n = 0; n < 300; n += 1) process.stdout.write(await text(spawn('printf', ['x'], { detached: true }).stdout));
  terminal.kill();`;

test.runIf(process.platform === 'linux')('each program runs once, whenever our terminal closes', async () => {
  const { stdout } = spawn(process.execPath, ['--input-type=module', '-e', job], { detached: true });
  expect(await text(stdout)).toHaveLength(300);
});
