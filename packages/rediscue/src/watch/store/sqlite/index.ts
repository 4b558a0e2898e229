import type { Database, Engine } from './database.ts';

export type { Database, Engine, Value } from './database.ts';
export { type Failure, failureOf } from './failure.ts';
export { transaction, undo } from './transaction.ts';

/** Node.js has SQLite since 22.5, and without a flag since 22.13. */
const isBuiltIn = process.getBuiltinModule('node:sqlite') !== undefined;

/** Each engine locks files in its own way, so a reader must use the writer's engine. */
export const ownEngine: Engine = isBuiltIn ? 'built-in' : 'webassembly';

/**
 * Opens a file, and creates it if needed. `mayFree` decides whether a stale lock may be removed. WebAssembly leaves one
 * when it is killed.
 */
export type OpenSqlite = (file: string, mayFree: () => boolean) => Database;

export async function loadSqlite(engine: Engine): Promise<OpenSqlite> {
  const { open } = engine === 'built-in' ? await import('./built-in.ts') : await import('./older-node.ts');
  return open;
}
