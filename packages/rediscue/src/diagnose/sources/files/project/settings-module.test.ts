import { expect, test } from 'vitest';
import { findingsInFiles } from '../../../judge/found-in-files.fixture.ts';

const project = (module: string, given = '') => ({
  'compose.yaml': [
    'services:',
    '  web:',
    '    build: .',
    '    environment:',
    `      DJANGO_SETTINGS_MODULE: ${module}`,
    given,
    '  cache:',
    '    image: valkey/valkey:8.0',
    '',
  ].join('\n'),
  'requirements.txt': 'celery\ndjango\nredis\n',
  'shop/settings_template.py':
    'import os\nCACHE_ADDRESS = os.environ.get("REDIS_ADDRESS", "localhost")\nCELERY_BROKER_URL = f"redis://{CACHE_ADDRESS}:6379/0"\n',
  'shop/settings_docker.py': 'from .settings_template import *\n',
  'shop/settings_dev.py': 'CELERY_BROKER_URL = "redis://localhost:7000/0"\n',
  'shop/settings_example.py': 'CELERY_BROKER_URL = "redis://localhost:7001/0"\n',
});
const found = async (files: Record<string, string>) =>
  (await findingsInFiles(files, /^config\/localhost/)).map(({ found: { where, remedies } }) => [
    where?.map(({ file, line }) => `${file}:${line}`),
    remedies?.[0]?.title,
  ]);

test("only the modules count that Django's settings import", async () => {
  expect(await found(project('shop.settings_docker'))).toEqual([
    [['compose.yaml:2'], 'Set `REDIS_ADDRESS=cache` for `web`'],
  ]);
  expect(await found(project('shop.settings_dev'))).toEqual([
    [['shop/settings_dev.py:1'], 'Use the service name: redis://cache:6379/0'],
  ]);
});

test('quiet where the variable is set', async () => {
  expect(await found(project('shop.settings_docker', '      REDIS_ADDRESS: cache'))).toEqual([]);
});
