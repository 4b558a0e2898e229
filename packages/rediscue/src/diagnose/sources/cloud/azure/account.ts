import { CallFailed } from '../call.ts';
import { readClientJson } from '../client-program.ts';
import { text } from '../facts/json.ts';
import type { CloudContext } from '../provider.ts';
import { audienceOf, endpointsOfClient, type Source } from './endpoints.ts';

/** The login of `az`, which also knows the cloud and the subscription that a person chose with it. */
export async function accountOf(wanted: string | null, context: CloudContext): Promise<Source> {
  const ask = async (...more: string[]) => {
    const named = wanted === null ? [] : ['--subscription', wanted];
    const args = ['account', 'get-access-token', ...named, ...more, '--output', 'json'];
    const answer = await readClientJson('az', args, context);
    if (answer === null)
      throw new CallFailed(
        'there is no login: install the Azure CLI and run `az login`, or set AZURE_TENANT_ID, AZURE_CLIENT_ID and ' +
          'AZURE_CLIENT_SECRET',
      );
    if ('error' in answer) throw new CallFailed(whyNot(answer.error, wanted));
    return answer.says;
  };
  // az takes a second to start. Without a login, that counts, and not what follows from it.
  const [answered, known] = await Promise.allSettled([ask(), endpointsOfClient(context)]);
  if (answered.status === 'rejected') throw answered.reason;
  if (known.status === 'rejected') throw known.reason;
  const [first, endpoints] = [answered.value, known.value];
  return {
    ...endpoints,
    subscription: text(first, 'subscription') ?? wanted,
    ask: async (audience) =>
      text(audience === 'resources' ? first : await ask('--resource', audienceOf(audience, endpoints)), 'accessToken'),
  };
}

export const loginAgain = "you aren't logged in, or your login has expired: run `az login`";

function whyNot(error: string, subscription: string | null): string {
  if (/az login|AADSTS\d+|expired/i.test(error)) return loginAgain;
  if (subscription !== null && /subscription/i.test(error))
    return `your login has no subscription ${subscription}: \`az account list\` shows those that it has`;
  return `\`az account get-access-token\` fails: ${error.replace(/^ERROR:\s*/, '').replace(/\.$/, '')}`;
}
