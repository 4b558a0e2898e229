import { expect, test } from 'vitest';
import { loadingInCode, loadingInScript } from './env-loading.ts';

test.each([
  ["process.loadEnvFile('.env')", 'required'],
  ["readFileSync(join(root, '.env'))", 'required'],
  ['err := godotenv.Load()', 'required'],
  ['$dotenv = Dotenv::createImmutable(__DIR__);\n$dotenv->load();', 'required'],
  ['{ "require": { "symfony/dotenv": "7" } }', 'required'],
  ['load_dotenv()', 'optional'],
  ["dotenv.config({ path: '.env' })", 'optional'],
  ['connect(process.env.REDIS_URL, context?.env)', null],
  ["// Copy '.env' first", null],
])('the code %j loads .env: %s', (code, loading) => expect(loadingInCode(code, 'api/.env')).toBe(loading));

test.each([
  ['node --env-file=.env app.js', 'required'],
  ['. ./.env && exec app', 'required'],
  ['node --env-file-if-exists=.env app.js', 'optional'],
  ['docker run --env-file .env shop', null],
])('the script %j loads .env: %s', (script, loading) => expect(loadingInScript(script, '.env')).toBe(loading));
