import type { Evaluator } from '../code/evaluate.ts';
import { lastName, type Source } from '../code/syntax/tree.ts';
import type { DeclaredObject, Files } from '../reading.ts';
import { isSourcePath } from './paths.ts';

const packages = new Set(['redis', '@redis/client', '@node-redis/client']);
/** It connects the client that it is given. TypeORM makes its own, and Redis OM expects an open one. */
const connecting = /['"]@keyv\/redis['"]/;
/** Of Rediscue's own library, only `ready` connects a client: called, or imported under another name. */
const usesReady = (text: string): boolean =>
  /['"]@rediscue\/client['"]/.test(text) && /\bready\s{0,80}(?:\(|as\b|:)/.test(text);
/** Other services, whose clients have a method `connect` as well. */
const foreign = /mongo|prisma|sequelize|typeorm|postgres|mysql|knex|kafka|rabbit|amqp|nats|mqtt|^(?:pg|pool)/i;
/** Matches `connect` as a call or as a value, and its receiver. */
const connects = /(?<![\w$])([\w$]{0,60})[)\]]{0,9}[?!]?\s{0,80}\.\s{0,80}connect\b(?!\s{0,80}\(\s{0,80}[^\s)])/g;

/** Express' generator makes `bin/www`, which starts the application. */
const program = /(?:^|\/)bin\/[\w-]+$/;

/** Whether any code may connect a client of Redis. `own`: their names, whatever else is called so. */
const isConnected = (files: Files, own: readonly (string | null)[]): boolean =>
  files.paths.some((path) => {
    const text = isSourcePath(path) || program.test(path) ? (files.text(path) ?? '') : '';
    if (connecting.test(text) || usesReady(text)) return true;
    return (
      text.includes('connect') &&
      ([...text.matchAll(connects)].some(([, name = '']) => own.includes(name) || !foreign.test(name)) ||
        /[{,]\s{0,80}connect\s{0,80}[},]/.test(text))
    );
  });

/** Clients of node-redis, if no code of the project calls `connect()`. */
export function clientsWithoutConnect(
  source: Source,
  own: Evaluator,
  files: Files,
  majorOf: (name: string, file: string) => number | null,
): DeclaredObject[] {
  const { file, text } = source;
  const made = source.calls.flatMap((call) => {
    const shape = lastName(call.callee) === 'createClient' ? own.shape(call.callee) : null;
    return shape?.kind === 'package' && packages.has(shape.from) ? [{ call, from: shape.from }] : [];
  });
  const names = made.map(({ call }) => call.holder);
  if (made.length === 0 || isConnected(files, names)) return [];
  return made.map(({ call, from }) => ({
    kind: 'client-without-connect',
    name: call.holder ?? 'client',
    place: source.at(call),
    data: {
      package: from,
      major: majorOf(from, file),
      storeMajor: text.includes('connect-redis') ? majorOf('connect-redis', file) : null,
      hasLegacyMode: text.includes('legacyMode'),
    },
  }));
}
