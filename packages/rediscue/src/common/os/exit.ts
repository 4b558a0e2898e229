import { writeSync } from 'node:fs';

/** Writes everything. Resolves when the system has it all, or when the reader is gone. */
export async function writeAll(stream: NodeJS.WriteStream, text: string): Promise<void> {
  if (text === '') return;
  await new Promise<void>((resolve, reject) => {
    const gone = (error: NodeJS.ErrnoException) => (isGone(error) ? resolve() : reject(error));
    stream.once('error', gone);
    stream.write(text, (error) => {
      stream.off('error', gone);
      if (error) gone(error);
      else resolve();
    });
  });
}

/** The reader went away, as `| head` does: its wish, not a failure. */
const isGone = (error: NodeJS.ErrnoException): boolean =>
  error.code === 'EPIPE' || error.code === 'ERR_STREAM_DESTROYED';

/** Keeps a closed pipe from ending the process with a stack trace, whenever it is noticed. */
export function outliveReaders(): void {
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (!isGone(error)) throw error;
    });
}

/** For the moment when no callback may be waited for. */
export function writeNow(descriptor: 1 | 2, text: string): void {
  try {
    writeSync(descriptor, text);
  } catch {
    // The pipe is full or closed: there is no reader left.
  }
}

/**
 * Ends the process at once. A name lookup that hangs holds a thread which an ordinary exit waits for, up to
 * half a minute with a dead name server; replacing the process by one that only exits does not wait.
 */
export function endNow(status: number): never {
  const isHeld = process
    .getActiveResourcesInfo()
    .some((kind) => kind === 'GetAddrInfoReqWrap' || kind === 'GetNameInfoReqWrap' || kind.startsWith('FSReq'));
  // `node --permission` may forbid it.
  const mayReplace = process.execve !== undefined && process.permission?.has('child') !== false;
  if (isHeld && mayReplace && process.platform !== 'win32') {
    process.removeAllListeners('warning');
    // Its listeners clean up, and execve doesn't call them.
    process.emit('exit', status);
    process.execve?.('/bin/sh', ['sh', '-c', `exit ${status}`], {});
  }
  process.exit(status);
}
