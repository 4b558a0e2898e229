import { join } from 'node:path/posix';
import type { Files, Use } from '../reading.ts';
import { withDotnetNames } from './dotnet-rules.ts';
import type { RawLayer } from './effective-layers.ts';

/** Applies a framework's own rules for variables, which its files don't show. */
export function asFrameworkReads(
  layers: readonly RawLayer[],
  uses: readonly Use[],
  files: Files,
  folder: string | null,
): { layers: readonly RawLayer[]; uses: readonly Use[] } {
  const isLaravel =
    uses.some(({ library }) => library === 'laravel') || (folder !== null && isLaravelIn(folder, files));
  const isPhpredis =
    uses.some(({ library }) => library === 'phpredis') ||
    (isLaravel && !layers.some(({ variables }) => variables.some(isPredis)));
  // An image without sources may be Laravel, and `null` is hardly ever a real password.
  const plain =
    isLaravel || (folder === null && uses.length === 0) ? layers.map(asLaravelReads) : withDotnetNames(layers, uses);
  const read = isPhpredis ? plain.map(withSchemeOfHost) : plain;
  const all = isPhpredis ? withSwitches(uses, read) : uses;
  return { layers: read, uses: withSpringsNames(all, layers) };
}

/** Its framework is named by the package file, its command line by everybody. */
const isLaravelIn = (folder: string, files: Files): boolean =>
  files.kind(join(folder, 'artisan')) === 'file' ||
  /"laravel\/(?:lumen-)?framework"/.test(files.text(join(folder, 'composer.json')) ?? '');

const isPredis = ({ name, value }: RawLayer['variables'][number]): boolean =>
  name === 'REDIS_CLIENT' && value === 'predis';

/** The extension of PHP takes a scheme before the host: `tls://cache.example` asks for TLS. */
function withSchemeOfHost({ origin, variables }: RawLayer): RawLayer {
  return {
    origin,
    variables: variables.flatMap((variable) => {
      const [, scheme, host] = /^(tls|ssl|tcp):\/\/([^/@:]+)$/i.exec(variable.value ?? '') ?? [];
      if (scheme === undefined || host === undefined || !/HOST/.test(variable.name)) return [variable];
      const isTls = scheme.toLowerCase() !== 'tcp';
      return [
        { ...variable, value: host },
        ...(isTls ? [{ ...variable, name: switchOf(variable.name), shown: variable.name, value: 'true' }] : []),
      ];
    }),
  };
}

const switchOf = (host: string): string => host.replace('HOST', 'TLS');

/** The scheme in a host variable applies wherever the host does. */
const withSwitches = (uses: readonly Use[], layers: readonly RawLayer[]): readonly Use[] => [
  ...uses,
  ...uses.flatMap((use): Use[] => {
    const name = use.variable !== null && /HOST/.test(use.variable) ? switchOf(use.variable) : null;
    const isSet =
      name !== null &&
      layers.some(({ variables }) =>
        variables.some((variable) => variable.name === name && variable.shown === use.variable),
      );
    return isSet ? [{ ...use, variable: name, means: switchOf(use.means), fallback: null }] : [];
  }),
];

/**
 * Laravel's `env()` makes `null` of the text `null`, and an empty text of `empty`: its own template says
 * `REDIS_PASSWORD=null`.
 */
export function asLaravelReads({ origin, variables }: RawLayer): RawLayer {
  return {
    origin,
    variables: variables.map((variable) =>
      /^(null|\(null\)|empty|\(empty\))$/i.test(variable.value ?? '') ? { ...variable, value: '' } : variable,
    ),
  };
}

const springsNames: Readonly<Record<string, string>> = {
  URL: 'REDIS_URL',
  HOST: 'REDIS_HOST',
  PORT: 'REDIS_PORT',
  USERNAME: 'REDIS_USERNAME',
  PASSWORD: 'REDIS_PASSWORD',
  DATABASE: 'REDIS_DB',
  SSL_ENABLED: 'REDIS_TLS',
};

/** Spring takes each of its properties from the environment, also those that its files do not write down. */
function withSpringsNames(uses: readonly Use[], layers: readonly RawLayer[]): readonly Use[] {
  const known = uses.find(
    ({ library, variable }) => library === 'spring' && /^SPRING_(DATA_)?REDIS_/.test(variable ?? ''),
  );
  const prefix = /^SPRING_(DATA_)?REDIS_/.exec(known?.variable ?? '')?.[0];
  if (!known || prefix === undefined) return uses;
  const more = Object.entries(springsNames).flatMap(([ending, means]): Use[] => {
    const name = `${prefix}${ending}`;
    const set = layers
      .flatMap(({ variables }) => variables)
      .find((variable) => variable.name === name && variable.value !== '');
    if (!set || uses.some(({ variable }) => variable === name)) return [];
    return [{ variable: name, means, fallback: null, place: known.place, library: 'spring' }];
  });
  return [...uses, ...more];
}
