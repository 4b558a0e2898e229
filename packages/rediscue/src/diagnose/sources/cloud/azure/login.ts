import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';
import { CallFailed } from '../call.ts';
import type { CloudContext } from '../provider.ts';
import { accountOf } from './account.ts';
import type { Audience, Endpoints } from './endpoints.ts';
import { principalIn } from './principal.ts';

export interface Login extends Endpoints {
  /** Id or name; null: the login doesn't say. */
  subscription: string | null;
  /** A token for one of the cloud's services. Throws CallFailed. */
  token(audience: Audience): Promise<string>;
}

/**
 * The service principal of the variables AZURE_…, as the SDKs of Azure read them, or else the login of `az`. Throws
 * CallFailed.
 */
export async function logIn(context: CloudContext): Promise<Login> {
  const { scope, environment } = context;
  const subscription = scope.subscription ?? (environment.AZURE_SUBSCRIPTION_ID || null);
  const { ask, ...source } = await (principalIn(subscription, context) ?? accountOf(subscription, context));
  // Tokens are asked for only when they are needed, and once.
  const asked = new Map<Audience, Promise<string>>();
  const token = async (audience: Audience) => {
    const given = await ask(audience);
    if (given === null) throw new CallFailed('Azure answers without a token');
    rememberSecret(given);
    return given;
  };
  return {
    ...source,
    token: (audience) => {
      return asked.getOrInsertComputed(audience, () => token(audience));
    },
  };
}
