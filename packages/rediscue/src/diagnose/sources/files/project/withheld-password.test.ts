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
    return fact.withheldPassword === undefined ? 'none' : 'withheld';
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

const client =
  "const Redis = require('ioredis');\n" +
  'new Redis({ host: process.env.REDIS_HOST, password: process.env.REDIS_PASSWORD });';
const both = "['.env.staging', '.env']";

test.each<[string, Project]>([
  ['a list of paths', node(`require('dotenv').config({ path: ${both} });`)],
  ['joined paths', node("dotenv.config({ path: [join(__dirname, '../.env.staging'), join(__dirname, '../.env')] });")],
  ['two calls', node("dotenv.config({ path: '.env.staging' });\nrequire('dotenv').config();")],
  ['an import and a call', node(`import 'dotenv/config';\ndotenv.config({ path: '.env.staging', override: true });`)],
  ['an imported name', node(`import { config as load } from 'dotenv';\nload({ path: '.env.staging' });\nload();`)],
  ['Nest', node(`ConfigModule.forRoot({\n  isGlobal: true,\n  envFilePath: ${both},\n})`)],
  ['a command and its code', node("require('dotenv').config();", { start: 'node --env-file=.env.staging app.js' })],
  ['Node.js', started('node --env-file=.env --env-file .env.staging app.js')],
  ['dotenv-cli', packageOf('dotenv-cli', { start: 'dotenv -e .env.staging -e .env -- node app.js' })],
  ['dotenv-flow', packageOf('dotenv-flow')],
  ['Rails', { Gemfile: "gem 'redis'\ngem 'dotenv-rails'\n" }],
  ['Ruby', { Gemfile: "gem 'redis'\ngem 'dotenv'\n", 'app.rb': 'Dotenv.load ".env.staging", ".env"\n' }],
  ['Symfony', { 'composer.json': '{"require":{"symfony/dotenv":"7"}}' }],
  ['pydantic', python('class S(BaseSettings):\n    model_config = Config(env_file=(".env", ".env.staging"))')],
  ['python-dotenv', python('load_dotenv(BASE / ".env.staging")\nload_dotenv(override=False)\n')],
  ['godotenv', go('func main() {\n\tgodotenv.Load(".env.staging", ".env")\n}')],
  ['Compose', { 'compose.yaml': 'services:\n  web:\n    build: .\n    env_file: [.env, .env.staging]\n' }],
  ['a unit', { 'shop.service': '[Service]\nEnvironmentFile=/srv/.env\nEnvironmentFile=-/srv/.env.staging\n' }],
  ['a script', { 'start.sh': 'set -a\n. ./.env\nsource .env.staging\nexec ./shop\n' }],
])('the password in .env is sent if the app certainly loads both files: %s', async (_, project) => {
  expect(await outcomes({ ...envFiles, ...project })).toEqual(['sent']);
});

