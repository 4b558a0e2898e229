import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unattendedContext } from '../../common/command/context.ts';
import { prepareRunbooks } from './prepare.ts';

test("the names of runbooks in an earlier release's rediscue.yaml still mean those runbooks", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'prepare-'));
  writeFileSync(join(folder.path, 'rediscue.yaml'), 'watch: { runbooks: [raise-memory-limit, kill-client] }\n');
  const context = unattendedContext({ folder: folder.path, environment: {}, signal: new AbortController().signal });
  expect((await prepareRunbooks(true, context)).automatic).toEqual(['raise-memory-limit', 'kill-clients']);
});
