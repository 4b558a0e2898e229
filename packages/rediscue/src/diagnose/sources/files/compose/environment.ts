import type { Variable, VariableLayer, VariableLine } from '../reading.ts';
import { envValues } from './env-file.ts';
import { withoutValue } from './interpolate.ts';
import { mappingOf } from './merge.ts';
import { resolvePath } from './paths.ts';
import { firstOf, mapScope, type Scope, type ScopedValue } from './scope.ts';
import { isTrue, quietText, type Session, textOf } from './session.ts';
import { childOf, type Entry, entryOf, itemsOf, type MapNode, type Node, placeIn, placeOf } from './tree.ts';

/** The variables of a service. `environment` beats its env files, of which the last one wins. */
export function layersOf(session: Session, service: MapNode, name: string, project: Scope): VariableLayer[] {
  const environment = childOf(service, 'environment');
  const own = environment ? ownVariables(session, environment) : [];
  const layers: VariableLayer[] =
    own.length > 0 ? [{ origin: { kind: 'entry', name: 'environment', of: name }, variables: own }] : [];
  const known = new Map<string, ScopedValue>();
  for (const { name: each, value, place } of own)
    if (value !== null) known.set(each, { value, from: { what: 'environment', place } });
  const scope = firstOf(project, mapScope(known));
  return [...layers, ...envFileLayers(session, service, name, scope).toReversed()];
}

/** The first variable with a line of its own. */
export function variableLineOf(service: MapNode): VariableLine | null {
  const environment = entryOf(service, 'environment');
  if (environment === undefined) return null;
  const { source, line } = environment.key;
  const isOneLine = (value: Node) => value.kind === 'scalar' && !value.text?.includes('\n');
  const found = [...mappingOf(environment.value).entries.values()].find(
    ({ key, value }) => key.source.file === source.file && key.line > line && isOneLine(value),
  );
  // The key of an item is the item itself.
  return found ? { place: placeOf(found.key), form: 'kind' in found.key ? 'item' : 'pair' } : null;
}

function ownVariables(session: Session, environment: Node): Variable[] {
  if (environment.kind === 'list') {
    const broken = environment.items.find((item) => item.kind !== 'scalar');
    if (broken)
      session.problem(
        broken,
        'an item of `environment` is `NAME=value` in a list, or `NAME: value` without the dash',
        'pair-in-list',
      );
  } else if (environment.kind === 'scalar' && environment.text !== null)
    session.problem(environment, '`environment` is a map or a list', 'single-value');
  const { entries } = mappingOf(environment);
  if (!session.spend(entries.size, environment)) return [];
  return [...entries].flatMap(([name, entry]) => (name === '' ? [] : (variableOf(session, name, entry) ?? [])));
}

function variableOf(session: Session, name: string, entry: Entry): Variable | null {
  const { value: node } = entry;
  if (node.kind === 'scalar' && node.text === null) return inherited(name, entry);
  const read = textOf(session, node);
  if (read === null) return null;
  const variable: Variable = { name, value: read.value, place: placeOf(node) };
  if (read.unset.length > 0) variable.unset = [...new Set(read.unset)];
  if (read.from !== null) variable.from = read.from;
  else if (read.parts.length > 0) variable.parts = read.parts;
  return variable;
}

/**
 * A name without a value takes that of the shell or of the project's `.env`; without one, the service does not have it,
 * whatever weaker places say.
 */
function inherited(name: string, entry: Entry): Variable {
  const found = entry.value.source.scope(name);
  const place = placeIn(entry);
  return found ? { name, value: found.value, place, from: found.from } : { name, value: null, place, unset: [name] };
}

function envFileLayers(session: Session, service: MapNode, name: string, scope: Scope): VariableLayer[] {
  const shared = new Map<string, VariableLayer>();
  for (const item of itemsOf(childOf(service, 'env_file'))) {
    const pathNode = item.kind === 'map' ? childOf(item, 'path') : item;
    const path = textOf(session, pathNode);
    if (path === null || path.value === '') continue;
    const file = resolvePath(path.node.source.base, path.value);
    const kind = session.files.kind(file);
    const read = session.env(file, quietText(childOf(item, 'format')) === 'raw', item.source.file);
    const origin = { kind: 'env-file', file, setting: 'env_file' } as const;
    if (read === null) {
      const isNeeded = quietText(childOf(item, 'required')) === null || isTrue(childOf(item, 'required'));
      if (kind !== 'file' && !isNeeded) continue;
      if (kind === 'file') session.leftOut(path.node, `the env file \`${file}\` can't be read`);
      else if (path.unset.length > 0)
        session.leftOut(path.node, `the path of the env file depends on ${withoutValue(path.unset)}`);
      else session.dangling('env-file', file, name, path.node);
      shared.set(file, { origin, variables: [], isUnread: true });
      continue;
    }
    if (!session.spend(read.assignments.length, path.node)) break;
    const variables = [...envValues(read, scope, file)].map(
      ([each, { value, from, unset }]): Variable => ({
        name: each,
        value,
        place: from.place,
        ...(unset.length > 0 ? { unset } : {}),
      }),
    );
    // A file that is listed twice counts at its last position.
    shared.delete(file);
    shared.set(file, { origin, variables });
  }
  return [...shared.values()];
}
