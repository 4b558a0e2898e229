import type { Environment, Service, Values, VariableName } from './environment.ts';

/** `${{Redis.REDIS_URL}}`, `${{shared.DOMAIN}}`, or `${{PORT}}` of the same service. */
const reference = /\$\{\{\s*(?:"?([^{}"]+?)"?\.)?(\w+)\s*\}\}/g;
/** More lead in a circle. */
const deepest = 5;

interface Reference {
  text: string;
  /** Null: the service itself. */
  service: string | null;
  variable: string;
}

const referencesIn = (written: string): Reference[] =>
  [...written.matchAll(reference)].map(([text, service = null, variable = '']) => ({ text, service, variable }));

export interface ServiceVariables {
  service: Service;
  /** The values as written, by the ID of a service. Those of other services may be unknown. */
  values: ReadonlyMap<string, Values>;
  environment: Environment;
}

const serviceNamed = ({ services }: Environment, name: string): Service | undefined =>
  services.find((each) => each.name.toLowerCase() === name.toLowerCase());

const variableOf = ({ variables }: Environment, service: string | null, name: string): VariableName | undefined =>
  variables.find((each) => each.service === service && each.name === name);

type ResolvedReference = { service: string; variable: string; is: 'there' | 'no-service' | 'no-variable' };

/** A value's source: the first broken reference, or else the first one to another service. */
export function refersTo(
  written: string,
  rendered: string | undefined,
  environment: Environment,
): ResolvedReference | undefined {
  const all = referencesIn(written).map(({ text, service, variable }) => ({
    text,
    found: {
      service: service ?? '',
      variable,
      is: service === null ? 'there' : stateOf(service, variable, environment),
    },
  })) satisfies { text: string; found: ResolvedReference }[];
  const others = all.flatMap(({ found }) => (found.service === '' ? [] : [found]));
  const lost = others.find(({ is }) => is !== 'there');
  const [first] = others;
  if (lost === undefined || !environment.isWhole) return first && { ...first, is: 'there' };
  const texts = all.filter(({ found }) => found.is !== 'there').map(({ text }) => text);
  return isEmptyAt(texts, written, rendered ?? '') ? lost : first && { ...first, is: 'there' };
}

/** Railway puts nothing in the place of a lost reference. Whatever else is there comes from somewhere. */
function isEmptyAt(lost: readonly string[], written: string, rendered: string): boolean {
  const known = lost.reduce((text, each) => text.replaceAll(each, ''), written).split(reference);
  // `split` also returns the two groups of each reference.
  const parts = known.filter((_, index) => index % 3 === 0);
  const [first = ''] = parts;
  if (parts.length === 1) return rendered === first;
  if (!rendered.startsWith(first) || !rendered.endsWith(parts.at(-1) ?? '')) return false;
  let from = first.length;
  return parts.slice(1).every((part) => {
    const found = rendered.indexOf(part, from);
    from = found + part.length;
    return found !== -1;
  });
}

function stateOf(service: string, variable: string, environment: Environment): ResolvedReference['is'] {
  const found = service === 'shared' ? null : serviceNamed(environment, service)?.id;
  if (found === undefined) return 'no-service';
  const isSystem = found !== null && variable.startsWith('RAILWAY_');
  return isSystem || variableOf(environment, found, variable) ? 'there' : 'no-variable';
}

/** When a value last changed: the variable itself, or one that it refers to. It is an ISO time, or null if unknown. */
export function changedAt(name: string, at: ServiceVariables, depth = 0): string | null {
  const { service, values, environment } = at;
  const own = variableOf(environment, service.id, name)?.updatedAt ?? null;
  if (depth === deepest) return own;
  const others = referencesIn(values.get(service.id)?.get(name) ?? '').map(({ service: other, variable }) => {
    if (other === 'shared') return variableOf(environment, null, variable)?.updatedAt ?? null;
    const source = other === null ? service : serviceNamed(environment, other);
    return source === undefined ? null : changedAt(variable, { ...at, service: source }, depth + 1);
  });
  return [own, ...others].reduce((last, each) => (each !== null && (last === null || each > last) ? each : last), null);
}
