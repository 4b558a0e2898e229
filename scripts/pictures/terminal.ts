import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';

const columns = 80;
const [characterWidth, lineHeight, margin] = [8.4, 19, 16];
const esc = '\u001b';
/** The SGR codes that Rediscue prints, as classes of the picture. */
const colours: Readonly<Record<number, string>> = { 31: 'red', 32: 'green', 33: 'yellow', 36: 'cyan', 90: 'dim' };
const style = `
  text { font: 14px ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace; fill: #e6edf3; white-space: pre }
  .bold { font-weight: bold } .dim { fill: #9198a1 } .red { fill: #ff7b72 } .green { fill: #56d364 }
  .yellow { fill: #e3b341 } .cyan { fill: #76e3ea }`;

/** Runs a command line in a terminal, and returns the prompt and the lines that stay on the screen. */
export async function typed(command: string, folder: string): Promise<string[]> {
  const path = `${join(import.meta.dirname, '../../node_modules/.bin')}:${process.env.PATH}`;
  const env = { PATH: path, HOME: folder, LANG: 'C.UTF-8', TERM: 'xterm', NO_UPDATE_NOTIFIER: '1' };
  const args = ['--quiet', '--command', `stty cols ${columns} rows 50; ${command}`, '/dev/null'];
  const { stdout } = await promisify(execFile)('script', args, { cwd: folder, env });
  // A line of progress is overwritten from its start.
  const lines = stdout
    .trimEnd()
    .split(/\r*\n/)
    .map((line) => line.slice(line.lastIndexOf('\r') + 1));
  return [`${esc}[32m$${esc}[39m ${esc}[1m${command}${esc}[22m`, ...lines];
}

export function terminalPicture(lines: readonly string[]): string {
  const longest = Math.max(columns, ...lines.map((line) => stripVTControlCharacters(line).length));
  const [width, height] = [Math.ceil(longest * characterWidth) + 2 * margin, lines.length * lineHeight + 2 * margin];
  const rows = lines.map(
    (line, index) => `<text x="${margin}" y="${margin + 14 + index * lineHeight}">${spansOf(line)}</text>`,
  );
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" xml:space="preserve">`,
    '<title>A terminal with the output of Rediscue</title>',
    `<style>${style}\n</style>`,
    '<rect width="100%" height="100%" rx="8" fill="#0d1117"/>',
    ...rows,
    '</svg>\n',
  ].join('\n');
}

function spansOf(line: string): string {
  let [weight, colour] = ['', ''];
  // Text and codes alternate.
  const parts = line.split(new RegExp(`${esc}\\[(\\d*)m`));
  const spans = parts.map((part, index) => {
    if (index % 2 === 0) {
      const text = stripVTControlCharacters(part).replace(/[&<>]/g, (each) => `&#${each.charCodeAt(0)};`);
      const classes = `${weight} ${colour}`.trim();
      return classes === '' || text === '' ? text : `<tspan class="${classes}">${text}</tspan>`;
    }
    const code = Number(part);
    if (code === 1 || code === 2) weight = code === 1 ? 'bold' : 'dim';
    if (code === 0 || code === 22) weight = '';
    colour = code === 0 || code === 39 ? '' : (colours[code] ?? colour);
    return '';
  });
  return spans.join('');
}
