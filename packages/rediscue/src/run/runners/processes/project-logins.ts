import type { DeclaredTarget } from '../../../diagnose/sources/files/project/index.ts';
import { readRedisConf } from '../../../diagnose/sources/files/redis-conf/index.ts';
import { appsOfServer, serverOfConf } from '../../../diagnose/targets/apps-of-server.ts';
import { savedModel } from '../../passwords/files/clients.ts';
import type { Tools } from '../../servers/tools.ts';

export interface Logins {
  apps: DeclaredTarget[];
  inFile: string[];
}

/** The project's apps that use the server of this file, and the file's users. A run's target is only one app. */
export async function readLogins(file: string | undefined, { project }: Tools): Promise<Logins> {
  if (file === undefined) return { apps: [], inFile: [] };
  const conf = await readRedisConf(file);
  return {
    apps: appsOfServer(await savedModel(project), serverOfConf(conf)),
    inFile: conf.lines('user').map(([name = '']) => name),
  };
}
