import type { World } from '../../../../../../../testbed/index.ts';
import { at, type Json, list, text } from '../facts/json.ts';
import { busy, type FakeRequest, type FakeResponse, startApi } from '../json-server.fixture.ts';

export const subscription = '7d2f1c0e-58b3-4c8e-9a51-2f6c3b9d0e11';
export const inGroup = `/subscriptions/${subscription}/resourceGroups/shop/providers`;

interface Secret {
  value: string;
  isDisabled?: boolean;
  isDeleted?: boolean;
  /** Seconds since 1970. */
  exp?: number;
}

/** A subscription. Each resource is a document with the path of its id. */
export interface Account {
  resources: Json[];
  /** Secrets that apps keep themselves, by the name of the app. */
  appSecrets?: Record<string, Json[]>;
  /** Settings of apps on App Service, by the name of the app. */
  settings?: Record<string, Record<string, string>>;
  /** Secrets by the name of their vault. */
  vaults?: Record<string, Record<string, Secret>>;
  /** Roles that identities have: `assignedTo` finds them. */
  roles?: { principal: string; scope: string; dataActions: string[] }[];
  /** Paths that the login may not see. */
  forbidden?: RegExp;
  /** Entries of a page. */
  pageSize?: number;
  /** So many requests are refused at first. */
  busy?: number;
  /** Paths that are never answered. */
  silent?: RegExp;
}

