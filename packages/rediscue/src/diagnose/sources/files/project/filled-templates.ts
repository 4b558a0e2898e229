import type { FilePlace, SecretShape } from '../../../../facts/index.ts';
import type { FilledTemplates } from '../reading.ts';
import type { DeclaredTarget, ProjectModel } from './declared-target.ts';

/** Adds what templates declare once they are filled in, with its places in the templates. */
export function withFilled(
  model: ProjectModel,
  { placeOf, variant, isGuess, problems = [] }: FilledTemplates,
  made: ProjectModel,
): ProjectModel {
  const targets = made.targets.filter(({ server }) => !isGuess || server !== null);
  if (isGuess && targets.length === 0) return model;
  const known = new Set(model.programs.map(({ subject }) => subject));
  const programs = made.programs.filter(({ subject }) => !known.has(subject));
  return {
    ...model,
    targets: [...model.targets, ...targets.map((each) => ofTemplate(each, placeOf, variant))],
    objects: [
      ...model.objects,
      ...made.objects.filter(({ kind }) => kind === 'kubernetes-filtered').map((each) => asWritten(each, placeOf)),
    ],
    programs: [...model.programs, ...programs.map((each) => ({ ...each, fact: asWritten(each.fact, placeOf) }))],
    // A template may show where a client's address comes from.
    problems: [...model.problems, ...problems].filter(
      ({ client, place }) =>
        !client || made.problems.some((each) => each.place.file === place.file && each.place.line === place.line),
    ),
  };
}

function ofTemplate({ server, ...target }: DeclaredTarget, placeOf: FilledTemplates['placeOf'], variant?: string) {
  const own: DeclaredTarget = { ...asWritten(target, placeOf), server, ...(variant !== undefined && { variant }) };
  // A placeholder is not a fault in a template, and not an address either.
  const { fact } = own.target;
  fact.problems = fact.problems.filter(({ kind }) => kind === 'disabled' || kind === 'tls-conflict');
  return own;
}

const partsOfPlace = new Set(['file', 'line', 'column']);

const isPlace = (value: object): value is FilePlace =>
  'file' in value && typeof value.file === 'string' && Object.keys(value).every((key) => partsOfPlace.has(key));

const isSecret = (value: object): value is SecretShape => 'placeholder' in value && 'weak' in value;

/** The same at its places in the templates. A password there is one that a person replaces, so it is not judged. */
function asWritten<T>(value: T, placeOf: FilledTemplates['placeOf']): T {
  const written = (one: unknown): unknown => {
    if (Array.isArray(one)) return one.map(written);
    if (one === null || typeof one !== 'object' || Object.getPrototypeOf(one) !== Object.prototype) return one;
    if (isPlace(one)) return placeOf(one);
    if (isSecret(one)) return { ...one, placeholder: null, weak: null };
    return Object.fromEntries(Object.entries(one).map(([key, each]) => [key, written(each)]));
  };
  return written(value) as T;
}
