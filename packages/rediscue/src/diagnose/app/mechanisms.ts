import type { Mechanism } from './mechanism.ts';
import { nodeHook } from './node-hook.ts';
import { pythonHook } from './python-hook.ts';
import { rubyHook } from './ruby-hook.ts';
import { strace } from './strace/index.ts';

/** Those that wrap the command come last. */
export const mechanisms: readonly Mechanism[] = [nodeHook, pythonHook, rubyHook, strace];
