import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './model.ts';
import { readersFor } from './readers.ts';

type Project = Record<string, string>;

const envFiles = { '.env': 'REDIS_PASSWORD=laptop\n', '.env.staging': 'REDIS_HOST=127.0.0.1\nREDIS_PORT=6379\n' };

/** What becomes of the password at the server of an environment's file, for each app that uses that server. */
async function outcomes(project: Project, file = '.env.staging'): Promise<string[]> {
  const files = filesOf(project, {});
  const { targets } = projectModel(files, await readersFor(files.paths));
  const own = targets.filter(({ target }) => target.fact.sources.some(({ place }) => place?.file === file));
  const all = own.map(({ target: { credentials, fact } }) => {
    if (credentials.password !== null) return 'sent';
    if (fact.withheldPassword === undefined) return 'none';
    return fact.withheldPassword.isUnsure ? 'unsure' : 'withheld';
  });
  return [...new Set(all)];
}

const packageOf = (dependency: string, scripts: Project = {}): Project => ({
  'package.json': JSON.stringify({ scripts, dependencies: { ioredis: '5', [dependency]: '1' } }, null, 2),
});
const node = (code: string, scripts: Project = {}): Project => ({ ...packageOf('dotenv', scripts), 'app.js': code });
const python = (code: string): Project => ({ 'requirements.txt': 'redis\npython-dotenv\n', 'settings.py': code });
const go = (code: string): Project => ({ 'go.mod': 'github.com/joho/godotenv\nredis', 'main.go': code });
const started = (start: string): Project => packageOf('express', { start });
const ofMode = `\`.env.\${process.env.NODE_ENV || 'development'}\``;

test.each<[string, Project]>([
  ['a list of paths', node(`require('dotenv').config({ path: [${ofMode}, '.env'] });`)],
  ['two calls', node(`dotenv.config({ path: ${ofMode} });\ndotenv.config();`)],
  ['an import and a call', node(`import 'dotenv/config';\ndotenv.config({ path: '.env.staging', override: true });`)],
  ['an imported name', node(`import { config as load } from 'dotenv';\nload({ path: ${ofMode} });\nload();`)],
  ['a loop', node(`for (const path of [${ofMode}, '.env']) {\n  dotenv.config({ path });\n}`)],
  ['a callback', node(`[${ofMode}, '.env'].forEach((file) => dotenv.config({ path: resolve(root, file) }));`)],
  [
    'a list in a variable',
    node(`const all = [\n  '.env.' + (mode || 'dev'),\n  '.env',\n];\ndotenv.config({ path: all });`),
  ],
  ['an optional file', node(`dotenv.config();\nif (mode) {\n  dotenv.config({ path: ${ofMode} });\n}`)],
  ['one condition', node(`if (isLocal) {\n  dotenv.config({ path: ${ofMode} });\n  dotenv.config();\n}`)],
  ['dotenvx', packageOf('@dotenvx/dotenvx', { start: 'dotenvx run --convention=flow -- node app.js' })],
  ['AdonisJS', packageOf('@adonisjs/core', { dev: 'node ace serve --hmr' })],
  ['Nx', packageOf('nx', { start: 'nx serve api' })],
  ['Vite with a passed file', packageOf('vite', { start: 'env-cmd -f .env.staging vite dev' })],
  ['Nest', node(`ConfigModule.forRoot({\n  isGlobal: true,\n  envFilePath: [${ofMode}, '.env'],\n})`)],
  ['a command and the code', node("require('dotenv').config();", { start: 'node --env-file=.env.staging app.js' })],
  ['Node.js', started('node --env-file=.env --env-file .env.staging app.js')],
  ['dotenv-cli', packageOf('dotenv-cli', { start: 'dotenv -e .env.staging -e .env -- node app.js' })],
  ['the cascade of dotenv-cli', packageOf('dotenv-cli', { start: 'dotenv -c staging -- node app.js' })],
  ['dotenv-flow', packageOf('dotenv-flow')],
  ['Next.js', packageOf('next', { start: 'env-cmd -f .env.staging next start' })],
  ['Vite', packageOf('vite')],
  ['Rails', { Gemfile: "gem 'redis'\ngem 'dotenv-rails'\n" }],
  ['Ruby', { Gemfile: "gem 'redis'\ngem 'dotenv'\n", 'app.rb': 'Dotenv.load ".env.#{mode}", ".env"\n' }],
  ['Symfony', { 'composer.json': '{"require":{"symfony/dotenv":"7"}}' }],
  [
    'pydantic',
    python('class S(BaseSettings):\n    model_config = SettingsConfigDict(env_file=(".env", f".env.{mode}"))'),
  ],
  ['python-dotenv', python('load_dotenv(BASE / f".env.{os.getenv(\'MODE\')}")\nload_dotenv(override=False)\n')],
  ['godotenv', go('func main() {\n\tgodotenv.Load(".env." + mode)\n\tif err := godotenv.Load(); err != nil {\n\t}\n}')],
  ['Compose', { 'compose.yaml': 'services:\n  web:\n    build: .\n    env_file: [.env, .env.staging]\n' }],
  ['a unit', { 'shop.service': '[Service]\nEnvironmentFile=/srv/.env\nEnvironmentFile=-/srv/.env.staging\n' }],
  ['a script', { 'start.sh': 'set -a\n. ./.env\nsource .env.$MODE\nexec ./shop\n' }],
])('the password in .env is sent if the app loads both files: %s', async (_, project) => {
  expect(await outcomes({ ...envFiles, ...project })).toEqual(['sent']);
});

