import { join } from 'node:path';
import type { Mechanism } from './mechanisms.ts';

/** Loads the hook into every Node.js that the command starts. */
export const nodeHook: Mechanism = ({ command, environment }) => {
  // Node.js would refuse to read the hook, and the app wouldn't start.
  const options = [...command, environment.NODE_OPTIONS ?? ''].join(' ');
  if (/(?:^|\s)--(?:experimental-)?permission(?:\s|$)/.test(options)) return null;
  const hook = join(import.meta.dirname, 'hooks', 'node.cjs').replace(/["\\]/g, '\\$&');
  // It comes first, to see what the user's own preloads do, such as `dotenv/config`.
  return {
    environment: { ...environment, NODE_OPTIONS: `--require "${hook}" ${environment.NODE_OPTIONS ?? ''}`.trim() },
  };
};
