import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const checkout = join(import.meta.dirname, '../..');
/** Release 0.5.0, the last without the proxy. */
const commit = 'e5b4613';

/** Runs `rediscue render` of that release in a project, from the history of this checkout. Returns its next steps. */
export function renderWithoutProxy(project: string, format: string): string[] {
  const source = mkdtempSync(join(tmpdir(), 'rediscue-release-'));
  try {
    const unpack = `git archive ${commit} packages/rediscue | tar -x -C "$0"`;
    execFileSync('bash', ['-o', 'pipefail', '-c', unpack, source], { cwd: checkout });
    symlinkSync(join(checkout, 'node_modules'), join(source, 'node_modules'));
    const program = join(source, 'packages/rediscue/bin/rediscue.js');
    const output = execFileSync(process.execPath, [program, 'render', format, '--json'], { cwd: project });
    return (JSON.parse(output.toString()) as { formats: [{ next: string[] }] }).formats[0].next;
  } finally {
    rmSync(source, { recursive: true });
  }
}
