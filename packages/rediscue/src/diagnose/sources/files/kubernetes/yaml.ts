import type { ReadingProblem } from '../reading.ts';
import { buildYaml, isNullText, type YamlScalar } from '../yaml/build.ts';
import { parseYaml } from '../yaml/parse.ts';
import type { Node } from './tree.ts';

/** A text between two `---`, with the number of its first line. */
export interface Chunk {
  text: string;
  line: number;
  /** Spaces that stood before each of its lines, where it is a block of another document. */
  indent?: number;
}

/** Splits a stream into its documents. By the rules of YAML, `---` at the beginning of any line ends a document. */
export function chunksOf(text: string): Chunk[] {
  const chunks: Chunk[] = [];
  let start = 0;
  let startLine = 1;
  let line = 1;
  for (let from = 0; from < text.length;) {
    const end = text.indexOf('\n', from);
    const next = end === -1 ? text.length : end + 1;
    if (/^(---|\.\.\.)(?=\s|$)/.test(text.slice(from, from + 4))) {
      chunks.push({ text: text.slice(start, from), line: startLine });
      const isEnd = text[from] === '.';
      start = isEnd ? next : from;
      startLine = isEnd ? line + 1 : line;
    }
    line += 1;
    from = next;
  }
  chunks.push({ text: text.slice(start), line: startLine });
  return chunks.filter((chunk) => chunk.text.trim() !== '');
}

/** Parses one document. Null, with a problem, when it is no YAML or grows beyond all bounds. */
export function parseChunk(file: string, chunk: Chunk, problems: ReadingProblem[]): Node | null {
  const parsed = parseYaml(chunk.text.trimEnd());
  const place = (line: number, column: number) => ({
    file,
    line: line + chunk.line - 1,
    column: column + (chunk.indent ?? 0),
  });
  const [first] = parsed.problems;
  if (first) {
    const { from, ...problem } = first;
    const { line, col } = parsed.lines.linePos(from);
    problems.push({ ...problem, place: place(Math.max(1, line), Math.max(1, col)) });
    return null;
  }
  let isWhole = true;
  const [root] = buildYaml<Node>(
    parsed,
    {
      place,
      scalar: (scalar) => scalarOf(scalar, chunk.text),
      list: (items, at) => ({ is: 'list', items, place: at.place }),
      map: (entries, at) => ({
        is: 'map',
        entries: new Map([...entries].map(([key, { value }]) => [key, value])),
        place: at.place,
      }),
      repeated: (key, at) =>
        problems.push({
          place: at,
          why:
            `the key \`${key}\` is there twice in one mapping: newer tools refuse that, ` +
            'and older ones use the last value',
        }),
    },
    (problem) => {
      if (problem.isLeftOut) problems.push(problem);
      isWhole &&= !problem.isLeftOut;
    },
  );
  return isWhole ? (root ?? null) : null;
}

/** Kubernetes' tools read YAML 1.1, where these are booleans, too. */
const yes = /^(?:true|True|TRUE|yes|Yes|YES|on|On|ON)$/;
const no = /^(?:false|False|FALSE|no|No|NO|off|Off|OFF)$/;
const number = /^(?:[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?|0o[0-7]+|0x[\da-fA-F]+)$/;

function scalarOf({ text, style, tag, from, to, place }: YamlScalar, source: string): Node {
  const isPlain = style === 'plain' && !tag?.endsWith(':str');
  if (isPlain && isNullText({ text, style })) return { is: 'scalar', value: null, text: '', style, place };
  const lines = style === 'literal' ? source.slice(from, to) : '';
  const indent = /^[^\n]*\n(?:[ \t]*\r?\n)*( *)/.exec(lines)?.[1]?.length ?? 0;
  return { is: 'scalar', value: isPlain ? typed(text) : text, text, style, ...(lines === '' ? {} : { indent }), place };
}

function typed(text: string): string | number | boolean {
  if (yes.test(text)) return true;
  if (no.test(text)) return false;
  return number.test(text) ? Number(text) : text;
}
