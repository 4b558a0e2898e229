import { at, type Json, list, text } from '../facts/json.ts';
import type { GivenFacts } from '../facts/schema.ts';
import type { Listener } from '../provider.ts';
import type { Place } from './place.ts';
import { type Resources, whyOf } from './resources.ts';
import type { Reference } from './vaults.ts';

const readsSecrets = 'Microsoft.KeyVault/vaults/secrets/getSecret/action';

/** Reports if the identity of an app may not read a secret that one of its variables needs. */
export async function reportRights(
  app: Json,
  /** `system`, or the id of an identity that the app has beside its own. */
  identity: string | null,
  { vault, secret }: Reference,
  { resources, root }: Place,
  listener: Listener,
): Promise<void> {
  const name = text(app, 'name') ?? '';
  const what = `whether ${name} may read the secret ${secret}`;
  const principal = principalOf(app, identity);
  try {
    const filter = `resourceType eq 'Microsoft.KeyVault/vaults' and name eq '${vault}'`;
    const [found] = await resources.all(`${root}/resources`, 'Microsoft.Resources', { $filter: filter });
    const id = text(found, 'id');
    if (id === null) return listener.miss(what, `the Key Vault ${vault} is in no subscription that was asked`);
    const properties = at(await resources.ask(id, 'Microsoft.KeyVault'), 'properties');
    const hasRoles = at(properties, 'enableRbacAuthorization') === true;
    const may =
      principal !== null &&
      (hasRoles
        ? await hasRole(principal, id, secret, resources)
        : isInPolicies(principal, list(properties, 'accessPolicies')));
    if (may) return;
    const facts: GivenFacts = {
      schema: 1,
      refusals: [
        {
          is: 'denied',
          provider: 'azure',
          kind: 'secret',
          name: secret,
          who: 'service',
          service: name,
          identity: principal,
          permission: hasRoles ? readsSecrets : 'secrets/get',
          scope: id,
        },
      ],
    };
    listener.report({ asked: `az keyvault show --name ${vault}`, says: facts });
  } catch (error) {
    listener.miss(what, whyOf(error));
  }
}

/** The id by which roles are given to an identity; null: the app does not have it. */
function principalOf(app: Json, identity: string | null): string | null {
  if (identity === null || identity.toLowerCase() === 'system') return text(app, 'identity', 'principalId');
  const own = Object.entries(at(app, 'identity', 'userAssignedIdentities') ?? {});
  return text(own.find(([id]) => id.toLowerCase() === identity.toLowerCase())?.[1], 'principalId');
}

const isInPolicies = (principal: string, policies: readonly Json[]): boolean =>
  policies.some(
    (policy) =>
      text(policy, 'objectId') === principal &&
      [at(policy, 'permissions', 'secrets')].flat().some((each) => /^(get|all)$/i.test(String(each))),
  );

/** Also by a group, and by a role for the whole vault or more. */
async function hasRole(principal: string, vault: string, secret: string, resources: Resources): Promise<boolean> {
  const path = '/providers/Microsoft.Authorization/roleAssignments';
  const filter = { $filter: `assignedTo('${principal}')` };
  const assigned = await resources.all(`${vault}${path}`, 'Microsoft.Authorization', filter);
  const scope = `${vault}/secrets/${secret}/`.toLowerCase();
  const roles = assigned
    .filter((each) =>
      scope.startsWith(`${(text(each, 'properties', 'scope') ?? '').replace(/\/$/, '')}/`.toLowerCase()),
    )
    .flatMap((each) => text(each, 'properties', 'roleDefinitionId') ?? []);
  const definitions = await Promise.all(
    [...new Set(roles)].map((role) => resources.ask(role, 'Microsoft.Authorization')),
  );
  return definitions.some((each) =>
    list(each, 'properties', 'permissions').some(
      (permission) => covers(at(permission, 'dataActions')) && !covers(at(permission, 'notDataActions')),
    ),
  );
}

const covers = (actions: unknown): boolean =>
  [actions].flat().some((action) => {
    const pattern = String(action ?? '').replace(/[.+?^${}()|[\]\\]/g, '\\$&');
    return new RegExp(`^${pattern.replaceAll('*', '.*')}$`, 'i').test(readsSecrets);
  });
