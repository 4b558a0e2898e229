import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';
import { text } from '../facts/json.ts';
import type { CloudContext } from '../provider.ts';

export interface Login {
  email: string;
  key: string;
}

/**
 * Finds credentials as the client `upstash` does: in the environment, a `.env` in the folder, and the file of `upstash
 * login`. Email and key must come from the same place. Without any, it returns a clause that says what to do.
 */
export async function loginOf({
  environment,
  folder,
}: Pick<CloudContext, 'environment' | 'folder'>): Promise<Login | string> {
  const written = await contentOf(join(folder, '.env'), parseEnv);
  const variable = (name: string) => environment[name] || text(written, name);
  const [email, key] = [variable('UPSTASH_EMAIL'), variable('UPSTASH_API_KEY')];
  if (email || key)
    return email && key ? remembered({ email, key }) : `${email ? 'UPSTASH_API_KEY' : 'UPSTASH_EMAIL'} is not set`;
  for (const file of savedIn(environment)) {
    const saved = await contentOf(file, JSON.parse);
    // Clients before 1.0 wrote `apiKey`.
    const login = { email: text(saved, 'email'), key: text(saved, 'api_key') ?? text(saved, 'apiKey') };
    if (login.email !== null && login.key !== null) return remembered({ email: login.email, key: login.key });
  }
  return 'you are not logged in: run `upstash login`, or set UPSTASH_EMAIL and UPSTASH_API_KEY';
}

function savedIn(environment: CloudContext['environment']): string[] {
  const home = environment.HOME || homedir();
  const settings = environment.XDG_CONFIG_HOME || join(home, '.config');
  return [
    join(environment.UPSTASH_CONFIG_HOME || join(settings, 'upstash'), 'config.json'),
    join(environment.UPSTASH_LEGACY_CONFIG_HOME || home, '.upstash.json'),
  ];
}

/** A missing or broken file has no credentials, as with the provider's client. */
async function contentOf(file: string, parse: (content: string) => unknown): Promise<unknown> {
  try {
    return parse(await readFile(file, 'utf8'));
  } catch {
    return null;
  }
}

function remembered(login: Login): Login {
  rememberSecret(login.key);
  return login;
}
