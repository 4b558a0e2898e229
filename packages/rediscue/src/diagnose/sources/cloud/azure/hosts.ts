import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';

/** Names of Redis at Azure. */
export const ofAzure =
  /\b[\w-]+(?:\.[\w-]+)*\.(?:redis\.cache\.windows|redisenterprise\.cache\.azure|redis\.azure)\.net\b/gi;

/** Hides the value of a secret everywhere, but not the address that it may hold: `HOST:6380,password=…,ssl=True`. */
export function rememberValue(value: string | null): void {
  const text = value?.trim() ?? '';
  if (text.includes('://') || text.match(ofAzure) === null) rememberSecret(text);
  else for (const [, password] of text.matchAll(/password\s*=\s*([^,]+)/gi)) rememberSecret(password?.trim());
}

/** Whether a text has this host, and not one whose name only contains it. */
export function mentions(text: string, host: string): boolean {
  const [lower, ends] = [text.toLowerCase().replaceAll('.privatelink.', '.'), /[\w.-]/];
  for (let at = lower.indexOf(host); at !== -1 && host !== ''; at = lower.indexOf(host, at + 1))
    if (!ends.test(lower[at - 1] ?? '') && !ends.test(lower[at + host.length] ?? '')) return true;
  return false;
}

/** Names that mean the same server everywhere. For another app, `redis` and `localhost` are other servers. */
export const publicHosts = (hosts: readonly string[]): string[] =>
  hosts
    .map((host) => host.toLowerCase().replace('.privatelink.', '.'))
    .filter((host) => host.includes('.') && !/^127\.|\.localhost$/.test(host));
