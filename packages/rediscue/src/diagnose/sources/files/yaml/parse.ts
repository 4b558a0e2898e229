import { LineCounter, type ParsedNode, parseAllDocuments } from 'yaml';
import { withoutLoneCr } from '../lines.ts';
import { withoutTraces } from '../without-traces.ts';

/** A text of one or more documents, parsed once however often it is used. */
export interface ParsedYaml {
  text: string;
  documents: ParsedNode[];
  lines: LineCounter;
  problems: YamlProblem[];
}

/** A fault, as a clause that quotes none of the text, which may hold a secret. */
interface YamlProblem {
  from: number;
  why: string;
  /** A part of the text, or all of it, isn't read. */
  isLeftOut?: true;
}

const maxDocuments = 500;
const maxProblems = 5;
/** Deeper than people write; the parser calls itself for each level. */
const maxNesting = 200;

const tooDeep = { why: 'it is nested too deeply to be read', isLeftOut: true } as const;

const reasons: Readonly<Record<string, string>> = {
  BAD_ALIAS: 'the alias or anchor has no valid name',
  BAD_DQ_ESCAPE: 'double quotes do not have this escape',
  BAD_INDENT: 'the indentation does not fit the lines around it',
  BAD_SCALAR_START: 'a value begins with a character that needs quotes',
  BLOCK_AS_IMPLICIT_KEY: 'one line has two `:` without quotes',
  MISSING_CHAR: 'a character is missing here, such as a closing quote or bracket, or a space after `:`',
  MULTILINE_IMPLICIT_KEY: 'a `:` is missing, or there is text where a key belongs',
  TAB_AS_INDENT: 'the indentation has a tab, but YAML allows only spaces there',
  UNEXPECTED_TOKEN: 'this does not belong here',
};

/**
 * Parses YAML for any format. Scalars stay as they are written: each format has its own idea of numbers. Never throws.
 */
export function parseYaml(given: string): ParsedYaml {
  const text = withoutLoneCr(given);
  const lines = new LineCounter();
  const found: ParsedYaml = { text, documents: [], lines, problems: [] };
  const deep = tooDeepAt(text);
  if (deep !== null) {
    found.problems.push({ from: deep, ...tooDeep });
    return found;
  }
  try {
    const parsed = withoutTraces(() =>
      parseAllDocuments(text, {
        lineCounter: lines,
        schema: 'failsafe',
        uniqueKeys: false,
        prettyErrors: false,
        strict: false,
        logLevel: 'silent',
      }),
    );
    const all = 'empty' in parsed ? [] : parsed;
    const next = all[maxDocuments];
    if (next)
      found.problems.push({
        from: next.range[0],
        why: `it has more than ${maxDocuments} documents; the rest is not read`,
        isLeftOut: true,
      });
    for (const { contents, errors } of all.slice(0, maxDocuments)) {
      if (contents) found.documents.push(contents as ParsedNode);
      for (const { code, pos } of errors.slice(0, maxProblems - found.problems.length))
        found.problems.push({
          from: pos[0],
          why: `it is no valid YAML here: ${reasons[code] ?? 'it cannot be understood'}`,
        });
    }
  } catch {
    found.problems.push({ from: 0, ...tooDeep });
  }
  return found;
}

/** Brackets, and `- - - x`, `? ? ? x` that nest within one line. */
function tooDeepAt(text: string): number | null {
  let depth = 0;
  let indicators = 0;
  for (let at = 0; at < text.length; at += 1) {
    const sign = text[at];
    if (sign === '[' || sign === '{') depth += 1;
    else if (sign === ']' || sign === '}') depth = Math.max(0, depth - 1);
    else if (sign === '\n') indicators = 0;
    else if ((sign === '-' || sign === '?' || sign === ':') && /\s/.test(text[at + 1] ?? '\n')) indicators += 1;
    if (depth > maxNesting || indicators > maxNesting) return at;
  }
  return null;
}
