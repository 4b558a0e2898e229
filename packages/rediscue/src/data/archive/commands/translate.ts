import { asScript, element, persistScript } from '../../../redis/late-replay.ts';
import { CommandScanner } from './command-scanner.ts';
import { slotCommands, slotScript } from './slot-commands.ts';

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
  const others = new Map<string, Replacement>();
  const scanner = new CommandScanner({ wants: (name) => (same.has(name) ? null : 0) });
  for await (const chunk of stream) {
    const pieces: Buffer[] = [];
    let done = 0;
    for (const { name, from, to, count } of scanner.scan(chunk)) {
      const upper = name.toUpperCase();
      const replacement = others.get(upper) ?? (await replacementFor(name, nameFor));
      if (replacement === null) {
        same.add(upper);
        continue;
      }
      others.set(upper, replacement);
      pieces.push(scanner.bytes.subarray(done, from), replacement(count));
      done = to;
    }
    const rest = scanner.bytes.subarray(done, scanner.end);
    yield pieces.length === 0 ? rest : Buffer.concat([...pieces, rest]);
  }
}

/** The bytes that replace the name of a command with so many arguments. */
type Replacement = (count: number) => Buffer;

async function replacementFor(name: string, nameFor: Translation['nameFor']): Promise<Replacement | null> {
  if (slotCommands.has(name.toUpperCase())) return (count) => asScript(slotScript, count);
  const other = await nameFor(name);
  if ((other ?? name).toUpperCase() === 'HPERSIST') return (count) => asScript(persistScript, count);
  return other === null ? null : () => Buffer.from(element(other));
}
