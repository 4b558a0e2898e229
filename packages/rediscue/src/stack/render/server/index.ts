import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { sentinelConfiguration, serverConfiguration, usersOf } from './configuration.ts';

/**
 * The scripts and settings of servers and Sentinels in any kind of container: one folder without passwords, the same
 * for all.
 */
export function serverFiles(deployment: Deployment): RenderedFile[] {
  const files = [
    { path: 'redis.conf', text: serverConfiguration(deployment) },
    { path: 'users.acl', text: usersOf('node', deployment) },
    ...['common.sh', 'start-node.sh', 'probe.sh'].map(script),
    ...(deployment.topology === 'cluster' ? [withPrimaries(script('cluster.sh'), deployment.primaries)] : []),
    ...(deployment.sentinels > 0
      ? [
          { path: 'sentinel.conf', text: sentinelConfiguration(deployment) },
          { path: 'sentinel-users.acl', text: usersOf('sentinel', deployment) },
          ...['start-sentinel.sh', 'replicated.sh', 'hand-over.sh'].map(script),
        ]
      : []),
    ...(deployment.proxy ? [script('start-proxy.sh')] : []),
  ];
  return files.map((file) => ({ ...file, path: `server/${file.path}` }));
}

/** Beside this file in a checkout, and beside the program in the published package. */
const script = (name: string) => ({
  path: name,
  text: readFileSync(join(import.meta.dirname, name), 'utf8'),
  executable: true as const,
});

const withPrimaries = (file: RenderedFile, primaries: number): RenderedFile => ({
  ...file,
  text: file.text.replace(/^primaries=.*$/m, `primaries=${primaries}`),
});
