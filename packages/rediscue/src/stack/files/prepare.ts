import { chmod, mkdir, readdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { hideFromBuilds, ignoresAll } from '../../common/files/keep-private.ts';
import { writeWhole } from '../../common/files/whole-file.ts';
import { jsonText } from '../../common/values/json.ts';
import { certificatesFor } from '../certificates/index.ts';
import type { Change } from '../contract.ts';
import { layout } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { type Edit, toChanges } from './changes.ts';
import type { DirectiveEdit } from './directives.ts';
import { type MemberContext, revisedNode, revisedSentinel } from './member-files.ts';
import { refuseStrangers } from './ports.ts';
import { refuseOverwriting, refuseSwitchOfTls } from './refusals.ts';
import { withNewSecrets } from './secrets.ts';
import { versionOf } from './server-program.ts';
import { unusable } from './unusable.ts';
import { usersFile, withUsers } from './users.ts';

interface Options {
  /** Only return the changes, and write nothing. */
  dryRun?: boolean;
  signal?: AbortSignal;
}

/**
 * Writes the files of a stack that are missing or differ, and returns what changed. Each file is written completely or
 * not at all, and only its owner can read it. Other content of these files stays. Throws `stack/unreadable`.
 */
export async function prepare(
  folder: string,
  stack: Stack,
  { dryRun = false, signal }: Options = {},
): Promise<Change[]> {
  const files = layout(folder);
  await refuseOverwriting(files, stack);
  const secrets = await withNewSecrets(folder);
  const version = await versionOf(stack.server, signal);
  refuseSwitchOfTls(await existingText(files.stack), stack, files);
  await refuseStrangers(files, stack);
  const edits: Edit[] = [];
  const revise = async (member: string | null, file: string, revised: Revise) => {
    signal?.throwIfAborted();
    const existing = await existingText(file);
    const next = revised(existing);
    edits.push(
      ...(existing === null ? [{ what: file, from: null, to: null }] : next.edits).map((edit) => ({
        ...edit,
        member,
        isNew: existing === null,
      })),
    );
    if (!dryRun && next.text !== existing) await write(file, next.text);
  };
  // The folder is inside a project, and holds secrets and data.
  await revise(null, files.gitignore, (existing) => ({ text: existing ?? ignoresAll, edits: [] }));
  if (!dryRun) hideFromBuilds(folder);
  await revise(null, files.secrets, () => ({ text: jsonText(secrets), edits: [] }));
  if (stack.tls) {
    const { authority, server } = await certificatesFor(files, stack);
    const texts = [
      [files.certificates.authorityKey, authority.key],
      [files.certificates.authority, authority.certificate],
      [files.certificates.key, server.key],
      [files.certificates.certificate, server.certificate],
    ] as const;
    for (const [file, text] of texts)
      await revise(null, file, (existing) => ({
        text,
        edits: existing === text ? [] : [{ what: file, from: 'an older one', to: 'a new one' }],
      }));
    // The CA certificate is no secret. Programs of other users need it, for example in containers.
    if (!dryRun) await chmod(files.certificates.authority, 0o644);
  }
  for (const member of [...stack.nodes, ...stack.sentinels]) {
    const { users, configuration, data } = files.member(member);
    const isNode = stack.nodes.includes(member);
    const context: MemberContext = { stack, secrets, version, data, isUsed: await isUsed(data) };
    const allowed = usersFile(isNode ? 'node' : 'sentinel', secrets, version, stack.topology);
    await revise(member.name, users, (existing) => withUsers(existing ?? '', allowed));
    await revise(member.name, configuration, (existing) =>
      (isNode ? revisedNode : revisedSentinel)(member, existing, context),
    );
    if (!dryRun) await makeFolder(data);
  }
  // Written last: when it exists, all other files do.
  await revise(null, files.stack, (existing) => ({
    text: jsonText(stack),
    edits: ofProgram(existing, stack),
  }));
  return toChanges(edits, stack, signal);
}

type Revise = (existing: string | null) => { text: string; edits: DirectiveEdit[] };

/** A new server program takes effect at the next start. */
function ofProgram(existing: string | null, { server }: Stack) {
  const [, before] = /"server": "(.*)"/.exec(existing ?? '') ?? [];
  return before === undefined || before === server ? [] : [{ what: 'server', from: before, to: server }];
}

/**
 * Whether a server has already run there. One that has not saved yet left nothing but its socket, and may still hold
 * data.
 */
const isUsed = async (data: string): Promise<boolean> => (await readdir(data).catch(() => [])).length > 0;

async function existingText(file: string): Promise<string | null> {
  return readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw unusable(file, error);
  });
}

async function write(file: string, text: string): Promise<void> {
  await makeFolder(dirname(file));
  await writeWhole(file, text).catch((error: Error) => {
    throw unusable(file, error);
  });
}

async function makeFolder(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 }).catch((error: Error) => {
    throw unusable(folder, error);
  });
}
