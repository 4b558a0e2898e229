import { basename } from 'node:path/posix';
import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import type { ObjectOf } from '../../../../facts/index.ts';
import type { DeclaredObject, Files, Use } from '../reading.ts';

const test = /(?:^|\/)(?:tests?|specs?|__tests__)\/|[._-](?:test|spec)\.\w+$|(?:^|\/)test_[^/]*\.py$/;
const source = /\.(?:[cm]?[jt]sx?|py|rb|php)$/;
/** Servers that tests start themselves, and mocks of one. */
const standIn = new RegExp(
  '(?:redis|valkey)[-_]?(?:mock|memory)|(?:mock|fake|mini|embedded)[-_]?(?:redis|valkey)|testcontainers|' +
    String.raw`(?:\bmock|patch(?:\.object)?|\.setattr)\([^\n]{0,200}redis`,
  'i',
);
/** Scripts that run the tests in containers, which have a network of their own. */
const inContainers = new RegExp(
  String.raw`\bdocker(?:-|\s+)compose\b[^\n]{0,200}\s(?:run|exec|--exit-code-from|--abort-on-container-exit)\b|` +
    String.raw`\bdocker\s+(?:run|exec)\b`,
);
const imports = /\b(?:require|require_relative|import|from)\b/;

/**
 * The client that a pipeline tests against a real server. That runs on the pipeline's own machine, unless a variable
 * says otherwise.
 */
export function testedClients(
  objects: readonly DeclaredObject[],
  uses: readonly Use[],
  files: Files,
): ObjectOf<'tested-client'>[] {
  const isTested = objects.some(
    (each) => each.kind === 'pipeline-job' || (each.kind === 'travis-build' && !each.data.hasService),
  );
  if (!isTested) return [];
  const texts = files.paths
    .filter(
      (path) =>
        (test.test(path) && source.test(path)) ||
        /(?:^|\/)(?:package\.json|Gemfile|composer\.json|[^/]*requirements[^/]*\.txt)$/.test(path),
    )
    .map((path) => files.text(path) ?? '');
  if (texts.some((text) => standIn.test(text))) return [];
  const scripts = files.paths.filter((path) => /(?:^|\/)(?:Makefile|package\.json|[^/]+\.(?:mk|sh))$/.test(path));
  if (scripts.some((path) => inContainers.test(files.text(path) ?? ''))) return [];
  const lines = texts.flatMap((text) => text.split('\n').filter((line) => imports.test(line)));
  const found = uses.find(({ library, fallback, means, place }) => {
    if (library === null || !/_(?:URL|HOST)$/.test(means) || !isLocal(fallback)) return false;
    const name = basename(place.file).replace(/\.\w+$/, '');
    const imported = new RegExp(`[/.'"\\s]${RegExp.escape(name)}(?:\\.\\w+)?['"\\s;)]`);
    return lines.some((line) => imported.test(`${line} `));
  });
  return found ? [{ kind: 'tested-client', name: found.library ?? '', place: found.place, data: {} }] : [];
}

const isLocal = (text: string | null): boolean =>
  text !== null && isOwnMachine(/^(?:\w+:\/\/(?:[^@/]*@)?)?([^:/]+)/.exec(text)?.[1] ?? '');
