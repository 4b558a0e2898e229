import { resolve } from 'node:path';
import { isRediscueError } from '../common/errors.ts';
import { infoNumber, isAbove } from '../facts/info.ts';
import type { RunServer } from './server.ts';
import { saveAclFile } from './users/save.ts';

/** A file that a server couldn't write. */
export interface UnwrittenFile {
  file: string;
  /** It has the users: otherwise it is redis.conf beside an ACL file, and only `masterauth` matters. */
  hasUsers: boolean;
  isAclFile: boolean;
  why: string;
}

interface Saving {
  /** The end of a sentence if a restart undoes the change; otherwise empty. */
  text: string;
  unwritten: UnwrittenFile[];
}

/**
 * Writes passwords where the server reads them when it starts: users may have a file of their own, and `masterauth` is
 * in redis.conf.
 */
export async function savePasswords(at: RunServer, folder?: string): Promise<Saving> {
  const configFile = (await at.info()).get('config_file');
  const aclFile = (await at.setting('aclfile')) ?? '';
  if (configFile === '' && aclFile === '')
    return { text: ', until it restarts: it has no configuration file', unwritten: [] };
  const unwritten: UnwrittenFile[] = [];
  const attempt = async (file: Omit<UnwrittenFile, 'why'>, write: () => Promise<unknown>) => {
    try {
      await write();
    } catch (error) {
      if (!isRediscueError(error)) throw error;
      unwritten.push({ ...file, why: error.message });
    }
  };
  if (aclFile !== '') {
    const file = resolve('/', (await at.setting('dir')) ?? '', aclFile);
    await attempt({ file, hasUsers: true, isAclFile: true }, () => saveAclFile(at, folder));
  }
  if (configFile !== '')
    await attempt({ file: configFile ?? 'redis.conf', hasUsers: aclFile === '', isAclFile: false }, () =>
      at.rewriteConfig(),
    );
  const failed = unwritten.find(({ hasUsers }) => hasUsers);
  return { text: failed === undefined ? '' : `, until it restarts: ${failed.why}`, unwritten };
}

/** The user with which the server copies from another one, if it is one of these. */
export async function followerOf(at: RunServer, names: readonly string[]): Promise<string | null> {
  const follower = (await at.setting('masteruser')) || 'default';
  return names.includes(follower) && (await isReplicated(at)) ? follower : null;
}

/** It copies from another server, or may have to after a failover. */
async function isReplicated(at: RunServer): Promise<boolean> {
  if (await at.setting('masterauth')) return true;
  const info = await at.info();
  return info.get('role') === 'slave' || isAbove(infoNumber(info, 'connected_slaves'), 0);
}
