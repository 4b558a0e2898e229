import { CommandScanner } from './command-scanner.ts';
import { slotCommands, slotScriptFor } from './slot-commands.ts';

export interface Translation {
  /**
   * A command's name on the server that replays the stream; null if it is the same. Each name is asked for once. Throws
   * if that server has no such command.
   */
  nameFor: (name: string) => Promise<string | null>;
}

/** A stream, which begins with a whole command, in the words of the server that replays it. */
export async function* translated(
  stream: AsyncIterable<Buffer>,
  { nameFor }: Translation,
): AsyncGenerator<Buffer, void, undefined> {
  const same = new Set<string>();
  const others = new Map<string, Buffer>();
  const scanner = new CommandScanner({ wants: (name) => (same.has(name) ? null : 0) });
  for await (const chunk of stream) {
    const pieces: Buffer[] = [];
    let done = 0;
    for (const { name, from, to, count } of scanner.scan(chunk)) {
      const upper = name.toUpperCase();
      if (!others.has(upper) && !slotCommands.has(upper)) {
        const other = await nameFor(name);
        if (other === null) {
          same.add(upper);
          continue;
        }
        others.set(upper, Buffer.from(`$${Buffer.byteLength(other)}\r\n${other}\r\n`));
      }
      pieces.push(scanner.bytes.subarray(done, from), others.get(upper) ?? slotScriptFor(count));
      done = to;
    }
    const rest = scanner.bytes.subarray(done, scanner.end);
    yield pieces.length === 0 ? rest : Buffer.concat([...pieces, rest]);
  }
}
