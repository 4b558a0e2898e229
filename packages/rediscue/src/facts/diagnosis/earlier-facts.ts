import { objectKinds } from '../project/objects.ts';
import type { VariableOrigin } from '../project/variable-origin.ts';
import type { NotChecked } from '../shared.ts';

type Data = Readonly<Record<string, unknown>>;

/** Saved data of this or an earlier release, in today's form. The schema refuses what fits no release. */
export function asSavedToday(probe: string, data: unknown): unknown {
  if (probe === 'rivals') return withEach(data, 'overridden', withOrigin);
  if (probe === 'configFile') return withEach(data, 'problems', withLimit);
  return probe === 'objects' ? withEach(data, 'objects', asKnownObject) : data;
}

/** Earlier releases said only in the text of `what` which log or which of the `targets` wasn't checked. */
export function withNoteFields(note: NotChecked, targets: readonly string[]): NotChecked {
  const { what, kind } = note;
  if (kind !== undefined || note.target !== undefined) return note;
  if (what.startsWith('the log of ')) return { ...note, kind: 'log' };
  if (what.startsWith('the logs of the namespace ')) return { ...note, kind: 'namespace-logs' };
  const [target] = targets.filter((name) => what.includes(name)).toSorted((a, b) => b.length - a.length);
  if (target === undefined) return note;
  if (what === target) return { ...note, target, kind: 'target' };
  return { ...note, target, ...(what.startsWith(`${target} `) && { kind: 'target-access' }) };
}

const isData = (value: unknown): value is Data => typeof value === 'object' && value !== null;

/** `translate` returns undefined for an item to leave out. */
function withEach(data: unknown, list: string, translate: (item: Data) => unknown): unknown {
  const items = isData(data) ? data[list] : undefined;
  if (!Array.isArray(items)) return data;
  const translated = items.map((item: unknown) => (isData(item) ? translate(item) : item));
  return { ...(data as Data), [list]: translated.filter((item) => item !== undefined) };
}

/** Earlier releases said only in the text of `reason` that Rediscue itself had stopped reading there. */
const withLimit = (problem: Data): Data =>
  typeof problem.reason === 'string' && /included again$|more than \d+ (files|directives)/.test(problem.reason)
    ? { ...problem, isOurLimit: true }
    : problem;

/** Earlier releases named the origin of the variable only in the text of `rule`: `the running pod web-0 beats …`. */
function withOrigin(rival: Data): Data {
  if (typeof rival.rule !== 'string' || rival.by !== undefined) return rival;
  const [, winner] = /^(.+) beats .+ for \S+$/.exec(rival.rule) ?? [];
  return { ...rival, by: winner === undefined ? null : originIn(winner) };
}

function originIn(text: string): VariableOrigin {
  const [, what, name] = /^the running (\S+) (\S+)$/.exec(text) ?? [];
  if (what !== undefined && name !== undefined) return { kind: 'running', what, name };
  return text === 'the environment' ? { kind: 'environment' } : { kind: 'entry', name: text, of: null };
}

/** Earlier releases saved these verdicts. Each becomes an observation from which its cause concludes the same. */
const verdicts: Readonly<Record<string, (name: string, data: Data) => Data>> = {
  'azure-port': () => ({ kind: 'azure-tls-connection', data: {} }),
  'keys-together': (name) => ({ kind: 'transaction', data: { keys: name.split(', ') } }),
  'never-connected': (_, { legacy }) => ({
    kind: 'client-without-connect',
    data: { package: 'redis', major: 4, storeMajor: legacy ? 6 : null, hasLegacyMode: false },
  }),
  'cluster-without-policies': () => ({
    kind: 'kubernetes-cluster',
    data: { hasPolicyOption: false, hasPolicyPlugin: false },
  }),
  'single-client': () => ({ kind: 'address-variable' }),
  'refused-form': (_, { misfit, ...data }) => ({ kind: 'address-form', data: { ...data, shape: misfit } }),
  'hosted-client': (platform, { fault, library, variable, switch: unset }) => {
    if (fault === 'own-machine') return { kind: 'localhost-client' };
    if (fault === 'own-certificate') return { kind: 'client-without-certificate-options' };
    const privateNetwork = fault === 'ipv4-only' ? platform : null;
    const data = { variable, privateNetwork, maxVersion: '5.8.1', unsetSwitch: isData(unset) ? unset.name : null };
    return { kind: 'client-without-family', name: library, data };
  },
};

/** Kinds that no cause uses any more are left out. */
function asKnownObject(object: Data): Data | undefined {
  const observe = Object.hasOwn(verdicts, String(object.kind)) ? verdicts[String(object.kind)] : undefined;
  if (observe) return { ...object, ...observe(String(object.name), isData(object.data) ? object.data : {}) };
  if (typeof object.kind === 'string' && !objectKinds.has(object.kind)) return undefined;
  const data = object.data ?? {};
  const translate = isData(data) && 'address' in data ? infrastructure[String(object.kind)] : undefined;
  return { ...object, data: translate?.(data as Data) ?? data };
}

/**
 * Infrastructure code as earlier releases saved it. They judged it themselves, and saved that as `declared-fault`: only
 * what is compared with live answers is kept here.
 */
const infrastructure: Readonly<Record<string, (data: Data) => Data>> = {
  'managed-redis': ({ region, resource, ...rest }) => {
    const { attributes = {} } = (resource ?? {}) as { attributes?: Data };
    const id = textOf(attributes.name) ?? textOf(attributes.cluster_id) ?? textOf(attributes.replication_group_id);
    return { ...rest, id, region: textOf(region) };
  },
  'cloud-service': (data) => ({
    ...(withEach(data, 'redis', (each) => ({ ...each, value: textOf(each.value) })) as Data),
    complete: false,
    region: null,
    access: null,
    instances: [],
    secrets: [],
  }),
  'cloud-secret': (data) => ({ ...data, id: null, versions: [] }),
};

/** Earlier releases saved whole values of Terraform where a text is enough. */
function textOf(value: unknown): string | null {
  const { is, value: text } = (value ?? {}) as Data;
  return is === 'known' && typeof text === 'string' ? text : null;
}