const versions: readonly [RegExp, string][] = [
  [/\/microsoft\.cache\/redis(\/|$)/i, '2024-11-01'],
  [/\/microsoft\.cache\/redisenterprise/i, '2025-07-01'],
  [/\/microsoft\.app\//i, '2024-03-01'],
  [/\/microsoft\.authorization\//i, '2022-04-01'],
  [/\/microsoft\.keyvault\//i, '2023-07-01'],
  [/\/microsoft\.network\//i, '2024-05-01'],
  [/\/microsoft\.web\//i, '2023-12-01'],
  [/^\/subscriptions(\/[^/]+\/resources)?$/i, '2021-04-01'],
];

const fault = (status: number, code: string, message: string, inner?: string): FakeResponse => ({
  status,
  says: { error: { code, message, ...(inner && { innererror: { code: inner } }) } },
});

const isBelow = (id: string, path: string): boolean => id.toLowerCase().startsWith(`${path.toLowerCase()}/`);

/**
 * Stands for Azure: the Resource Manager, Key Vault and the server that hands out tokens. It answers as their reference
 * says: learn.microsoft.com/rest/api, "Azure REST API reference", with the examples of Azure/azure-rest-api-specs.
 */
export class AzureServer {
  readonly account: Account;
  /** Changes and actions that it was asked for. */
  readonly changes: { method: string; path: string; body: unknown }[] = [];
  readonly tokens = { resources: 'eyJ0-arm-Xq7mK2vR9tWz4', vaults: 'eyJ0-kv-Pn3hT8kG5wQx6' };
  #busy: number;

  constructor(account: Account) {
    this.account = account;
    this.#busy = account.busy ?? 0;
  }

  /** Returns its URL. */
  async start(world: World, host = '127.0.0.1'): Promise<string> {
    const address = await startApi(world, host, (asked) =>
      this.account.silent?.test(asked.url.pathname) ? 'never' : this.#answer(asked),
    );
    // Addresses of Key Vaults are given before the port is known.
    const given = JSON.stringify({ ...this.account, forbidden: undefined, silent: undefined });
    Object.assign(this.account, JSON.parse(given.replaceAll(':PORT/', `:${new URL(address).port}/`)));
    return address;
  }

  #answer({ method, url, headers, body }: FakeRequest): FakeResponse {
    if (url.pathname.endsWith('/oauth2/v2.0/token')) return this.#token(new URLSearchParams(body));
    if (this.#busy > 0) {
      this.#busy -= 1;
      return busy('0', fault(429, 'TooManyRequests', 'The request is being throttled.').says);
    }
    const vault = /^([\w-]+)\.vault\./.exec(url.host)?.[1];
    const token = this.tokens[vault === undefined ? 'resources' : 'vaults'];
    if (headers.authorization !== `Bearer ${token}`)
      return fault(
        401,
        'ExpiredAuthenticationToken',
        'The access token expiry UTC time is earlier than current UTC time.',
      );
    if (vault !== undefined) return this.#secret(vault, url);
    const [, version] = versions.find(([path]) => path.test(url.pathname)) ?? [];
    if (url.searchParams.get('api-version') !== version)
      return fault(400, 'InvalidApiVersionParameter', `The api-version is invalid. Supported: '${version}'.`);
    if (this.account.forbidden?.test(url.pathname))
      return fault(
        403,
        'AuthorizationFailed',
        "The client 'ada@shop.example' with object id '5b1f' does not have authorization to perform action " +
          `'${url.pathname.split('/providers/').at(-1)}/read' over scope '/subscriptions/${subscription}' or the ` +
          'scope is invalid. If access was recently granted, please refresh your credentials.',
      );
    return method === 'GET' ? this.#read(url) : this.#change(method, url, body);
  }

  #token(form: URLSearchParams): FakeResponse {
    const isKnown =
      form.get('client_secret') === 'right-Zk4mW8xT2q' || form.get('client_assertion') === 'federated-Hq7';
    if (form.get('grant_type') !== 'client_credentials' || !isKnown)
      return {
        status: 401,
        says: { error: 'invalid_client', error_description: 'AADSTS7000215: Invalid client secret provided.' },
      };
    const access_token = this.tokens[/vault/.test(form.get('scope') ?? '') ? 'vaults' : 'resources'];
    return { status: 200, says: { token_type: 'Bearer', expires_in: 3599, ext_expires_in: 3599, access_token } };
  }

  #read(url: URL): FakeResponse {
    const path = url.pathname;
    const { resources } = this.account;
    const one = resources.find((each) => text(each, 'id')?.toLowerCase() === path.toLowerCase());
    if (one) return { status: 200, says: one };
    if (path === '/subscriptions') return this.#page([{ subscriptionId: subscription, displayName: 'Shop' }], url);
    const filter = url.searchParams.get('$filter') ?? '';
    if (/\/resources$/.test(path)) {
      const [, type = '', name = ''] = /^resourceType eq '([^']+)' and name eq '([^']+)'$/.exec(filter) ?? [];
      const found = resources.filter((each) => text(each, 'name') === name && text(each, 'type') === type);
      return this.#page(
        found.map(({ id, name, type, location }) => ({ id, name, type, location })),
        url,
      );
    }
    if (/\/roleAssignments$/.test(path)) return this.#page(this.#roles(filter), url);
    if (/\/roleDefinitions\/\d+$/.test(path)) {
      const role = this.account.roles?.[Number(path.split('/').at(-1))];
      const permissions = [{ actions: [], notActions: [], dataActions: role?.dataActions ?? [], notDataActions: [] }];
      return { status: 200, says: { id: path, name: path.split('/').at(-1), properties: { permissions } } };
    }
    // `…/providers/TYPE` below a subscription or group, or the children of a resource.
    const [scope = '', type = ''] = path.split(/\/providers\/(?=[^/]+\/[^/]+$)/);
    const found = resources.filter((each) => {
      const id = text(each, 'id') ?? '';
      return (
        isBelow(id, type === '' ? path : scope) &&
        (type === '' || new RegExp(`/providers/${type}/[^/]+$`, 'i').test(id))
      );
    });
    const isList =
      type !== '' || /\/(firewallRules|databases|revisions|subnets|privateEndpointConnections)$/.test(path);
    return isList
      ? this.#page(found, url)
      : fault(404, 'ResourceNotFound', `The Resource '${path.split('/providers/').at(-1)}' was not found.`);
  }

  #roles(filter: string): Json[] {
    const principal = /^assignedTo\('([^']+)'\)$/.exec(filter)?.[1];
    return (this.account.roles ?? []).flatMap((role, index) => {
      const all = `/subscriptions/${subscription}/providers/Microsoft.Authorization/roleDefinitions`;
      const roleDefinitionId = `${all}/${index}`;
      return role.principal === principal ? [{ properties: { scope: role.scope, roleDefinitionId } }] : [];
    });
  }

  #page(all: readonly Json[], url: URL): FakeResponse {
    const from = Number(url.searchParams.get('$skiptoken') ?? 0);
    const to = from + (this.account.pageSize ?? 100);
    const next = new URL(url);
    next.searchParams.set('$skiptoken', String(to));
    return { status: 200, says: { value: all.slice(from, to), nextLink: to < all.length ? next.href : null } };
  }

  #change(method: string, url: URL, sent: string): FakeResponse {
    const [, id = '', action] =
      /^(.*?)(?:\/(listSecrets|restart|config\/appsettings\/list))?$/.exec(url.pathname) ?? [];
    const one = this.account.resources.find((each) => text(each, 'id') === id);
    if (!one) return fault(404, 'ResourceNotFound', `The Resource '${id}' was not found.`);
    if (method === 'POST' && action === 'listSecrets')
      return { status: 200, says: { value: this.account.appSecrets?.[text(one, 'name') ?? ''] ?? [] } };
    if (method === 'POST' && action === 'config/appsettings/list')
      return { status: 200, says: { properties: this.account.settings?.[text(one, 'name') ?? ''] ?? {} } };
    const body = sent === '' ? null : JSON.parse(sent);
    this.changes.push({ method, path: url.pathname, body });
    if (method === 'POST' && action === 'restart') return { status: 200 };
    const isWhole = list(body, 'properties', 'template', 'containers').every((each) => text(each, 'image') !== null);
    if (method !== 'PATCH' || !isWhole) return fault(400, 'InvalidRequestContent', 'The request content was invalid.');
    const name = `${text(one, 'name')}--new${this.changes.length}`;
    const revision = { latestRevisionName: name, latestReadyRevisionName: name };
    Object.assign(at(one, 'properties') as object, at(body, 'properties'), revision);
    return { status: 202, headers: { 'retry-after': '15' } };
  }

  #secret(vault: string, url: URL): FakeResponse {
    if (url.searchParams.get('api-version') !== '7.4')
      return fault(400, 'BadParameter', 'api-version must be specified');
    const [, kind, name = ''] = /^\/(secrets|deletedsecrets)\/([\w-]+)$/.exec(url.pathname) ?? [];
    if (this.account.forbidden?.test(url.pathname))
      return fault(403, 'Forbidden', 'Caller is not authorized to perform action on resource.', 'ForbiddenByRbac');
    const secret = this.account.vaults?.[vault]?.[name];
    const isThere = secret !== undefined && (secret.isDeleted === true) === (kind === 'deletedsecrets');
    if (!isThere)
      return fault(404, 'SecretNotFound', `A secret with (name/id) ${name} was not found in this key vault.`);
    if (secret.isDisabled)
      return fault(403, 'Forbidden', 'Operation get is not allowed on a disabled secret.', 'SecretDisabled');
    const attributes = {
      enabled: true,
      created: 1_767_225_600,
      updated: 1_767_225_600,
      ...(secret.exp && { exp: secret.exp }),
    };
    return { status: 200, says: { value: secret.value, id: `${url.origin}/secrets/${name}/4f1c`, attributes } };
  }
}
