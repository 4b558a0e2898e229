import { expect, test } from 'vitest';
import { sourceOf } from './source.ts';

const fileAbove = (file: string) =>
  sourceOf([`    at connect (${file}:3:1)`, '    at main (/shop/app.js:9:1)']).source?.file;

test('our hooks are known by their folder, not by their names', () => {
  expect(fileAbove('/shop/node/clients.cjs')).toBe('/shop/node/clients.cjs');
  expect(fileAbove('/opt/rediscue/dist/hooks/node/clients.cjs')).toBe('/shop/app.js');
  expect(fileAbove('/opt/rediscue/src/diagnose/sources/watched-app/hooks/node/talk.cjs')).toBe('/shop/app.js');
  expect(fileAbove('/.rediscue/hooks/node/report.cjs')).toBe('/shop/app.js');
  expect(fileAbove('C:\\rediscue\\dist\\hooks\\node\\sockets.cjs')).toBe('/shop/app.js');
});
