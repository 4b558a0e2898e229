import { dirname } from 'node:path/posix';
import { javascriptLibraries } from '../../clients/javascript.ts';
import type { Evaluator } from '../code/evaluate.ts';
import { readCode } from '../code/reader.ts';
import { asValue, type Shape } from '../code/shape.ts';
import { lastName, type Source } from '../code/syntax/tree.ts';
import type { DeclaredObject, Reader, ReadingProblem } from '../reading.ts';
import { none, variablesIn } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import { clientsWithoutConnect } from './clients-without-connect.ts';
import { javascript } from './language.ts';
import { resolverOf, rootOf } from './modules.ts';
import { librariesIn, majorsIn } from './package-json.ts';
import { isPackagePath, isSourcePath } from './paths.ts';
import { customVariables, describedSettings } from './settings.ts';

const entry = (shape: Shape, key: string): Shape => (shape.kind === 'table' ? (shape.entries.get(key) ?? none) : none);

/**
 * node-redis sends the login of a root node to that node alone: the others, which it learns from there, get the one in
 * `defaults`.
 */
const clusterLogins = (source: Source, own: Evaluator): DeclaredObject[] =>
  source.calls
    .filter(({ callee }) => lastName(callee) === 'createCluster')
    .flatMap(({ given: [first] }): DeclaredObject[] => {
      const options = own.shape(first?.value);
      const nodes = entry(options, 'rootnodes');
      const [node = none] = nodes.kind === 'items' ? nodes.items : [];
      // Spread options may hold the credentials for all nodes.
      if (options.kind !== 'table' || options.isOpen || entry(options, 'defaults').kind !== 'none') return [];
      const [password, url] = [entry(node, 'password'), entry(node, 'url')].map((each) => asValue(each));
      const hasLogin = url && (variablesIn(url).length > 0 || /\/\/[^/]*@/.test(fixedText(url) ?? ''));
      const login = password && 'place' in password ? password : hasLogin && url;
      if (!login || !('place' in login)) return [];
      const [variable = null] = variablesIn(login);
      const data = { variable, instead: 'defaults: { username, password }' };
      return [{ kind: 'cluster-login', name: 'node-redis', place: login.place, data }];
    });

/** Words without which a file neither reads what Redis is nor connects to it. */
const words = /redis|valkey|bullmq|['"`](?:@nestjs\/)?bull['"`]|bee-queue|['"`]kue['"`]|keyv|redlock|rsmq/i;

const importStart = /(?:from|require\(|import\(?)\s{0,4}['"`](?:npm:|jsr:|https:[^'"`\s]{0,120})?(?:@[\w.-]{1,60}\/)?/;
const libraryWord =
  /redis|valkey|bull|bullmq|bee-queue|kue|keyv|redlock|resque|rsmq|rate-limiter-flexible|socket\.io-emitter/;
const importEnd = /(?:@[^'"`\s]{0,60})?(?:\/[\w./-]{0,60})?['"`]/;
const settingName = /(?:redis|valkey)\w{0,40}['"`]?\s{0,20}[:=]\s{0,20}/;
const settingValue = /[{'"`([]|process\b|env\b|config|async\b|\d|true|false|Number|parseInt/;

/** The same nearer: each finds one thing that is read here. Files that only use a client have none of them. */
const nearer: readonly RegExp[] = [
  // Variables.
  /REDIS|VALKEY/,
  // Addresses.
  /\b(?:redis|valkey)s?:\/\//i,
  // Libraries that are imported.
  new RegExp(
    String.raw`${importStart.source}[\w.-]{0,60}(?:${libraryWord.source})[\w.-]{0,60}${importEnd.source}`,
    'i',
  ),
  // Settings of that name.
  new RegExp(`${settingName.source}(?:${settingValue.source})`, 'i'),
  /registerAs\(\s{0,20}['"`]\w{0,40}(?:redis|cache|queue|bull)/i,
  /\bRedisClient\(|Transport\.REDIS|(?:driver|adapter|type)\s{0,4}:\s{0,4}['"](?:io)?redis/,
];

/** Whether a file is worth being parsed: by a few words, before anything costs. */
const isWorthParsing = (text: string | null): boolean =>
  text !== null && words.test(text) && nearer.some((pattern) => pattern.test(text)) && !isBundle(text);

/** Generated code. Bundles and minified files only copy settings that are declared elsewhere. */
function isBundle(text: string): boolean {
  if (/__webpack_require__|__commonJS\(|\bsystemJSPrerequisite\b|^\/\*! For license information/.test(text))
    return true;
  let lines = 1;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines += 1;
  return text.length / lines > 350 && text.length > 2_000;
}

/** Reads JavaScript and TypeScript: where code connects to Redis, what it reads for that, and what it falls back to. */
export const javascriptReader: Reader = {
  id: 'javascript',
  detect: (path) => isSourcePath(path) || isPackagePath(path),
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const libraries = paths.filter(isPackagePath).flatMap((path) => librariesIn(path, files, problems));
    const sources = paths.filter((path) => !isPackagePath(path) && isWorthParsing(files.text(path)));
    const all = new Set(files.paths);
    const found: DeclaredObject[] = [];
    const majorOf = majorsIn(libraries);
    const code = readCode(sources, files, {
      language: javascript,
      libraries: javascriptLibraries,
      about: /./,
      helper: /(?!)/,
      resolve: resolverOf(files),
      partOf: (file) => rootOf(dirname(file), all),
      majorOf,
      made: (source, own) => {
        found.push(...clusterLogins(source, own), ...clientsWithoutConnect(source, own, files, majorOf));
        return customVariables(source, own);
      },
      more: describedSettings,
    });
    const objects = [...libraries.map(({ object }) => object), ...found];
    return { uses: code.uses, objects, problems: [...problems, ...code.problems] };
  },
};
