import { dirname, join } from 'node:path/posix';
import type { EnvFileKind, EnvProgram, Files } from '../reading.ts';

const localFirst = ['mode-local', 'local', 'mode', 'base'] as const;
export const modeFirst = ['mode-local', 'mode', 'local', 'base'] as const;
const baseOnly = ['base'] as const;
const ofNode = { variable: 'NODE_ENV', usual: 'development' };
const nextModes = ['development', 'production', 'test'];

/** Used if nothing shows which program reads the files. */
export const anyProgram: EnvProgram = { name: 'the application', syntax: 'usual', order: localFirst };

interface Manifest {
  file: RegExp;
  /** Matches a manifest that names a Redis client. That program's way of reading env files then applies to Redis. */
  client: RegExp;
  /** By a name in the manifest; the first one counts. */
  programs: readonly [RegExp, EnvProgram][];
}

const inJson = (names: string): RegExp => new RegExp(`"(?:${names})"\\s*:`);
const inList = (names: string): RegExp => new RegExp(`(?:^|["'\\s])(?:${names})(?![\\w-])`, 'im');

const manifests: readonly Manifest[] = [
  {
    file: /^package\.json$/,
    client: /"[^"\n]*(?:redis|valkey|bull|keyv)[^"\n]*"\s*:/i,
    programs: [
      [
        inJson('next'),
        { name: 'Next.js', syntax: 'dotenvExpand', order: localFirst, mode: ofNode, cascade: nextModes },
      ],
      [
        inJson('@sveltejs/kit|astro'),
        { name: 'Vite', syntax: 'dotenvExpand', order: modeFirst, mode: { usual: 'development' } },
      ],
      [inJson('nuxt'), { name: 'Nuxt', syntax: 'dotenvExpand', order: baseOnly }],
      [inJson('dotenv-flow'), { name: 'dotenv-flow', syntax: 'dotenv', order: modeFirst, cascade: 'any' }],
      [inJson('nx|@nrwl/workspace'), { name: 'Nx', syntax: 'dotenvExpand', order: ['local', 'base'] }],
      [
        inJson('dotenv-expand|dotenv-cli|@dotenvx/dotenvx'),
        { name: 'dotenv-expand', syntax: 'dotenvExpand', order: baseOnly },
      ],
      [inJson('dotenv|@nestjs/config'), { name: 'dotenv', syntax: 'dotenv', order: baseOnly }],
      [inJson('vite'), { name: 'Vite', syntax: 'dotenvExpand', order: modeFirst, mode: { usual: 'development' } }],
      [/\bnode\b[^"&|;]*\s--env-file/, { name: 'Node.js', syntax: 'node', order: baseOnly }],
    ],
  },
  {
    file: /^(?:requirements[^/]*\.(?:txt|in)|pyproject\.toml|Pipfile|setup\.(?:py|cfg))$/,
    client: /redis|valkey|celery/i,
    programs: [
      [inList('django-environ'), { name: 'django-environ', syntax: 'djangoEnviron', order: baseOnly }],
      [
        inList('python-dotenv|pydantic-settings|environs'),
        { name: 'python-dotenv', syntax: 'pythonDotenv', order: baseOnly },
      ],
      [inList('python-decouple'), { name: 'python-decouple', syntax: 'usual', order: baseOnly }],
    ],
  },
  {
    file: /^composer\.json$/,
    client: /redis|laravel\/|symfony\//i,
    programs: [
      [
        inJson('laravel/framework'),
        {
          name: 'Laravel',
          syntax: 'phpdotenv',
          order: ['mode', 'base'],
          onlyFirst: true,
          mode: { variable: 'APP_ENV', usual: '' },
        },
      ],
      [
        inJson('symfony/(?:dotenv|framework-bundle|symfony)'),
        {
          name: 'Symfony',
          syntax: 'symfony',
          order: modeFirst,
          cascade: 'any',
          mode: { variable: 'APP_ENV', usual: 'dev' },
        },
      ],
      [inJson('vlucas/phpdotenv'), { name: 'phpdotenv', syntax: 'phpdotenv', order: baseOnly }],
    ],
  },
  {
    file: /^Gemfile$/,
    client: /redis|sidekiq|resque/i,
    programs: [
      [
        /dotenv-rails|['"]rails['"][\s\S]*['"]dotenv['"]|['"]dotenv['"][\s\S]*['"]rails['"]/,
        {
          name: 'dotenv-rails',
          syntax: 'ruby',
          order: localFirst,
          cascade: 'any',
          mode: { variable: 'RAILS_ENV', usual: 'development' },
        },
      ],
      [/['"]dotenv['"]/, { name: 'dotenv', syntax: 'ruby', order: baseOnly }],
    ],
  },
  {
    file: /^go\.mod$/,
    client: /redis|valkey|asynq/i,
    programs: [[/joho\/godotenv/, { name: 'godotenv', syntax: 'godotenv', order: baseOnly }]],
  },
];

/**
 * The program that reads a folder's env files, by the manifests there or in the nearest folder above. With several
 * languages, the one with a Redis client wins. If that doesn't decide it, the result is `anyProgram`.
 */
export function envProgramOf(folder: string, files: Files): EnvProgram {
  const own = files.paths.filter((path) => dirname(path) === folder);
  const texts = manifests.flatMap((manifest) => {
    const text = own
      .filter((path) => manifest.file.test(path.slice(folder === '.' ? 0 : folder.length + 1)))
      .map((path) => files.text(path) ?? '')
      .join('\n');
    return text === '' ? [] : [{ manifest, text }];
  });
  const clients = texts.filter(({ manifest, text }) => manifest.client.test(text));
  const found = (clients.length > 0 ? clients : texts).map(
    ({ manifest, text }) => manifest.programs.find(([name]) => name.test(text))?.[1],
  );
  if (texts.length === 0 && folder !== '.') return envProgramOf(join(folder, '..'), files);
  const [program] = found;
  return found.length === 1 && program ? withNamedFiles(program, folder, files) : anyProgram;
}

const source = /\.(py|[cm]?[jt]sx?|rb|php|go|sh|toml)$|(^|\/)(package\.json|Makefile|Taskfile\.ya?ml|justfile)$/;

/** Files that the sources name are read, too: `config({ path: '.env.local' })`. */
function withNamedFiles(program: EnvProgram, folder: string, files: Files): EnvProgram {
  const missing = localFirst.filter((kind) => !program.order.includes(kind));
  const hasOthers = files.paths.some((path) => dirname(path) === folder && /(^|\/)\.env\.[^/]+$/.test(path));
  if (missing.length === 0 || !hasOthers) return program;
  const named = new Set<EnvFileKind>();
  for (const path of files.paths) {
    if (!source.test(path) || (folder !== '.' && !path.startsWith(`${folder}/`))) continue;
    for (const [, ending = ''] of (files.text(path) ?? '').matchAll(/\.env\.(local\b|[\w$`'"{]+)/g))
      named.add(ending === 'local' ? 'local' : 'mode');
  }
  const order = [...missing.filter((kind) => named.has(kind)), ...program.order];
  return { ...program, order };
}
