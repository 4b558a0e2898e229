import { Writable } from 'node:stream';
import { McpServer } from '@modelcontextprotocol/server';
import { StdioServerTransport, serveStdio } from '@modelcontextprotocol/server/stdio';
import { version } from '../../common/version.ts';
import { answer, type Shown } from './answer.ts';
import { instructions } from './instructions.ts';
import { compactly } from './schema.ts';
import { tools } from './tools/index.ts';
import { connect, type McpSettings } from './use.ts';

interface Options extends McpSettings, Shown {
  /** The person, or the system, ends this process. */
  signal: AbortSignal;
}

/** Talks to one client until it, or the person, ends it. Then everything that still runs is stopped. */
export async function serve({ signal, ...options }: Options): Promise<void> {
  using stdout = protocolAlone();
  const stopping = new AbortController();
  const running = new Set<Promise<unknown>>();
  const useFor = connect(options);
  const offered = tools.filter(({ changes }) => options.mayChange || !changes);

  const server = () => {
    const made = new McpServer(
      { name: 'rediscue', version },
      { capabilities: { tools: { listChanged: false } }, instructions: instructions(options.mayChange) },
    );
    for (const tool of offered) {
      const { name, what: description, input, output, changes = false } = tool;
      const about = { description, inputSchema: compactly(input), outputSchema: compactly(output) };
      const annotations = changes ? { destructiveHint: true } : { readOnlyHint: true };
      made.registerTool(name, { ...about, annotations }, async (given, { mcpReq }) => {
        const use = useFor(AbortSignal.any([mcpReq.signal, stopping.signal]));
        const work = answer(tool, given, use, options);
        running.add(work);
        return work.finally(() => running.delete(work));
      });
    }
    return made;
  };

  const ended = new Promise<unknown>((resolve) => {
    for (const name of ['end', 'close']) process.stdin.once(name, resolve);
    stdout.stream.once('error', resolve);
    signal.addEventListener('abort', resolve, { once: true });
  });
  const transport = new StdioServerTransport(process.stdin, stdout.stream);
  const onerror = ({ message }: Error) => void process.stderr.write(`${message}\n`);
  const connection = serveStdio(server, { transport, onerror });
  await ended;
  stopping.abort();
  await connection.close();
  await Promise.allSettled(running);
}

/** From now on, nothing else reaches the client: what is written to stdout goes to stderr. */
function protocolAlone(): Disposable & { stream: Writable } {
  const { stdout, stderr } = process;
  const { write } = stdout;
  const stream = new Writable({ write: (chunk: Buffer, _, done) => void write.call(stdout, chunk, undefined, done) });
  stdout.write = stderr.write.bind(stderr) as typeof write;
  return {
    stream,
    [Symbol.dispose]: () => {
      stdout.write = write;
    },
  };
}
