// One row for each fault: what an application with node-redis says, and when, without and with `ready` of
// `@rediscue/client`. docs/client.md sums up the table that it prints.
import { join } from 'node:path';
import { World } from '../testbed/index.ts';
import { answerOf } from './answer.ts';
import { faults } from './faults.ts';

const cutOffMs = 15_000;

export async function readyBench(): Promise<string> {
  const rows = [['fault', 'without', 'with `ready`', 'exits']];
  for (const { name, arrange } of faults) {
    await using world = new World('rediscue-bench-');
    const { url } = await arrange(world);
    const linesOf = async (how: string) => {
      const command = [process.execPath, join(import.meta.dirname, 'peers/start.mjs'), url, how];
      const { text } = await answerOf(command, { url, cutOffMs, cwd: world.folder });
      return text === null ? ['hangs'] : text.trim().split('\n');
    };
    const [[alone = ''], ours] = [await linesOf('alone'), await linesOf('ready')];
    rows.push([
      name,
      // The first word of an error of Redis is its code.
      alone.replace(/(?<=: [A-Z]+) .*/, ''),
      ours[0]?.replace(/\d+\.\d+\.\d+\.\d+/, 'cache').replace(/(?<=cache:)\d+/, '6379') ?? '',
      ours.at(-1)?.replace(/:.*/, '') ?? '',
    ]);
  }
  return markdown(rows);
}

function markdown([head = [], ...rows]: readonly (readonly string[])[]): string {
  const widths = head.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)));
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`;
  return [line(head), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}
