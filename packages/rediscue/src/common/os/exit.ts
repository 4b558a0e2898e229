import { closeSync, writeSync } from 'node:fs';
import { isatty } from 'node:tty';

/** Writes everything. Resolves when the system has it all, or when the reader is gone. */
export async function writeAll(stream: NodeJS.WriteStream, text: string): Promise<void> {
  if (text === '') return;
  await new Promise<void>((resolve, reject) => {
    const gone = (error: NodeJS.ErrnoException) => (isGone(error, stream) ? resolve() : reject(error));
    stream.once('error', gone);
    stream.write(text, (error) => {
      stream.off('error', gone);
      if (error) gone(error);
      else resolve();
    });
  });
}

/** The reader went away, as `| head` or a closed terminal does. For a file, EIO is a fault of the disk. */
const isGone = ({ code = '' }: NodeJS.ErrnoException, { isTTY }: NodeJS.WriteStream): boolean =>
  ['EPIPE', 'ECONNRESET', 'ERR_STREAM_DESTROYED', ...(isTTY ? ['EIO', 'ENXIO'] : [])].includes(code);

/** Keeps a closed pipe or terminal from ending the process with a stack trace, whenever it is noticed. */
export function outliveReaders(): void {
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (!isGone(error, stream)) throw error;
    });
  const terminals = [0, 1, 2].filter(isatty);
  // At its exit, Node.js resets each terminal that it still has open, and aborts if that one is gone.
  process.once('exit', () => {
    for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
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
