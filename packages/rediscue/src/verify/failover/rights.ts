import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { openAny } from '../../diagnose/sources/probes/open-server.ts';
import { isErrorOf } from '../../redis/errors/reply.ts';
import { render, type Target } from '../../redis/target/index.ts';

/** Why the Sentinels wouldn't fail over for this target, as a clause. Null if its user may ask them to. */
export async function whyNoFailover(group: Target, signal: AbortSignal): Promise<string | null> {
  const { connection } = await openAny(group, signal);
  try {
    // No primary can have a name with spaces, so nothing fails over.
    const reply = await connection.call(['SENTINEL', 'FAILOVER', 'only a test'], { timeoutMs: 5000, signal });
    const { username } = group.admin ?? group.sentinelCredentials ?? group.credentials;
    return isErrorOf(reply, 'no-right') ? `the user ${username ?? 'default'} may not run SENTINEL FAILOVER` : null;
  } finally {
    connection.close();
  }
}

const adminFiles = ['compose', 'systemd', 'kubernetes', 'helm'].map((runner) => `deploy/${runner}/secrets/admin`);

/** How to run the command as an administrator, while the test clients keep the app's user. */
export function adminAdvice({ fact }: Target, project: string): string {
  const [file, other] = adminFiles.filter((each) => existsSync(join(project, each)));
  const url = (password: string) =>
    render({ ...fact, scheme: fact.name.split('://')[0] ?? 'redis', username: 'admin', password, database: null });
  return file === undefined || other !== undefined
    ? `Run it again with REDIS_ADMIN_URL set to this address with a user who may, such as ${url('PASSWORD')}`
    : `Run it again after: export REDIS_ADMIN_URL="${url(`$(cat ${file})`)}"`;
}
