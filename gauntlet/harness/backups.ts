import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectFolder, type Server, startServer } from '../../testbed/index.ts';
import { runProgram } from './diagnose.ts';
import { type Expectation, type Scenario, scenario } from './scenario.ts';

interface Store {
  /** Runs a command of the program in the project's folder. Throws if it couldn't run. */
  run(...words: string[]): Promise<void>;
  /** Runs one that has to fail. Its message doesn't matter: the diagnosis has to find the fault. */
  fail(...words: string[]): Promise<void>;
  /** IDs of the backups in the store. */
  ids(): string[];
  /** Folder of a backup's files. */
  folderOf(id: string): string;
  /** Changes the age of a backup, and returns its new ID. */
  age(id: string, days: number): string;
}

interface BackupScenario {
  name: string;
  arrange(store: Store, server: Server): Promise<void> | void;
  expect: Expectation;
  byHand?: string;
  /** Default: a new, verified backup. */
  repair?(store: Store): Promise<void>;
}

/** A healthy server, and a project that declares its backups. The scenario breaks the backups. */
export function backups({ name, arrange, expect, byHand, repair }: BackupScenario): Scenario {
  return scenario({
    name,
    needs: ['server'],
    arrange: async (world) => {
      const server = await startServer(world, { config: { maxmemory: '64mb' } });
      await server.call('SET', 'order:1', 'paid');
      const settings = `targets:\n  shop: redis://127.0.0.1:${server.port}\nbackup:\n  store: backups\n`;
      const folder = projectFolder(world, { 'rediscue.yaml': settings });
      const store = storeOf(folder, world.folder);
      await arrange(store, server);
      return { project: folder, expect, ...(byHand && { byHand }), heal: () => (repair ?? makeAndProve)(store) };
    },
  });
}

async function makeAndProve({ run }: Store): Promise<void> {
  await run('backup', 'create', 'shop');
  await run('drill', 'restore');
}

export function storeOf(project: string, home: string): Store {
  const folder = join(project, 'backups');
  const runTo = async (exits: readonly number[], words: string[]) => {
    const ended = await runProgram(words, { folder: project, home });
    if (ended === null) throw new Error(`rediscue ${words.join(' ')} hung`);
    if (!exits.includes(ended.status ?? -1))
      throw new Error(`rediscue ${words.join(' ')} exited with ${ended.status}: ${ended.stderr}`);
  };
  return {
    run: (...words) => runTo([0, 1], words),
    fail: (...words) => runTo([1, 3], words),
    ids: () => readdirSync(folder).filter((name) => name.startsWith('redis_')),
    folderOf: (id) => join(folder, id),
    age: (id, days) => {
      const at = new Date(Date.now() - days * 86_400_000).toISOString();
      const aged = id.replace(/\d{8}T\d{6}Z/, at.replace(/[-:]|\.\d+/g, ''));
      renameSync(join(folder, id), join(folder, aged));
      const manifest = join(folder, aged, 'manifest.json');
      const text = readFileSync(manifest, 'utf8').replaceAll(id, aged);
      writeFileSync(manifest, text.replace(/"createdAt": "[^"]*"/, `"createdAt": "${at}"`));
      return aged;
    },
  };
}
