import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { hookVariablesInFiles } from './env-files.ts';
import { appFolder, observed } from './observe.fixture.ts';

test.each([
  ['node --env-file=.env app.js', true],
  ['npm start --silent', false],
])('%s runs the preload of its env file, and only in the app', async (line, hasHook) => {
  await using world = new World();
  const folder = appFolder(world, {
    'package.json': JSON.stringify({ scripts: { start: 'node --env-file .env app.js' } }),
    '.env': 'NODE_OPTIONS=--require=./setup.js\nNAME=shop\n',
    'setup.js': "console.log('setup', process.env.NAME);",
    'app.js': "console.log(Symbol.for('rediscue.hook') in process);",
  });
  const environment = { npm_config_update_notifier: 'false' };
  const { output } = await observed(folder, { command: line.split(' '), environment, keep: true });
  expect(output).toBe(`setup shop\n${hasHook}\n`);
});

test.each([
  ['uv run --env-file .env python -m shop', 'PYTHONPATH=src', {}, { PYTHONPATH: 'src' }, []],
  ['uv run python -m shop', 'PYTHONPATH=src', { UV_ENV_FILE: '.env' }, { PYTHONPATH: 'src' }, []],
  ['uv run python -m shop', 'PYTHONPATH=src', {}, {}, []],
  ['uv run --env-file .env python -m shop', 'PYTHONPATH=src', { PYTHONPATH: 'lib' }, {}, []],
  ['uv run --env-file .env python -m shop', 'PYTHONPATH=$PWD/src', {}, {}, ['PYTHONPATH']],
  ['npx dotenv -- node app.js', 'NODE_OPTIONS=--no-warnings', {}, { NODE_OPTIONS: '--no-warnings' }, []],
  ['bundle exec dotenv ruby app.rb', 'RUBYOPT=-r./setup', {}, {}, ['RUBYOPT']],
  ['node app.js', 'NODE_OPTIONS=--require=./setup.js', {}, {}, []],
])('%s with %s and %j', async (line, text, environment, values, unset) => {
  await using world = new World();
  const folder = appFolder(world, { '.env': text });
  expect(hookVariablesInFiles({ command: line.split(' '), environment }, folder)).toEqual({ values, unset });
});
