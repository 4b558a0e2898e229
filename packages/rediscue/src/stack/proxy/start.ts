import type { ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Layout } from '../layout.ts';
import { startMember } from '../processes/start.ts';
import type { Member } from '../stack.ts';

/** In a checkout it is beside this file; in the published package it is a file in `dist/`. */
const program = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? './main.ts' : './proxy.mjs', import.meta.url));

export const startProxy = (layout: Layout, proxy: Member): ChildProcess =>
  startMember(layout, proxy, process.execPath, [program, layout.folder]);
