import { expect, test } from 'vitest';
import type { ProgramView } from '../define.ts';
import { joinHost } from './default-bridge.ts';

test("the host's network only helps if Redis is published on the port that the app uses", () => {
  const app = { place: { file: 'run.sh', line: 3 } } as ProgramView;
  const server = { ports: [{ outside: 6380, inside: 6379 }] } as ProgramView;
  expect(joinHost(app, server, 6380).title).toContain('--network host');
  expect(joinHost(app, server, 6379).title).not.toContain('--network host');
});
