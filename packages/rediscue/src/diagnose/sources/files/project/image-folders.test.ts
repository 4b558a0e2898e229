import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { makeProgram } from '../program.ts';
import { folderOfImage } from './image-folders.ts';

const folderOf = (image: string, folders: string[], project = 'repo') =>
  folderOfImage(
    makeProgram({
      name: 'app',
      format: 'compose',
      group: 'compose.yml',
      place: { file: 'compose.yml' },
      image: { value: image, place: { file: 'compose.yml' } },
    }),
    folders,
    filesOf({}, {}, project),
  );

test.each([
  ['mosipdev/esignet-with-plugins:develop', ['esignet-service', 'oidc-ui'], 'repo', 'esignet-service'],
  ['ghcr.io/acme/shop-api:1', ['apps/shop', 'apps/mail'], 'repo', 'apps/shop'],
  ['acme/shop:latest', ['backend'], 'shop', 'backend'],
  ['acme/shop', ['.'], 'shop-server', '.'],
  // Nothing says which.
  ['acme/shop', ['shop-api', 'shop-worker'], 'repo', null],
  ['acme/api', ['api-gateway'], 'api', null],
  ['acme/mailer', ['.'], 'shop', null],
  ['nextcloud:30', ['.'], 'nextcloud', null],
])('%s of %j in %s', (image, folders, project, expected) => {
  expect(folderOf(image, folders, project)).toBe(expected);
});
