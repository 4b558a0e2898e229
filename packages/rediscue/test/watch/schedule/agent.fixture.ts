// An agent that is about to be killed: it backs up what its folder declares.
import { join } from 'node:path';
import { callInProcess } from '../../../src/watch/calls/call.ts';

await callInProcess(
  'backup create',
  { recipients: [] },
  {
    folder: process.cwd(),
    environment: process.env,
    program: join(import.meta.dirname, '../../../dist/called.mjs'),
    isUrgent: true,
    timeoutMs: 3_600_000,
    signal: new AbortController().signal,
  },
);