test.each<[string, Project]>([
  ['no code', {}],
  ['only the one file', started('node --env-file=.env.staging app.js')],
  ['only the other file', node("require('dotenv').config();")],
  ['a computed name', node(`dotenv.config({ path: [${ofMode}, '.env'] });`)],
  ['a call in a comment', node("// dotenv.config();\ndotenv.config({ path: '.env.staging' });")],
  ['a choice', node("dotenv.config({ path: mode ? '.env.staging' : '.env' });")],
  ['the first that exists', node(`dotenv.config({ path: ${both}.find(existsSync) });`)],
  ['an item of a list', node(`dotenv.config({ path: ${both}[mode] });`)],
  ['branches', node("if (a) {\n  dotenv.config({ path: '.env.staging' });\n} else {\n  dotenv.config();\n}")],
  ['branches without braces', node("if (a) dotenv.config({ path: '.env.staging' });\nelse dotenv.config();")],
  ['two functions', python('def a():\n    load_dotenv(".env.staging")\ndef b():\n    load_dotenv()\n')],
  ['a path from outside', python('load_dotenv(".env.staging")\nload_dotenv(os.getenv("ENV_FILE", ".env"))\n')],
  ["another folder's file", started('node --env-file=../other/.env --env-file=.env.staging app.js')],
  ['two commands', started('node --env-file=.env seed.js && node --env-file=.env.staging app.js')],
  ['two commands in a script', { 'start.sh': 'node --env-file=.env a.js\nnode --env-file=.env.staging b.js\n' }],
  ['branches in a script', { 'start.sh': 'if [ -n "$1" ]; then\nsource .env.staging\nelse\nsource .env\nfi\n./a\n' }],
  ['a fallback in a script', { 'start.sh': 'source .env.staging || source .env\n./shop\n' }],
  ['a tool that may load both', packageOf('nx', { start: 'nx serve api' })],
  ['Vite', packageOf('vite')],
  ["a mode that Next.js doesn't have", packageOf('next')],
  ['another program', { ...node('', { start: 'node --env-file=.env.staging app.js' }), 'seed.js': 'dotenv.config();' }],
  [
    'a moved default',
    node("import 'dotenv/config';", { start: 'DOTENV_CONFIG_PATH=a node --env-file=.env.staging app.js' }),
  ],
  [
    'a container that is given one file, and has a library that reads the other',
    {
      ...node(`start(() => dotenv.config());\n${client}`),
      'compose.yaml': 'services:\n  web:\n    build: .\n    volumes: [".:/app"]\n    env_file: .env.staging\n',
      Dockerfile: 'FROM node\nWORKDIR /app\nCOPY . .\n',
    },
  ],
])("otherwise it isn't sent: %s", async (_, project) => {
  expect(await outcomes({ ...envFiles, ...project })).toEqual(['withheld']);
});

test.each(['.env.local', '.env.production'])('Next.js loads .env together with %s', async (file) => {
  expect(await outcomes({ ...packageOf('next'), '.env': envFiles['.env'], [file]: 'REDIS_HOST=a' }, file)).toEqual([
    'sent',
  ]);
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
  ['only a password', 'REDIS_HOST=127.0.0.1\nREDIS_PASSWORD=a', 'REDIS_DB=1\nREDIS_PASSWORD=b', 'withheld'],
  ['its own password', 'REDIS_PORT=6380\nREDIS_PASSWORD=a', 'REDIS_HOST=staging.test\nREDIS_PASSWORD=b', 'sent'],
])('an app loads only a file with %s', async (_, common, own, outcome) => {
  expect(await outcomes({ ...loadsOne, '.env': common, '.env.staging': own })).toEqual([outcome]);
});

test.each([
  ['.env.local', 'REDIS_PASSWORD=a', 'REDIS_HOST=b', 'withheld'],
  ['.env.local', 'REDIS_HOST=localhost\nREDIS_PASSWORD=a', 'REDIS_HOST=localhost', 'sent'],
  ['.env.staging', 'REDIS_HOST=b.test\nREDIS_PASSWORD=a', 'REDIS_HOST=b.test', 'sent'],
  ['.env.staging', 'REDIS_HOST=b.test\nREDIS_PASSWORD=a', 'REDIS_HOST=b.test\nREDIS_PORT=6380', 'withheld'],
])(
  "with an unknown loader, the password's own file needs the address of %s: %j",
  async (file, common, own, outcome) => {
    expect(await outcomes({ '.env': common, [file]: own }, file)).toEqual([outcome]);
  },
);

test("an environment's file with only credentials doesn't mean the server in .env", async () => {
  const project = { '.env': 'REDIS_HOST=a', '.env.staging': 'REDIS_PASSWORD=b' };
  expect(await outcomes(project, '.env')).not.toContain('sent');
});

test("a URL doesn't get the password of another file by a reference", async () => {
  const url = 'REDIS_URL=redis://:${REDIS_PASSWORD}@b.test';
  expect(await outcomes({ ...envFiles, '.env.staging': url })).toEqual(['withheld']);
  expect(await outcomes({ ...envFiles, ...packageOf('dotenv-flow'), '.env.staging': url })).toEqual(['sent']);
});
