import type { FilePlace } from '../../../../facts/index.ts';
import type { StoreEntry, Variable, VariableLayer } from '../reading.ts';
import type { Lookup } from './lookup.ts';
import { expandReferences } from './references.ts';
import { linkedValue } from './service-links.ts';
import { type Entry, isFilledIn, isUnquotedTemplate } from './stores.ts';
import { at, isTrueAt, itemsAt, type Node, scalarAt, textAt } from './tree.ts';

export interface ContainerEnvironment {
  /** The stronger first. */
  layers: VariableLayer[];
  /** The value of `$(NAME)` in the container's command; null: it is set elsewhere. */
  lookup(name: string): string | null | undefined;
  /** `envFrom` names a Secret or a ConfigMap that is not here. */
  isOpen: boolean;
}

interface EnvironmentState {
  look: Lookup;
  /** The program that it is for, as a report names it. */
  by: string;
  known: Map<string, string | null>;
  /** One of the sources has unknown keys: a missing variable may come from there. */
  isOpen: boolean;
}

/** Valid names of variables in Kubernetes. `envFrom` leaves out other keys. */
const variableName = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/;

/**
 * The variables of a container, in the order of Kubernetes: `env` beats `envFrom`, a later source beats an earlier one.
 * The variables that it adds for Services are no layer: nearly every pod has them, and most programs ignore them, see
 * `ServiceLinks`.
 */
export function environmentOf(container: Node, by: string, look: Lookup): ContainerEnvironment {
  const gathering: EnvironmentState = { look, by, known: new Map(), isOpen: false };
  const sources = itemsAt(container, 'envFrom').flatMap((item) => fromSource(item, gathering) ?? []);
  const own = new Map<string, Variable>();
  for (const item of itemsAt(container, 'env')) {
    const variable = variableOf(item, gathering);
    if (!variable) continue;
    own.delete(variable.name);
    own.set(variable.name, variable);
    gathering.known.set(variable.name, variable.value);
  }
  const env: VariableLayer[] =
    own.size > 0 ? [{ origin: { kind: 'entry', name: 'env', of: by }, variables: [...own.values()] }] : [];
  return {
    layers: [...env, ...sources.toReversed()],
    lookup: (name) => lookup(gathering, name),
    isOpen: gathering.isOpen,
  };
}

function lookup({ known, isOpen, look }: EnvironmentState, name: string): string | null | undefined {
  const found = known.get(name);
  if (found !== undefined) return found;
  const linked = linkedValue(name, look.services());
  return linked === undefined && isOpen ? null : linked;
}

/** One entry of `envFrom`. */
function fromSource(item: Node, gathering: EnvironmentState): VariableLayer | null {
  const kind = at(item, 'configMapRef') ? 'ConfigMap' : 'Secret';
  const reference = at(item, kind === 'ConfigMap' ? 'configMapRef' : 'secretRef');
  const name = scalarAt(reference, 'name');
  if (!name || isFilledIn(name.text)) {
    gathering.isOpen = true;
    return null;
  }
  const prefix = textAt(item, 'prefix') ?? '';
  const store = gathering.look.store(kind, name.text);
  if (!store?.complete) gathering.isOpen = true;
  if (!store) {
    if (!isTrueAt(reference, 'optional'))
      gathering.look.missing({ kind, name: name.text, by: gathering.by, place: name.place });
    return null;
  }
  const variables: Variable[] = [];
  for (const entry of store.entries.values()) {
    const variable = prefix + entry.key;
    if (!variableName.test(variable)) continue;
    const value = storedValue(entry, gathering.look);
    gathering.known.set(variable, value);
    variables.push({
      name: variable,
      value,
      place: value === null ? name.place : entry.place,
      from: fromStore({ kind: store.by, name: store.name, key: entry.key }, entry.place),
    });
  }
  return { origin: { kind: 'entry', name: `envFrom ${store.by} ${store.name}`, of: null }, variables };
}

/** A `${NAME}` that a tool fills in is not a value yet. */
const storedValue = ({ value }: Entry, look: Lookup): string | null =>
  value !== null && look.isSubstituted(value) ? null : value;

