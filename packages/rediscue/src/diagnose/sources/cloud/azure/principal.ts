import { readFile } from 'node:fs/promises';
import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';
import { CallFailed, call } from '../call.ts';
import { text } from '../facts/json.ts';
import type { CloudContext } from '../provider.ts';
import { audienceOf, endpointsOf, type Source } from './endpoints.ts';

const byToken = 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer';

/**
 * A service principal with a secret, or with a token that Kubernetes or a pipeline hands out. Null: the environment has
 * none. learn.microsoft.com, "OAuth 2.0 client credentials flow"
 */
export function principalIn(subscription: string | null, context: CloudContext): Promise<Source> | null {
  const { AZURE_TENANT_ID: tenant, AZURE_CLIENT_ID: client, AZURE_CLIENT_SECRET: secret } = context.environment;
  const tokenFile = context.environment.AZURE_FEDERATED_TOKEN_FILE;
  if (!tenant || !client || !(secret || tokenFile)) return null;
  rememberSecret(secret);
  const proof = async (): Promise<Record<string, string>> =>
    secret
      ? { client_secret: secret }
      : { client_assertion_type: byToken, client_assertion: await tokenOf(tokenFile ?? '') };
  const hint = secret ? 'AZURE_CLIENT_SECRET, which may have expired' : 'the federated credentials of the app';
  return sourceOf({ tenant, client, proof, hint }, subscription, context);
}

interface Principal {
  tenant: string;
  client: string;
  proof(): Promise<Record<string, string>>;
  /** Further things to check if it is refused. */
  hint: string;
}

async function sourceOf(
  { tenant, client, proof, hint }: Principal,
  subscription: string | null,
  context: CloudContext,
): Promise<Source> {
  const given = context.environment.AZURE_AUTHORITY_HOST || 'login.microsoftonline.com';
  const written = `${given.includes('://') ? '' : 'https://'}${given}`;
  if (!URL.canParse(written))
    throw new CallFailed('AZURE_AUTHORITY_HOST must be an address, such as https://login.microsoftonline.com');
  const authority = new URL(written);
  const endpoints = await endpointsOf(authority, context);
  return {
    ...endpoints,
    subscription,
    ask: async (audience) => {
      const body = new URLSearchParams({
        grant_type: 'client_credentials',
        client_id: client,
        scope: `${audienceOf(audience, endpoints)}/.default`,
        ...(await proof()),
      });
      const address = new URL(`/${encodeURIComponent(tenant)}/oauth2/v2.0/token`, authority);
      try {
        const answer = await call(address, { method: 'POST', headers: {}, body, reads: true, signal: context.signal });
        return text(answer, 'access_token');
      } catch (error) {
        const code =
          error instanceof CallFailed && /AADSTS\d+/.exec(text(error.answer, 'error_description') ?? '')?.[0];
        if (!code) throw error;
        throw new CallFailed(
          `Azure refuses the login of AZURE_CLIENT_ID (${code}): check AZURE_TENANT_ID, AZURE_CLIENT_ID and ${hint}`,
        );
      }
    },
  };
}

async function tokenOf(file: string): Promise<string> {
  try {
    const token = (await readFile(file, 'utf8')).trim();
    rememberSecret(token);
    return token;
  } catch {
    throw new CallFailed(`the file in AZURE_FEDERATED_TOKEN_FILE can't be read: ${file}`);
  }
}
