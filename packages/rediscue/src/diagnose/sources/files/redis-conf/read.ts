import { readFile, stat } from 'node:fs/promises';
import { dirname, isAbsolute } from 'node:path';
import { decodeText } from '../../../../common/files/text-file.ts';
import { canonicalName, directiveValue } from '../../../../common/redis/known-directives.ts';
import { rememberSecretsIn } from '../../../../common/secrets/known-secrets.ts';
import type { FilePlace } from '../../../../facts/index.ts';
import { splitWords } from '../../../../redis/index.ts';
import { checkDirective } from './check-directive.ts';
import { checkWhole } from './check-whole.ts';
import type { RedisConf } from './conf.ts';
import { refusedMark, trimmed } from './encoding.ts';
import { expandIncludes } from './includes.ts';
import { asRestOfSecret, type OpenSecret, openSecretAfter } from './rest-of-secret.ts';

const maxFileBytes = 1024 * 1024;
const maxFiles = 64;
/** Also those that name no file: each may list folders. */
const maxIncludes = 64;
const maxIncludedBytes = 4 * maxFileBytes;
const maxDirectives = 20_000;
/** A file with this many problems isn't a configuration, and guessing each line's meaning costs time. */
const maxProblems = 500;

interface OpenConf {
  conf: RedisConf;
  workingDirectory: string | null;
  files: Set<string>;
  /** The `include` lines so far, and the size of the files that they name. */
  includes: number;
  includedBytes: number;
}

/** Whether a path looks like one of these files. */
export function isRedisConf(path: string): boolean {
  return (
    /(^|[\\/])(redis|valkey|sentinel|keydb)[^\\/]*\.conf(\.[a-z0-9-]+)?$/i.test(path) ||
    /(^|[\\/])(redis|valkey|sentinel)[\\/][^\\/]*\.conf$/i.test(path)
  );
}

/**
 * Reads the file and its includes. Never rejects. `workingDirectory`: where the server runs; relative includes begin
 * there.
 */
export async function readRedisConf(
  file: string,
  options: { workingDirectory?: string | null } = {},
): Promise<RedisConf> {
  const conf = emptyConf(file);
  const reading: OpenConf = {
    conf,
    workingDirectory: options.workingDirectory ?? null,
    files: new Set(),
    includes: 0,
    includedBytes: 0,
  };
  try {
    const info = await stat(file);
    conf.modifiedAt = info.mtime.toISOString();
    if (!info.isFile()) conf.unreadable = 'it is no file';
    else if (info.size > maxFileBytes) conf.unreadable = 'it is too large for a configuration';
    else {
      await readOne(reading, file, await readFile(file));
      conf.problems.push(...checkWhole(conf));
    }
  } catch (error) {
    conf.unreadable = (error as NodeJS.ErrnoException).code ?? 'unknown error';
  }
  return conf;
}

/** Reads a text without touching the file system: includes are listed, not followed. */
export function parseRedisConf(file: string, content: string | Buffer): RedisConf {
  const conf = emptyConf(file);
  for (const _ of parse(conf, file, content));
  return conf;
}

function emptyConf(file: string): RedisConf {
  const conf: RedisConf = {
    file,
    unreadable: null,
    modifiedAt: null,
    directives: [],
    problems: [],
    variables: [],
    included: [],
    sentinel: false,
    setting(name) {
      const wanted = canonicalName(name);
      return directiveValue(conf.directives.findLast((directive) => canonicalName(directive.name) === wanted));
    },
    lines(name) {
      const wanted = canonicalName(name);
      return conf.directives
        .filter((directive) => canonicalName(directive.name) === wanted)
        .map((directive) => directive.values);
    },
  };
  return conf;
}