const fromStore = (entry: StoreEntry, place: FilePlace | null): NonNullable<Variable['from']> => ({
  what: `${entry.kind} ${entry.name}, key ${entry.key}`,
  place,
  entry,
});

/** One entry of `env`; null when it sets nothing. */
function variableOf(item: Node, gathering: EnvironmentState): Variable | null {
  const { look, by } = gathering;
  const name = scalarAt(item, 'name');
  if (!name || name.text === '' || isFilledIn(name.text)) return null;
  const value = at(item, 'value');
  const from = at(item, 'valueFrom');
  const isEmpty = value === undefined || (value.is === 'scalar' && value.value === null);
  if (from?.is === 'map') {
    if (value?.is === 'scalar' && value.text !== '')
      look.problem(
        value.place,
        `${name.text} of ${by} has \`value\` and \`valueFrom\`, which Kubernetes ` +
          `refuses${look.isKustomized ? ': a patch that changes one must set the other to null' : ''}`,
      );
    return fromElsewhere(name.text, name.place, from, gathering);
  }
  if (isEmpty) return { name: name.text, value: '', place: name.place };
  if (value.is !== 'scalar') {
    if (isUnquotedTemplate(value)) return filledIn(name.text, value.place);
    look.problem(value.place, `the value of ${name.text} of ${by} must be a text`);
    return null;
  }
  if (typeof value.value !== 'string' && value.style === 'plain')
    look.problem(
      value.place,
      `the value of ${name.text} of ${by} is a ${typeof value.value}, which Kubernetes refuses: quote it`,
    );
  if (isFilledIn(value.text) || look.isSubstituted(value.text)) return filledIn(name.text, value.place);
  const expanded = expandReferences(value.text, (each) => lookup(gathering, each));
  return {
    name: name.text,
    value: expanded.value,
    place: value.place,
    ...(expanded.unset.length > 0 ? { unset: expanded.unset } : {}),
    ...(expanded.value === null ? { from: { what: 'a variable whose value is set elsewhere', place: null } } : {}),
  };
}

const filledIn = (name: string, place: FilePlace): Variable => ({
  name,
  value: null,
  place,
  from: { what: 'a template that is filled in before it is applied', place: null },
});

function fromElsewhere(name: string, fallback: FilePlace, from: Node, gathering: EnvironmentState): Variable | null {
  const { look, by } = gathering;
  for (const [field, kind] of [
    ['secretKeyRef', 'Secret'],
    ['configMapKeyRef', 'ConfigMap'],
  ] as const) {
    const reference = at(from, field);
    if (!reference) continue;
    const [source, key] = [scalarAt(reference, 'name'), scalarAt(reference, 'key')];
    const place = key?.place ?? source?.place ?? fallback;
    const isOptional = isTrueAt(reference, 'optional');
    if (!source || !key || isFilledIn(source.text) || isFilledIn(key.text))
      return { name, value: null, place, from: { what: `a ${kind} that a template names`, place: null } };
    const store = look.store(kind, source.text);
    const entry = store?.entries.get(key.text);
    if (store && entry) {
      const value = storedValue(entry, look);
      return {
        name,
        value,
        // The place to edit.
        place: value === null ? place : entry.place,
        from: fromStore({ kind: store.by, name: store.name, key: key.text }, entry.place),
      };
    }
    if (store?.complete && isOptional) return null;
    if (store?.complete) look.missing({ kind, name: `${source.text}/${key.text}`, by, place, isCertain: true });
    else if (!store && !isOptional) look.missing({ kind, name: source.text, by, place: source.place });
    return {
      name,
      value: null,
      place,
      from: fromStore({ kind: store?.by ?? kind, name: source.text, key: key.text }, store?.place ?? null),
    };
  }
  const field = scalarAt(from, 'fieldRef', 'fieldPath');
  if (field)
    return {
      name,
      value: look.field(field.text),
      place: field.place,
      from: { what: `field ${field.text}`, place: null },
    };
  const resource = scalarAt(from, 'resourceFieldRef', 'resource');
  return {
    name,
    value: null,
    place: resource?.place ?? fallback,
    from: { what: resource ? `resource ${resource.text}` : 'another source', place: null },
  };
}
