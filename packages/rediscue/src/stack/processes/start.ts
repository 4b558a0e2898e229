import type { ChildProcess } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { relative } from 'node:path';
import { spawn } from '../../common/os/spawn.ts';
import type { Layout } from '../layout.ts';
import { isSentinel, type Member, type Stack } from '../stack.ts';
import { environmentOfPrograms } from './environment.ts';
import { startMarked } from './marked.ts';

/**
 * Starts a member as a process that outlives us. It has its own session, so Ctrl-C in our terminal does not reach it.
 * Errors from before the server opens its log (a wrong directive) go to that log too.
 */
export function startServer(stack: Stack, layout: Layout, member: Member): ChildProcess {
  const { data, configuration } = layout.member(member);
  const args = [relative(data, configuration), ...(isSentinel(member.name) ? ['--sentinel'] : [])];
  return startMember(layout, member, stack.server, args);
}

/** The same for any program of a member. */
export function startMember(layout: Layout, member: Member, program: string, args: readonly string[]): ChildProcess {
  const files = layout.member(member);
  // When someone removed the folder, the node starts empty and copies its data from the others.
  mkdirSync(files.data, { recursive: true, mode: 0o700 });
  const log = openSync(files.log, 'a', 0o600);
  try {
    const env = environmentOfPrograms();
    const child = startMarked(layout, member.name, files.data, (input) =>
      spawn(program, args, { cwd: files.data, detached: true, stdio: [input, log, log], env }),
    );
    // The caller sees that there is no process. An unhandled error would crash the supervisor.
    child.once('error', () => undefined);
    child.unref();
    return child;
  } finally {
    closeSync(log);
  }
}
