import { painter } from '../../common/text/paint.ts';
import { again } from '../../stack/again.ts';
import type { Access, ClientRecipe } from '../../stack/connect/index.ts';
import type { Terminal } from '../command.ts';

/** All kinds of clients, with their code. */
export function connectText(access: Access, chosen: readonly ClientRecipe[], terminal: Terminal): string[] {
  const paint = painter(terminal);
  return chosen.flatMap(({ title, install, code }, index) => [
    ...(index === 0 ? [] : ['']),
    `${paint('bold', title)}${install === null ? '' : paint('dim', `  (${install})`)}`,
    ...code(access)
      .split('\n')
      .map((line) => (line === '' ? '' : `  ${line}`)),
  ]);
}

/** What to do with a stack that has just started. */
export function nextSteps(shown: string): string[] {
  const steps = [
    ['Start your app', `${again('exec', shown)} -- npm start`],
    ['Open a shell', again('cli', shown)],
    ['Get client code', again('connect node', shown)],
  ];
  return steps.map(([what = '', command]) => `  ${what.padEnd(16)}  ${command}`);
}
