import { type AwsKeys, type AwsProfile, BadAwsSettings, keysIn, readProfile } from '../../../../common/aws/profile.ts';
import { regionInHost } from '../../../../common/aws/region.ts';
import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';
import type { CloudContext } from '../provider.ts';

export interface Login {
  credentials: AwsKeys;
  profile: AwsProfile;
}

/** There is no login, or it can't be used. The message is a clause that says what to do. */
export class NoLogin extends Error {
  constructor(why: string, options?: ErrorOptions) {
    super(why, options);
    this.name = 'NoLogin';
  }
}

/**
 * The credentials that `aws` uses: a profile that was chosen, then variables, then the profile with its sessions, roles
 * and programs, then those of the machine. Throws NoLogin.
 */
export async function logIn({ environment, scope, signal }: CloudContext): Promise<Login> {
  let profile: AwsProfile | undefined;
  try {
    profile = await readProfile(environment, scope.profile);
    const keys = scope.profile === undefined ? keysIn(environment) : undefined;
    const credentials = keys ?? (await fromProfile(profile, signal));
    for (const secret of [credentials.secretAccessKey, credentials.sessionToken]) rememberSecret(secret);
    return { credentials, profile };
  } catch (error) {
    if (error instanceof BadAwsSettings) throw new NoLogin(error.message, { cause: error });
    // The SDK's own sentences may name addresses and files.
    throw new NoLogin(`you aren't logged in: ${howToLogIn(profile)}`, { cause: error });
  }
}

async function fromProfile(profile: AwsProfile, signal: AbortSignal): Promise<AwsKeys> {
  const { providerFor } = await import('../../../../common/aws/credentials.ts');
  const found = providerFor(profile)();
  // A program or a server that gives credentials may take as long as it likes.
  const { accessKeyId, secretAccessKey, sessionToken } = await Promise.race([found, aborted(signal)]);
  return { accessKeyId, secretAccessKey, ...(sessionToken === undefined ? {} : { sessionToken }) };
}

const aborted = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });

/** AWS doesn't take the login: a clause. */
export const refusedLogin = (code: string, { profile }: Login): string =>
  `it refuses your login (${code}): ${howToLogIn(profile)}`;

function howToLogIn(profile: AwsProfile | undefined): string {
  const named = profile?.name === undefined ? '' : ` --profile ${profile.name}`;
  const { section = {} } = profile ?? {};
  if (section.sso_session || section.sso_start_url) return `run \`aws sso login${named}\``;
  if (section.login_session) return `run \`aws login${named}\``;
  return `run \`aws configure${named}\`, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY`;
}

/** Regions to look in: those of the app's Redis, and the one that is configured. */
export function regionsOf({ environment, scope, hosts }: CloudContext, { section }: AwsProfile): string[] {
  const own = scope.region || environment.AWS_REGION || environment.AWS_DEFAULT_REGION || section.region;
  return [...new Set([...hosts.map(regionInHost), own])].filter((each) => typeof each === 'string');
}
