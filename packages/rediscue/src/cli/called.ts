// The process that answers one call of the agent: see `watch/calls/call.ts`.
import { endNow } from '../common/os/exit.ts';
import type { CallMessage } from '../watch/calls/contract.ts';
import { answerCall, handlers } from './calls.ts';
import { listenForInterrupts } from './interrupt.ts';

process.once('message', async ({ name, request, outlivesAgent }: CallMessage) => {
  const { signal, asked, onInterrupt, leaveToCommand } = listenForInterrupts(() => endNow(130));
  if (handlers[name].tidiesUp) leaveToCommand();
  void asked.then(() => endNow(130));
  if (!outlivesAgent) {
    // The next agent would begin the same work again.
    if (!process.connected) endNow(130);
    process.on('disconnect', () => {
      if (!signal.aborted) process.kill(process.pid, 'SIGTERM');
    });
  }
  process.channel?.unref();
  const context = { folder: process.cwd(), environment: process.env, signal, onInterrupt, isUnattended: true } as const;
  const answer = await answerCall(name, request, context);
  // The agent may have exited meanwhile.
  await new Promise((resolve) => process.send?.(answer, undefined, undefined, resolve));
  // `endNow` skips exit handlers while the request that led here still counts as open.
  await new Promise((resolve) => setImmediate(resolve));
  endNow(0);
});
