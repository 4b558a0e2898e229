import { spawnSync } from 'node:child_process';

const programs =
  'rediscue|npx|npm|sudo|(?:redis|valkey)-(?:cli|server|check-aof|check-rdb)|docker|podman|kubectl|helm|systemctl|' +
  'journalctl|sysctl|aws|az|gcloud|railway|upstash|terraform|brew|printf|export|cd|cp|mv|sed|chown|chmod|mkdir';
const commandStart = new RegExp(`^ +(?:${programs}) `);
const indentOf = (line = ''): number => line.search(/\S/);

/** What a person would copy: each line that begins with a program, and its neighbours of the same indentation. */
export function commandLines(screen: string): string[] {
  const blocks: string[][] = [];
  for (const line of screen.split('\n')) {
    const block = blocks.at(-1);
    if (block !== undefined && indentOf(block[0]) === indentOf(line)) block.push(line);
    else blocks.push([line]);
  }
  return blocks
    .filter((block) => block.some((line) => commandStart.test(line)))
    .flat()
    .map((line) => line.trim());
}

/** A sentence, a column, a comment, a remark in brackets, a placeholder or a full stop. */
const prose = /^[A-Z][a-z]| {2}|(?:^| )#|[`…]|\w \(|<\w[\w -]*>|\w[.,](?: |$)/;
const quotes = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/g;

/** The lines that hold more than a command, and what bash and zsh say about their syntax. zsh is optional. */
export function unpastable(lines: readonly string[]): string[] {
  const distinct = [...new Set(lines)];
  // Each is parsed alone, as the body of a function that is never called.
  const script = 'while IFS= read -r line; do (eval "never() {\n$line\n}") 2>/dev/null || printf "%s\\n" "$line"; done';
  const refused = ['bash', 'zsh'].flatMap((shell) => {
    const { stdout, error } = spawnSync(shell, ['-c', script], {
      input: distinct.map((line) => `${line}\n`).join(''),
      encoding: 'utf8',
    });
    if (error && shell === 'bash') throw error;
    return error ? [] : stdout.split('\n').filter((line) => line !== '');
  });
  return distinct.filter((line) => refused.includes(line) || prose.test(line.replace(quotes, "''")));
}
