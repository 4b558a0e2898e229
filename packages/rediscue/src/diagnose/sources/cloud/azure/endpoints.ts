import { CallFailed } from '../call.ts';
import { readClientJson } from '../client-program.ts';
import { text } from '../facts/json.ts';
import type { CloudContext } from '../provider.ts';

/** The addresses of a cloud: Azure has several, and some companies run their own. */
export interface Endpoints {
  resourceManager: string;
  /** `.vault.azure.net` */
  vaultSuffix: string;
}

export type Audience = 'resources' | 'vaults' | 'redis';

/** The endpoints, subscription and tokens of one kind of credentials. */
export interface Source extends Endpoints {
  subscription: string | null;
  ask(audience: Audience): Promise<string | null>;
}

const china = { resourceManager: 'https://management.chinacloudapi.cn', vaultSuffix: '.vault.azure.cn' };

/** By the host that hands out tokens, as AZURE_AUTHORITY_HOST names it. */
const clouds = new Map<string, Endpoints>([
  ['login.microsoftonline.com', { resourceManager: 'https://management.azure.com', vaultSuffix: '.vault.azure.net' }],
  [
    'login.microsoftonline.us',
    { resourceManager: 'https://management.usgovcloudapi.net', vaultSuffix: '.vault.usgovcloudapi.net' },
  ],
  ['login.chinacloudapi.cn', china],
  ['login.partner.microsoftonline.cn', china],
]);

export const endpointsOf = async (authority: URL, context: CloudContext): Promise<Endpoints> =>
  clouds.get(authority.host) ?? endpointsOfClient(context);

/** The cloud that `az cloud set` chose. */
export async function endpointsOfClient(context: CloudContext): Promise<Endpoints> {
  const answer = await readClientJson('az', ['cloud', 'show', '--output', 'json'], context);
  const says = answer !== null && 'says' in answer ? answer.says : null;
  const resourceManager = text(says, 'endpoints', 'resourceManager') ?? '';
  if (!URL.canParse(resourceManager))
    throw new CallFailed('`az cloud show` names no resource manager: choose a cloud with `az cloud set`');
  return {
    resourceManager: resourceManager.replace(/\/$/, ''),
    vaultSuffix: text(says, 'suffixes', 'keyvaultDns') ?? '.vault.azure.net',
  };
}

/** The audience for which a token is requested. */
export const audienceOf = (audience: Audience, { resourceManager, vaultSuffix }: Endpoints): string =>
  ({
    resources: resourceManager,
    vaults: `https://${vaultSuffix.replace(/^\./, '')}`,
    redis: 'https://redis.azure.com',
  })[audience];