test.each<[string, Project]>([
  ['dotenv', node(`require('dotenv').config({ path: ${ofMode} });`)],
  ['a call in a comment', node(`// dotenv.config();\ndotenv.config({ path: join(__dirname, '.env.' + mode) });`)],
  ['a call in a test', { ...node(`dotenv.config({ path: ${ofMode} });`), 'test/app.test.js': 'dotenv.config();' }],
  ['Nest', node(`ConfigModule.forRoot({ envFilePath: ${ofMode}, isGlobal: true })`)],
  ['Node.js', started('node --env-file=.env.staging app.js')],
  ['pydantic', python('class S(BaseSettings):\n    class Config:\n        env_file = f".env.{mode}"\n')],
])('it is withheld if the app loads only the other file: %s', async (_, project) => {
  expect(await outcomes({ ...envFiles, ...project })).toEqual(['withheld']);
});

test.each<[string, Project]>([
  ['no code', {}],
  ['nothing loads the other file', node("require('dotenv').config();")],
  ['a choice', node(`dotenv.config({ path: mode ? ${ofMode} : '.env' });`)],
  ['a choice in a variable', node(`const file = mode\n  ? ${ofMode}\n  : '.env';\ndotenv.config({ path: file });`)],
  ['two assignments', node(`let file = '.env';\nif (mode) file = ${ofMode};\ndotenv.config({ path: file });`)],
  ['the first that exists', node(`dotenv.config({ path: [${ofMode}, '.env'].find(existsSync) });`)],
  ['branches', node(`if (existsSync(a)) {\n  dotenv.config({ path: ${ofMode} });\n} else {\n  dotenv.config();\n}`)],
  [
    'an early return',
    node(`function load() {\n  if (mode) return dotenv.config({ path: ${ofMode} });\n  dotenv.config();\n}`),
  ],
  [
    'a loop that stops',
    python('for f in [f".env.{m}", ".env"]:\n    if exists(f):\n        load_dotenv(f)\n        break\n'),
  ],
  ['a fallback', go('func main() {\n\tif godotenv.Load(".env." + mode) != nil {\n\t\tgodotenv.Load()\n\t}\n}')],
  ['a table', node("const all = { dev: '.env', staging: '.env.staging' };\ndotenv.config({ path: all[mode] });")],
  [
    'a class for each environment',
    python('class A(BaseSettings):\n    env_file = ".env"\nclass B(A):\n    env_file = ".env.staging"\n'),
  ],
  ['branches in one line', { 'start.sh': 'if [ -n "$1" ]; then source .env.$1; else source .env; fi\n./shop\n' }],
  ['a fallback in a script', { 'start.sh': 'source .env.$1 || source .env\n./shop\n' }],
  ['a build by Vite', packageOf('vite', { start: 'vite build && node --env-file=.env.staging app.js' })],
  ['a build by Nx', packageOf('nx', { start: 'nx run api:build && node --env-file=.env.staging app.js' })],
  ['a server beside Vite', packageOf('vite', { start: 'node --env-file=.env.staging app.js' })],
  [
    'the same in one line',
    {
      'package.json': JSON.stringify({
        scripts: { start: 'node --env-file=.env.staging app.js' },
        dependencies: { vite: '7' },
      }),
    },
  ],
  [
    "a tool's own file",
    { ...node('', { start: 'node --env-file=.env.staging app.js' }), 'prisma.config.ts': "import 'dotenv/config';" },
  ],
  ['a path from outside', python('load_dotenv(os.getenv("ENV_FILE", ".env"))\n')],
  ['another program', { ...node(`dotenv.config({ path: ${ofMode} });`), 'seed.js': 'dotenv.config();' }],
  ['a moved default', node("import 'dotenv/config';", { start: 'DOTENV_CONFIG_PATH=.env.staging node app.js' })],
])("it isn't sent if that is unknown: %s", async (_, project) => {
  expect(await outcomes({ ...envFiles, ...project })).toEqual(['unsure']);
});

