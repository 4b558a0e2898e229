import { resolve } from 'node:path';
import { isExplained, linesFor } from '../../../diagnose/judge/causes/config/server-start.ts';
import { fileText, storingServer } from '../../acl/storage.ts';
import { type Exposure, hideConfig, withExposure } from '../../passwords/files/hide-secrets.ts';
import { hasPublicFile } from '../../passwords/save.ts';
import type { Result } from '../../plan/operation.ts';
import { keptStarts, type NotedStart, noteStart } from '../../saving/arguments.ts';
import { linesNaming } from '../../saving/edit-lines.ts';
import { resultOf, type SavingResult, save } from '../../saving/save.ts';
import { saveInCommand } from '../../saving/save-in-command.ts';
import { primaryOf } from '../../servers/role.ts';
import type { RunServer } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';

/** Saves the new role, with both sides of a replica's login. `text` is a sentence if a restart undoes it. */
export async function keepRole(server: RunServer, tools: Tools): Promise<SavingResult> {
  return withExposure(...(await saveRole(server, tools)));
}

/** The same, with what image builds get of the saved password as a part of its own. */
export async function saveRole(server: RunServer, tools: Tools): Promise<[SavingResult, Exposure | null]> {
  const noted = await noteStart(server, tools.folder);
  const login = (await primaryOf(server)) === null ? [] : ['masteruser', 'masterauth'];
  const accepted = await unsavedLogins(server, noted);
  const needed = [...login.filter((name) => isOnlyInMemory(noted, name)), ...accepted];
  const isPublic = needed.length > 0 && (await hasPublicFile(server, tools));
  const exposure = needed.length === 0 || isPublic ? null : await hideConfig(server, tools);
  const inFiles = await save(server, ['replicaof', ...login, ...accepted], tools.folder, isPublic);
  const saving = await saveInCommand(server.name, noted, inFiles, tools);
  const unsaved = saving.unsaved.filter(
    ({ name }) => name === 'replicaof' || needed.includes(name) || !inFiles.hasFile,
  );
  const role = unsaved.find(({ name, isSure }) => name === 'replicaof' && isSure);
  const why = saving.hasFile ? role?.why : 'it has no configuration file';
  const result = resultOf(server.name, { ...saving, unsaved });
  const kept = {
    ...result,
    // Sentinels give a server its role again.
    unsaved: saving.isManaged ? null : result.unsaved,
    text: why === undefined ? '' : `. After a restart, ${server.name} has its old role again: ${why}`,
  };
  return [kept, exposure];
}

/**
 * An undo usually needn't save what its step couldn't. But since the step, somebody may have created a container from
 * the edited compose file.
 */
export function requireSavedUndo(result: Result, { folder }: Tools): Result {
  const hasService = Object.values(keptStarts(folder)).some(({ roleCommand }) => roleCommand?.by === 'service');
  if (!hasService || !result.unsaved) return result;
  return { ...result, unsaved: null, failure: [result.unsaved, result.failure].filter(Boolean).join(' ') };
}

const isOnlyInMemory = ({ start, given }: NotedStart, name: string): boolean =>
  isExplained(start, name) === false && !given[name]?.isSure;

/** What lets a replica in, if it was only set in memory. Without it, the replica's saved password would be refused. */
async function unsavedLogins(server: RunServer, noted: NotedStart): Promise<string[]> {
  const { start, given } = noted;
  const user = start.values.get('masteruser') || 'default';
  if (user !== 'default') {
    const name = `user ${user}`;
    return name in given || (await mayBeInFile(server, noted, name)) ? [] : [name];
  }
  if (!start.values.get('requirepass') || !isOnlyInMemory(noted, 'requirepass')) return [];
  // Both override `requirepass`.
  if (start.values.get('aclfile')) return ['user default'];
  return linesFor(start, 'user default').length > 0 ? ['requirepass', 'user default'] : ['requirepass'];
}

async function mayBeInFile(server: RunServer, { start }: NotedStart, name: string): Promise<boolean> {
  const aclFile = start.values.get('aclfile');
  if (!aclFile) return isExplained(start, name) !== false;
  const text = await fileText(await storingServer(server), resolve('/', start.values.get('dir') ?? '', aclFile));
  return text === null || linesNaming(text, name).length > 0;
}
