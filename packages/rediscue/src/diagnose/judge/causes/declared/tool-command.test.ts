import { expect, test } from 'vitest';
import { runsOnlyTools } from './tool-command.ts';

test.each([
  ['npx webpack serve', true],
  ['yarn run --silent test:frontend', true],
  ['sh -c npm ci && tar -cf a.tar public', true],
  ['', false],
  ['npm run build:start', false],
  ['npm run test:integration', false],
  ['node build', false],
  ['npm run migrate', false],
  ['sh -c npm run build && npm start', false],
  ['sh -c node app.js & webpack --watch', false],
])('%j runs only tools: %s', (command, expected) => {
  expect(runsOnlyTools(command.split(' '))).toBe(expected);
});