test('Bun loads .env together with the files of the environments that it knows', async () => {
  const project = { ...envFiles, ...started('bun run --hot src/app.ts'), '.env.development': 'REDIS_HOST=localhost' };
  expect(await outcomes(project, '.env.development')).toEqual(['sent']);
  expect(await outcomes(project)).toEqual(['unsure']);
});

const loadsOne = node(`dotenv.config({ path: ${ofMode} });`);

test.each(['.env.dev', '.env.test', '.env.ci', '.env.eu'])('the name %s makes no difference', async (file) => {
  expect(await outcomes({ ...loadsOne, '.env': envFiles['.env'], [file]: envFiles['.env.staging'] }, file)).toEqual([
    'withheld',
  ]);
});

test.each([
  ['the same address', 'REDIS_HOST=127.0.0.1\nREDIS_PASSWORD=a', 'REDIS_HOST=127.0.0.1', 'withheld'],
  ['only another port', 'REDIS_HOST=127.0.0.1\nREDIS_PASSWORD=a', 'REDIS_PORT=6380', 'withheld'],
  ['a URL', 'REDIS_PASSWORD=a', 'REDIS_URL=redis://127.0.0.1', 'withheld'],
  ['a password in a URL', 'REDIS_URL=redis://:a@127.0.0.1', 'REDIS_URL=redis://127.0.0.1', 'none'],
  ['only a password', 'REDIS_HOST=127.0.0.1\nREDIS_PASSWORD=a', 'REDIS_DB=1\nREDIS_PASSWORD=b', 'unsure'],
  ['its own password', 'REDIS_PORT=6380\nREDIS_PASSWORD=a', 'REDIS_HOST=staging.test\nREDIS_PASSWORD=b', 'sent'],
])('an app loads only a file with %s', async (_, common, own, outcome) => {
  expect(await outcomes({ ...loadsOne, '.env': common, '.env.staging': own })).toEqual([outcome]);
});

test('.env and .env.local belong together', async () => {
  expect(await outcomes({ '.env': 'REDIS_PASSWORD=a', '.env.local': 'REDIS_HOST=b' }, '.env.local')).toEqual(['sent']);
});

test("if the loader is unknown, an environment's file with only credentials means the common server", async () => {
  expect(await outcomes({ '.env': 'REDIS_HOST=a', '.env.staging': 'REDIS_PASSWORD=b' })).toEqual(['sent']);
});
