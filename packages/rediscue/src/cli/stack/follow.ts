import { existsSync } from 'node:fs';
import { clockTime } from '../../common/local-time.ts';
import { again } from '../../stack/again.ts';
import { takeDown } from '../../stack/await.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { followEvents } from '../../stack/events.ts';
import { layout } from '../../stack/layout.ts';
import type { OpenedStack } from '../../stack/open-stack.ts';
import type { Outcome, World } from '../command.ts';
import { sentences } from '../sentences.ts';
import { sentence } from './sentence.ts';

interface Followed extends OpenedStack {
  /** Events behind this byte of the journal are new. */
  since: number;
  /** This command started it, and stops it on exit. */
  isOurs: boolean;
  json: boolean;
}

/** Prints events until Ctrl-C, or until somebody else stops the stack. */
export async function follow({ folder, shown, stack, since, isOurs, json }: Followed, world: World): Promise<Outcome> {
  const fate = isOurs
    ? 'Ctrl-C stops Redis and keeps your data.'
    : `Ctrl-C only leaves this view. To stop Redis: ${again('down', shown)}`;
  if (!json) world.print(`  ${fate}\n\n`);
  // A deleted folder gets no more events.
  const gone = new AbortController();
  const watch = setInterval(() => existsSync(layout(folder).stack) || gone.abort(), 1000);
  try {
    for await (const event of followEvents(folder, since, AbortSignal.any([world.signal, gone.signal]))) {
      world.print(
        json ? `${JSON.stringify(event)}\n` : `  ${clockTime(Date.parse(event.at))}  ${sentence(event.text)}\n`,
      );
      if (event.event === 'stopped') return { status: 0, stdout: '' };
    }
  } finally {
    clearInterval(watch);
  }
  const end = (text: string): Outcome => ({ status: 0, stdout: json ? '' : sentences(text, world.stdout) });
  if (gone.signal.aborted) return end(`The folder ${shown} was deleted.\n`);
  if (!isOurs) return end(`Redis keeps running. Check it: ${again('status', shown)}\n`);
  let doing = 'stopping';
  using _ = world.progress(() => doing);
  const onStatus = (running: readonly string[]) => {
    doing = `stopping ${running.join(', ')}`;
  };
  const left = await takeDown(folder, stack, { signal: new AbortController().signal, onStatus });
  if (left.length > 0) throw stackCommandErrors.notDown({ left });
  return end(`Stopped. Your data is safe in ${shown}. Start again with \`${again('up', shown)}\`.\n`);
}
