/** A system call as `strace -f -y -xx` prints it. The app's data is all hex, so it never looks like syntax. */
export interface SystemCall {
  thread: number;
  name: string;
  /** The text between the brackets. */
  args: string;
  /** Null while the call has not returned. */
  result: number | null;
  /** `ECONNREFUSED`. */
  errno: string | null;
  /** The target of a returned descriptor: a path, or `socket:[123]`. */
  returned: string | null;
}

export type TraceLine = ({ kind: 'call' } & SystemCall) | { kind: 'exit'; thread: number };

const unfinished = ' <unfinished ...>';

/** Reads lines one by one. It joins a call that other threads interrupted, after returning its first half. */
export class TraceLines {
  readonly #begun = new Map<number, string>();

  read(line: string): TraceLine | null {
    const start = /^(\d+) +/.exec(line);
    if (start === null) return null;
    const thread = Number(start[1]);
    let text = line.slice(start[0].length);
    if (text.startsWith('+++ ')) {
      // The thread that called execve goes on under the ID of its process.
      const gone = Number(/^\+\+\+ superseded by execve in pid (\d+)/.exec(text)?.[1] ?? thread);
      this.#begun.delete(gone);
      return { kind: 'exit', thread: gone };
    }
    const resumed = /^<\.\.\. \w+ resumed>/.exec(text);
    if (resumed !== null) {
      text = (this.#begun.get(thread) ?? '') + text.slice(resumed[0].length);
      this.#begun.delete(thread);
    } else if (text.endsWith(unfinished)) {
      text = text.slice(0, -unfinished.length);
      this.#begun.set(thread, text);
    }
    return parseCall(thread, text);
  }
}

function parseCall(thread: number, text: string): TraceLine | null {
  const name = /^(\w+)\(/.exec(text)?.[1];
  if (name === undefined) return null;
  const equals = text.lastIndexOf(' = ');
  const ending = equals < 0 ? null : /^(-?\d+)(?:<([^>]*)>)?(?: (E[A-Z0-9]+))?/.exec(text.slice(equals + 3));
  const args = text.slice(name.length + 1, equals < 0 ? undefined : equals);
  return {
    kind: 'call',
    thread,
    name,
    args: equals < 0 ? args : args.trimEnd().slice(0, -1),
    result: ending === null ? null : Number(ending[1]),
    errno: ending?.[3] ?? null,
    returned: ending?.[2] === undefined ? null : unescaped(ending[2]),
  };
}

const bytesOf = (hex: string) => Buffer.from(hex.replaceAll('\\x', ''), 'hex');

/** Older versions print paths without escapes. */
const unescaped = (text: string): string => (text.startsWith('\\x') ? bytesOf(text).toString() : text);

/** The targets of the descriptors among the arguments. */
export const descriptorsOf = (args: string, count = 1): string[] =>
  args
    .split(', ', count)
    .map((each) => /^\d+<([^>]*)>/.exec(each)?.[1] ?? '')
    .map(unescaped);

/** The buffers of a read or a write. `isCut`: strace printed only the start of it. */
export function buffersOf({ name, args }: SystemCall): { bytes: Buffer; isCut: boolean }[] {
  const isVector = /(?:v|msg)$/.test(name);
  const found = [...args.matchAll(isVector ? /iov_base="([^"]*)"(\.\.\.)?/g : /"([^"]*)"(\.\.\.)?/g)];
  return found.slice(0, isVector ? undefined : 1).map(([, hex = '', dots]) => ({ bytes: bytesOf(hex), isCut: !!dots }));
}

export type SocketAddress = { ip: string; port: number } | { path: string };

export function addressOf(args: string): SocketAddress | null {
  const path = /sun_path=(@?)"([^"]*)"/.exec(args);
  if (path !== null) return { path: path[1] + unescaped(path[2] ?? '') };
  const port = /_port=htons\((\d+)\)/.exec(args)?.[1];
  const ip = /(?:inet_addr\(|inet_pton\(AF_INET6, )"([^"]*)"/.exec(args)?.[1];
  if (port === undefined || ip === undefined) return null;
  // Java and .NET reach IPv4 addresses through IPv6 sockets.
  return { ip: unescaped(ip).replace(/^::ffff:(?=\d+\.)/, ''), port: Number(port) };
}
