import type { FilePlace } from '../facts/index.ts';
import type { TargetSettings } from './schema/index.ts';

/** A target that a project declares, as settings of rediscue.yaml. */
export interface FoundTarget {
  name: string;
  settings: Pick<TargetSettings, 'url' | 'urlEnv' | 'passwordEnv' | 'tls' | 'use' | 'readOnly'>;
  /** Without secrets. */
  shown: string;
  declaredIn: FilePlace[];
  note: string[];
}

export interface FoundTargets {
  targets: FoundTarget[];
  /** Declarations that are not written down, and why. */
  leftOut: { target: string; declaredIn: FilePlace[]; why: string }[];
  /** With these targets in the file, the faulty declaration would no longer be checked. */
  areComments: boolean;
}

/** The schema is a file of the published package. */
const schemaUrl = (version: string): string => `https://unpkg.com/rediscue@${version}/dist/rediscue.schema.json`;

/** A whole rediscue.yaml, with only what was found. */
export function writtenConfig({ targets, leftOut, areComments }: FoundTargets, version: string): string {
  const lines = [
    `# yaml-language-server: $schema=${schemaUrl(version)}`,
    '# Settings for Rediscue. Everything is optional. An editor that reads the line above offers all settings.',
    '',
  ];
  lines.push('# The Redis servers that your app uses. These settings override the other files of the project.');
  if (targets.length === 0)
    lines.push(
      '# None found in this project.',
      '# targets:',
      '#   cache:',
      '#     url: redis://127.0.0.1:6379/0',
      '#     passwordEnv: REDIS_PASSWORD',
    );
  else if (areComments)
    lines.push(
      '# Commented out, so that Rediscue still checks the faulty setting listed below.',
      ...['targets:', ...targets.flatMap(targetLines)].map((line) => `# ${line}`),
    );
  else lines.push('targets:', ...targets.flatMap(targetLines));
  if (leftOut.length > 0)
    lines.push(
      '',
      '# Also found, but not included:',
      ...leftOut.slice(0, 20).map((one) => `# - ${comment(`${one.target}${placesOf(one.declaredIn)}: ${one.why}`)}`),
    );
  return `${lines.join('\n')}\n`;
}

function targetLines({ name, settings, declaredIn, note }: FoundTarget): string[] {
  const { tls, ...plain } = settings;
  return [
    `  ${name}:`,
    ...(declaredIn.length === 0 ? [] : [`    # ${comment(`Found${placesOf(declaredIn)}.`)}`]),
    ...note.map((line) => `    # ${comment(line)}`),
    ...Object.entries(plain).map(([key, value]) => `    ${key}: ${scalar(value)}`),
    ...(typeof tls === 'object'
      ? ['    tls:', ...Object.entries(tls).map(([key, value]) => `      ${key}: ${scalar(value)}`)]
      : []),
  ];
}

const placesOf = (places: readonly FilePlace[]): string => {
  const texts = [...new Set(places.map(({ file, line }) => `${file}${line === undefined ? '' : `:${line}`}`))];
  return texts.length === 0
    ? ''
    : ` in ${texts.slice(0, 3).join(', ')}${texts.length > 3 ? ` and ${texts.length - 3} more` : ''}`;
};

/** A name from the files must not end the comment. */
const comment = (text: string): string => text.replace(/[\x00-\x1f\x7f-\x9f\u2028\u2029]+/g, ' ').slice(0, 300);

/** JSON's texts are YAML's too; plain where nothing in it has a meaning. */
const scalar = (value: unknown): string =>
  typeof value === 'string' &&
  /^[A-Za-z_./][\w./:@+,-]*$/.test(value) &&
  !/:$|^(true|false|null|yes|no|on|off|[.]+)$|^\.?(inf|nan)$/i.test(value)
    ? value
    : JSON.stringify(value);
