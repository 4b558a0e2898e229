import { basename, dirname, join } from 'node:path/posix';
import type { FilePlace, ObjectOf } from '../../../facts/index.ts';
import { linesOf } from '../dockerfile/lines.ts';
import { isDockerfile } from '../dockerfile/names.ts';
import { readDockerfile } from '../dockerfile/read.ts';
import { envFileName, withoutMark } from '../dotenv/file-name.ts';
import { parseDotenv } from '../dotenv/parse.ts';
import { isForeign, isTemplateName } from '../path-kinds.ts';
import type { Files } from '../reading.ts';
import { callsOf, copyIn, literalOf } from '../shell/index.ts';
import { badValues } from './bad-values.ts';
import { namesEnvironment } from './environments.ts';

interface Copy {
  source: string;
  target: string;
  place: FilePlace;
}

const deployScript = /(?:deploy|release).*\.(?:ba)?sh$/i;
const deploymentFile =
  /\.(?:(?:ba)?sh|ya?ml|toml|tf|bicep|service)$|(?:Make|Jenkins)file$|(?:package|(?:task|app|vercel)[^/]*)\.json$/;
/** Ways to set variables without naming them. */
const setsAny = /env[_-](?:vars[_-])?file|envFrom|EnvironmentFile|envsubst|\bsed\b.*\.env|[>:] *\S*\.env(?![\w.])/;
/** Variables from a secret manager, or from a file outside the project. */
const loadsSecrets = /\b(?:doppler|infisical|op|chamber)\W+(?:run|exec)\b|^[ \t]*(?:source|\.) +\/\S*(?:secret|\.env)/m;
/** Commands that leave the content of a file as it is. */
const keepsContent = /^(?:cat|chmod|chown|cp|echo|grep|ls|rsync|scp|source|\.|tar|test|\[+|zip)$/;

const isDeployment = (path: string): boolean =>
  (isDockerfile(path) || deploymentFile.test(path)) &&
  !isForeign(path) &&
  !path.includes('.devcontainer/') &&
  !['development', 'test'].some((name) => namesEnvironment(basename(path), name));

/** Bad values in templates that a Dockerfile or a deploy script copies to an env file, and that nothing overrides. */
export function deployedTemplates(files: Files): ObjectOf<'deployed-template'>[] {
  const deployments = files.paths.filter(isDeployment);
  return deployments
    .flatMap((file) => envCopies(file, files))
    .flatMap(({ source, place: copiedAt }) => {
      const file = [join(dirname(copiedAt.file), source), join(source)].find((path) => files.paths.includes(path));
      if (file === undefined || !isTemplateName(basename(file))) return [];
      const others = deployments.map((path) => (files.text(path) ?? '').replace(/^[ \t]*#.*/gm, '')).join('\n');
      if (setsAny.test(others) || loadsSecrets.test(others)) return [];
      const assignments = parseDotenv(files.text(file) ?? '');
      // A reference may be replaced when the file is read.
      const values = new Map(assignments.map(({ name, value }) => [name, value.includes('$') ? null : value]));
      for (const [name] of others.matchAll(/(?<!\$\{?)\b\w*(?:REDIS|VALKEY)\w*/g))
        if (!name.endsWith('_PORT') || !/^\d+$/.test(values.get(name) ?? '6379')) values.set(name, null);
      const variant = envFileName(withoutMark(file) ?? '')?.variant ?? null;
      return badValues([...values].map(([name, value]) => ({ name, value }))).map((bad) => ({
        kind: 'deployed-template' as const,
        name: bad.variable,
        place: { file, line: assignments.findLast(({ name }) => name === bad.variable)?.line ?? 1 },
        data: { ...bad, copiedAt, variant },
      }));
    });
}

/** The last copy to each env file. */
function envCopies(file: string, files: Files): Copy[] {
  const read = isDockerfile(file) ? inImage : deployScript.test(file) && inScript;
  const copies = read ? read(file, files.text(file) ?? '') : [];
  const ofEnv = copies.filter(({ target }) => envFileName(target) !== null);
  return [...new Map(ofEnv.map((copy) => [basename(copy.target), copy])).values()];
}

/** Only the last stage runs. Earlier ones often copy a template so that the app compiles. */
function inImage(file: string, text: string): Copy[] {
  const stage = readDockerfile(file, text)?.stages.at(-1);
  if (stage === undefined) return [];
  const runs = linesOf(text).instructions.filter(({ name, line }) => name === 'RUN' && line > (stage.place.line ?? 0));
  if (runs.some((run) => /\brm\b.*\.env\b/.test(run.text))) return [];
  return [
    ...stage.copies.map(({ sources: [source = ''], target, place }) => ({ source, target, place })),
    ...runs.flatMap((run) => inScript(file, run.text, run.line)),
  ].toSorted((a, b) => (a.place.line ?? 0) - (b.place.line ?? 0));
}

/** A copy behind a condition usually makes a first file, which a person then fills in. */
const inScript = (file: string, text: string, firstLine = 1): Copy[] =>
  callsOf(text).flatMap(({ words, command }, index, calls) => {
    const copy = copyIn(words.map(literalOf));
    if (copy === null || command.depth > 0) return [];
    const isChangedLater = calls.slice(index + 1).some((call) => {
      const [program, ...rest] = call.words.map((word) => basename(literalOf(word) ?? ''));
      return rest.includes(basename(copy.target)) && !keepsContent.test(program ?? '');
    });
    if (isChangedLater) return [];
    const before = text.slice(0, command.from).split('\n');
    const isConditional = /\|\||\[|\btest\b/.test(before.at(-1) ?? '');
    return isConditional ? [] : [{ ...copy, place: { file, line: firstLine + before.length - 1 } }];
  });