async function readOne(reading: OpenConf, file: string, content: Buffer): Promise<void> {
  rememberSecretsIn(decodeText(content));
  reading.files.add(file);
  for (const include of parse(reading.conf, file, content)) {
    const { conf, files, workingDirectory } = reading;
    reading.includes += 1;
    if (reading.includes === maxIncludes + 1)
      conf.problems.push({ place: include.place, kind: 'our-limit', reason: `more than ${maxIncludes} includes` });
    if (reading.includes > maxIncludes) continue;
    const { paths, reason } = await expandIncludes(
      include.path,
      isAbsolute(include.path) ? null : (workingDirectory ?? dirname(reading.conf.file)),
    );
    if (reason) conf.problems.push({ place: include.place, kind: 'our-limit', reason });
    for (const path of paths) {
      if (files.has(path) || files.size >= maxFiles) {
        conf.problems.push({
          place: include.place,
          kind: 'our-limit',
          reason: files.has(path) ? `\`${path}\` is included again` : `more than ${maxFiles} files are included`,
        });
        continue;
      }
      conf.included.push(path);
      try {
        const info = await stat(path);
        if (!info.isFile() || info.size > maxFileBytes) throw new Error('no file of a usable size');
        if (reading.includedBytes + info.size > maxIncludedBytes) {
          conf.problems.push({ place: include.place, kind: 'our-limit', reason: 'the included files are too large' });
          continue;
        }
        reading.includedBytes += info.size;
        await readOne(reading, path, await readFile(path));
      } catch (error) {
        const why = (error as NodeJS.ErrnoException).code ?? 'no file of a usable size';
        conf.problems.push({
          place: include.place,
          kind: why === 'ENOENT' ? 'include' : 'our-limit',
          reason: `\`${path}\` cannot be read (${why})`,
        });
      }
    }
  }
}

/** Adds what a text says to `conf` and yields each include at its place, so that the last one wins across files. */
function* parse(
  conf: RedisConf,
  file: string,
  content: string | Buffer,
): Generator<{ path: string; place: FilePlace }> {
  const text = typeof content === 'string' ? content : decodeText(content);
  const mark = typeof content === 'string' ? null : refusedMark(content);
  if (mark !== null) conf.problems.push({ place: { file, line: 1 }, kind: 'encoding', reason: mark });
  let hasModules = /(?:^|\n)[ \t\r]*loadmodule\s/i.test(text);
  let open: OpenSecret = null;
  for (const [index, line] of text.split('\n').entries()) {
    if (/^(?:#|$)/.test(trimmed(line))) continue;
    if (conf.directives.length >= maxDirectives) {
      conf.problems.push({
        place: { file, line: index + 1 },
        kind: 'our-limit',
        reason: `more than ${maxDirectives} directives`,
      });
      return;
    }
    const words = splitWords(line);
    if (words === null) {
      conf.problems.push({
        place: { file, line: index + 1 },
        kind: 'quotes',
        reason: 'the quotes of the line are not balanced',
      });
      open = openSecretAfter(line, 'quotes') ?? open;
      continue;
    }
    const [first, ...rest] = words;
    if (!first) continue;
    const name = first.text.toLowerCase();
    const values = rest.map((word) => word.text);
    const place: FilePlace = { file, line: index + 1, column: first.column };
    const problem = conf.problems.length < maxProblems ? checkDirective(name, values, hasModules) : null;
    const hidden = asRestOfSecret(open, name, values, problem);
    if (hidden) {
      conf.problems.push({ place, ...hidden });
      open = 'begun';
      continue;
    }
    open = openSecretAfter(line, problem?.kind);
    conf.directives.push({ name, values, place });
    hasModules ||= name === 'loadmodule';
    if (name === 'sentinel') conf.sentinel = true;
    if (problem) {
      const { expected: _, ...saved } = problem;
      conf.problems.push({ place, ...saved });
    }
    for (const word of rest) {
      const variable = /\$\{[A-Za-z_][A-Za-z0-9_]*(?::?[-=?+][^}]{0,200})?\}/.exec(word.text);
      if (variable)
        conf.variables.push({
          place: { file, line: index + 1, column: word.column + variable.index },
          directive: name,
          text: variable[0].replace(/:?[-=?+].*\}$/, '}'),
        });
    }
    if (name === 'include' && values.length === 1) yield { path: values[0] as string, place };
  }
}
