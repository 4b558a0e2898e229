import { globSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path/posix';
import { describe, expect, test } from 'vitest';

/** The folders of `packages/rediscue/src`. Each imports only those before it. */
const order = [
  'common',
  'ssh',
  'facts',
  'redis',
  'config',
  'diagnose',
  'stack',
  'data',
  'run',
  'watch',
  'verify',
  'cli',
];

/** What each folder may import besides itself and `common`. */
type Rules = Record<string, readonly string[]>;

/** The folders of `diagnose/`, in the order of a diagnosis. The entry points beside them put them together. */
const stages = ['sources', 'survey', 'targets', 'checks', 'judge', 'report'].map((name) => `diagnose/${name}`);

/** Parts of a stage that may import less than their stage. */
const diagnose: Rules = {
  'diagnose/sources/clients': [],
  'diagnose/sources/files': ['facts', 'redis', 'diagnose/sources/clients'],
  'diagnose/sources/cloud': ['facts', 'config', 'diagnose/sources/files', 'diagnose/sources/index.ts'],
  'diagnose/sources/watched-app': ['facts', 'redis', 'diagnose/sources/files', 'diagnose/sources/probes'],
  'diagnose/sources/tokens': ['redis', 'diagnose/sources/cloud'],
  'diagnose/sources/probes': ['facts', 'redis', 'diagnose/sources/files', 'diagnose/sources/tokens'],
  'diagnose/sources/error-text': ['facts', 'redis'],
  'diagnose/judge/actions': ['facts'],
  'diagnose/judge/links': ['facts', 'redis/errors', 'diagnose/judge/causes'],
  'diagnose/judge/causes': [
    ...['facts', 'redis/errors', 'redis/rdb', 'diagnose/sources/clients'],
    ...['diagnose/judge/actions', 'diagnose/judge/links'],
  ],
};

/** The folders of `run/`, as docs/design.md lists them. Each imports only those before it. */
const runParts = (
  'contract servers plan journal files acl saving passwords keys diagnose harms runners restart operations ' +
  'settings users guard engine runbooks fix commands'
)
  .split(' ')
  .map((name) => `run/${name}`);

/** The folders of `packages/client/src`. */
const client: Rules = {
  common: [],
  clients: ['faults'],
  faults: [],
  ready: ['clients', 'faults'],
  breaker: ['clients', 'faults', 'flags.ts', 'ready'],
  protect: ['breaker', 'clients', 'faults', 'flags.ts', 'ready'],
  blocks: ['breaker', 'clients', 'faults', 'flags.ts', 'ready'],
  guards: ['breaker', 'clients', 'faults'],
  health: ['blocks', 'breaker', 'clients', 'faults', 'ready'],
  metrics: ['clients', 'faults', 'flags.ts', 'health', 'protect'],
  testkit: [],
};

/** What a command's work needs, and printing doesn't. */
const notForCli = [
  'redis/connection.ts',
  'redis/reopening-connection.ts',
  'run/journal/journal.ts',
  'run/engine/index.ts',
  'run/servers/tools.ts',
];

interface Import {
  file: string;
  path: string;
}

describe('rediscue', () => {
  const imports = importsOf('rediscue');

  test('has only the folders of the list', () => {
    expect(foldersIn('rediscue', '')).toEqual(order.toSorted());
  });

  test('each folder imports only those before it', () => {
    expect(againstOrder(imports)).toEqual([]);
  });

  test('an import that points the wrong way is found', () => {
    const text = [
      "import { a } from '../common/a.ts';",
      "import type {\n  B,\n} from '../watch/b.ts';",
      "export * from '../stack/c.ts';",
      "import '../run/d.ts';",
      "const e = await import('../cli/e.ts');",
    ].join('\n');
    const paths = againstOrder(importsIn('config/load.ts', text)).map(({ path }) => path);
    expect(paths).toEqual(['watch/b.ts', 'stack/c.ts', 'run/d.ts', 'cli/e.ts']);
  });

  test('diagnose/ has only its stages and its entry points', () => {
    expect(foldersIn('rediscue', 'diagnose')).toEqual(stages.toSorted());
    const loose = filesOf('rediscue').filter((file) => dirname(file) === 'diagnose');
    const calledFromOutside = imports.filter(({ file }) => !isIn(file, 'diagnose')).map(({ path }) => path);
    expect(loose.filter((file) => !calledFromOutside.includes(file))).toEqual([]);
  });

  test('each stage imports only those before it, and no entry point', () => {
    const inStages = imports.filter(
      ({ file, path }) => dirname(file) !== 'diagnose' && [file, path].every((each) => isIn(each, 'diagnose')),
    );
    expect(inStages.length).toBeGreaterThan(1000);
    expect(againstOrder(inStages, stages)).toEqual([]);
  });

  test('a stage that imports a later one or an entry point is found', () => {
    const text = ['../survey/a.ts', './b.ts', '../judge/c.ts', '../index.ts']
      .map((path) => `import '${path}';`)
      .join('\n');
    const paths = againstOrder(importsIn('diagnose/targets/plan.ts', text), stages).map(({ path }) => path);
    expect(paths).toEqual(['diagnose/judge/c.ts', 'diagnose/index.ts']);
  });

  test('run/ has only its parts, and docs/design.md names each', () => {
    expect(foldersIn('rediscue', 'run')).toEqual(runParts.toSorted());
    const design = readFileSync(join(import.meta.dirname, '../../docs/design.md'), 'utf8');
    const chapter = design.slice(design.indexOf('## A run'), design.indexOf('## A stack'));
    expect(runParts.filter((part) => !chapter.includes(`\`${basename(part)}/\``))).toEqual([]);
  });

  test('each part of run/ imports only those before it', () => {
    const inRun = imports.filter(({ file, path }) => isIn(file, 'run') && isIn(path, 'run'));
    expect(inRun.length).toBeGreaterThan(1000);
    expect(againstOrder(inRun, runParts)).toEqual([]);
  });

  test.for([
    ['run', []],
    ['common', ['version.ts']],
    ['facts', ['index.ts', 'shared.ts']],
  ] as const)('any other file of %s/ lies in one of its folders', ([folder, beside]) => {
    const loose = filesOf('rediscue').filter((file) => dirname(file) === folder);
    expect(loose.map((file) => basename(file)).toSorted()).toEqual(beside);
  });

  test("a report's text reads a cause's row of the catalogue, and none of its rules", () => {
    const allowed = ['actions', 'urgency.ts', 'causes/row.ts', 'causes/traits.ts'].map(
      (name) => `diagnose/judge/${name}`,
    );
    const printing = imports.filter(({ file }) => !isIn(file, 'diagnose/report/build'));
    expect(againstRules(printing, { 'diagnose/report': ['facts', ...allowed] })).toEqual([]);
  });

  test('the links share the helpers of the causes, but ask no cause', () => {
    const used = imports.filter(({ file }) => isIn(file, 'diagnose/judge/links')).map(({ path }) => path);
    expect(used.length).toBeGreaterThan(20);
    expect(used.filter((path) => /generated/.test(path) || /^export default/m.test(textOf('rediscue', path)))).toEqual(
      [],
    );
  });

  test('the parts of a stage keep their rules', () => {
    expect(againstRules(imports, diagnose)).toEqual([]);
  });

  test('cli/ leaves files, processes and sockets to the commands', () => {
    const direct = filesOf('rediscue')
      .filter((file) => isIn(file, 'cli'))
      .filter((file) => /from 'node:(fs|child_process|net|tls)\b/.test(textOf('rediscue', file)));
    expect(direct).toEqual([]);
  });

  test('cli/ opens no connection and does no step of a run', () => {
    const files = imports
      .filter(({ file, path }) => isIn(file, 'cli') && notForCli.includes(path))
      .map(({ file }) => file);
    expect(files).toEqual([]);
  });

  test('causes are pure: of Node.js, they import path/posix alone', () => {
    const impure = filesOf('rediscue')
      .filter((file) => isIn(file, 'diagnose/judge/causes'))
      .filter((file) => /^import .* from 'node:(?!path\/posix')/m.test(textOf('rediscue', file)));
    expect(impure).toEqual([]);
  });
});

test('each folder of the client has its rule, and keeps it', () => {
  expect(foldersIn('client', '')).toEqual(Object.keys(client).toSorted());
  expect(againstRules(importsOf('client'), client)).toEqual([]);
});

function againstOrder(imports: readonly Import[], folders: readonly string[] = order): Import[] {
  const rank = (file: string): number => folders.findIndex((folder) => isIn(file, folder));
  return imports.filter(({ file, path }) => rank(path) === -1 || rank(path) > rank(file));
}

function againstRules(imports: readonly Import[], rules: Rules): Import[] {
  return Object.entries(rules).flatMap(([folder, others]) =>
    imports.filter(
      ({ file, path }) => isIn(file, folder) && ![folder, 'common', ...others].some((allowed) => isIn(path, allowed)),
    ),
  );
}

function isIn(file: string, folder: string): boolean {
  return `${file}/`.startsWith(`${folder}/`);
}

function sourceOf(name: string): string {
  return join(import.meta.dirname, '../../packages', name, 'src');
}

function textOf(name: string, file: string): string {
  return readFileSync(join(sourceOf(name), file), 'utf8');
}

function foldersIn(name: string, parent: string): string[] {
  const entries = readdirSync(join(sourceOf(name), parent), { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? [join(parent, entry.name)] : [])).toSorted();
}

function filesOf(name: string): string[] {
  return globSync('*/**/*.ts', { cwd: sourceOf(name) }).filter((file) => !/\.(test|fixture)\.ts$/.test(file));
}

function importsOf(name: string): Import[] {
  return filesOf(name).flatMap((file) => importsIn(file, textOf(name, file)));
}

function importsIn(file: string, text: string): Import[] {
  const found = text.matchAll(/^(?:import|(?:import|export|\}).* from) '(\.[^']+)';$|\bimport\('(\.[^']+)'\)/gm);
  return [...found].map(([, fixed, later = '']) => ({ file, path: normalize(join(dirname(file), fixed ?? later)) }));
}
