import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const found = (image: string, source: string, file: string, text: string): Promise<string[]> =>
  foundInFiles(
    {
      'compose.yml':
        `services:\n  app:\n    image: ${image}\n    volumes: [./${source}:/etc/${source}]\n` +
        '  redis:\n    image: redis:8\n',
      [file]: text,
    },
    /localhost-in-container/,
  );

test.each([
  ['chat:1', 'chat', 'chat/homeserver.yaml', 'redis:\n  host: localhost\n'],
  ['wiki:1', 'wiki.toml', 'wiki.toml', '[redis]\nhost = "localhost"\n'],
  ['gateway:1', 'gateway.json', 'gateway.json', '{\n"store": "redis://localhost:6379" }'],
  ['traefik:3', 'traefik.yml', 'traefik.yml', 'providers:\n  redis: { endpoints: ["localhost:6379"] }\n'],
])('%s takes its address from the mounted %s', async (image, source, file, text) => {
  expect(await found(image, source, file, text)).toEqual([expect.stringContaining(`${file}:2`)]);
  expect(await found(image, source, file, text.replace('localhost', 'redis'))).toEqual([]);
});

test.each([
  ['a file that is not mounted', 'chat:1', 'other/homeserver.yaml'],
  ['a template', 'chat:1', 'chat/homeserver.example.yaml'],
  ["a web server's folder", 'nginx:1', 'chat/homeserver.yaml'],
])('%s has no settings', async (_, image, file) => {
  expect(await found(image, 'chat', file, 'redis:\n  host: localhost\n')).toEqual([]);
});
