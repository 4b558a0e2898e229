import { pythonLibraries } from '../../clients/python.ts';
import { usesOfFound } from '../code/client-uses.ts';
import type { Evaluator } from '../code/evaluate.ts';
import { lastName, type Scope, type Source } from '../code/syntax/tree.ts';
import type { Use } from '../reading.ts';
import { lineageOf } from './settings-class.ts';

const arq = pythonLibraries.find(({ id, alone }) => id === 'arq' && alone);
/** The only names that say where Redis is; arq passes over all that it doesn't know. */
const known = /^redis_(?:settings|pool)$/;
/** Names by which people mean the same. */
const meant = /^(?:arq_)?redis(?:_(?:config|conf|settings?|connection|conn|url|uri|dsn|host|server|options))?$/i;

/** Classes of settings for arq's workers that say nothing of Redis: such a worker connects to localhost. */
export function arqWorkers(source: Source, own: Evaluator): Use[] {
  const workers = source.scopes.filter((scope) => isWorker(scope));
  if (!arq || workers.length === 0 || isGivenElsewhere(own)) return [];
  return workers.flatMap((scope) => {
    const lineage = lineageOf(scope, own);
    const names = lineage.flatMap((each) => [...each.names]);
    // Its base class may be third-party code.
    const isOpen = lineage.some(
      (each) => own.origins.basesOf(each).filter((base) => base.scope).length < each.given.length,
    );
    if (isOpen || names.some(([name]) => known.test(name))) return [];
    const [name, bindings = []] = names.find(([each]) => meant.test(each)) ?? [];
    const value = bindings.at(-1)?.value;
    const isSettings = value?.kind === 'call' && /^(?:RedisSettings|from_dsn)$/.test(lastName(value.callee));
    const at = bindings[0] ? source.at(bindings[0]) : null;
    return usesOfFound({
      library: arq,
      parts: [],
      place: source.at(scope),
      holder: null,
      ...(name !== undefined &&
        at?.line !== undefined &&
        value?.kind !== 'function' && {
          ignored: {
            name,
            place: at,
            by: arq.id,
            instead: isSettings ? 'redis_settings' : 'redis_settings = RedisSettings(…)',
            ...(isSettings && { edits: [{ line: at.line, find: name, replace: 'redis_settings' }] }),
          },
        }),
    });
  });
}

const isWorker = ({ kind, name, names, source }: Scope): boolean =>
  kind === 'type' &&
  (names.has('functions') || names.has('cron_jobs')) &&
  (name.endsWith('WorkerSettings') || source.imports.some(({ text }) => /^\s*arq\b/.test(text)));

/** `run_worker(WorkerSettings, redis_settings=…)`, `WorkerSettings.redis_settings = …`. */
const isGivenElsewhere = ({ project }: Evaluator): boolean =>
  ['run_worker', 'create_worker'].some((name) =>
    project.callsOf(name).some(({ given }) => given.some(({ key, isSpread }) => isSpread || known.test(key ?? ''))),
  ) || ['.redis_settings', '.redis_pool'].some((field) => project.fieldsOf(field).length > 0);
