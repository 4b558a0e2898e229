import { createVerify } from 'node:crypto';
import type { World } from '../../../../../../../testbed/index.ts';
import { busy, type FakeRequest, type FakeResponse, startApi } from '../json-server.fixture.ts';
import { listEntries } from './logging.fixture.ts';
import {
  type Behaviour,
  type Call,
  type Document,
  Fault,
  type GoogleProject,
  type Route,
  type Secret,
  token,
} from './project.fixture.ts';

const place = String.raw`v1/projects/shop/locations/([\w-]+)`;
const secretPath = String.raw`v1/projects/(?:shop|480001)/secrets/([\w-]+)`;

/**
 * Google Cloud on loopback. It answers as the REST references of these APIs say: cloud.google.com/memorystore/docs,
 * /run/docs/reference/rest, /vpc/docs/reference/vpcaccess/rest, /secret-manager/docs/reference/rest,
 * /resource-manager/reference/rest and /compute/docs/reference/rest/v1. What these APIs would refuse, it refuses.
 */
export class GoogleServer {
  readonly project: GoogleProject;
  readonly calls: string[] = [];
  /** Bodies of changes. */
  readonly changes: Document[] = [];
  readonly #behaviour: Required<Behaviour>;
  address = '';

  constructor(project: GoogleProject, behaviour: Behaviour = {}) {
    this.project = project;
    this.#behaviour = {
      token,
      refreshToken: '',
      serviceKey: '',
      pageSize: 1000,
      refuseFirst: 0,
      isSilent: false,
      ...behaviour,
    };
  }

  async start(world: World): Promise<this> {
    this.address = await startApi(world, '127.0.0.1', (asked) => this.#answer(asked));
    return this;
  }

  /** Leads every call of a client here, also those for tokens. */
  get environment(): Record<string, string> {
    const apis = ['redis', 'memorystore', 'run', 'vpcaccess', 'secretmanager', 'cloudresourcemanager', 'compute'];
    return {
      ...Object.fromEntries(
        [...apis, 'logging'].map((name) => [
          `CLOUDSDK_API_ENDPOINT_OVERRIDES_${name.toUpperCase()}`,
          `${this.address}/${name}/${name === 'compute' ? 'compute/v1/' : ''}`,
        ]),
      ),
      CLOUDSDK_AUTH_TOKEN_HOST: `${this.address}/oauth2/token`,
    };
  }

  #answer({ method, url, headers, body: sent }: FakeRequest): FakeResponse | 'never' {
    const { pathname, searchParams: query } = url;
    this.calls.push(`${method} ${pathname}`);
    if (this.#behaviour.isSilent) return 'never';
    try {
      if (pathname === '/oauth2/token') return this.#tokenFor(new URLSearchParams(sent));
      if (this.#behaviour.refuseFirst > 0) {
        this.#behaviour.refuseFirst -= 1;
        const message = "Quota exceeded for quota metric 'Read requests' and limit 'Read requests per minute'";
        return busy('0', { error: { code: 429, message, status: 'RESOURCE_EXHAUSTED' } });
      }
      if (headers.authorization !== `Bearer ${this.#behaviour.token}`)
        throw new Fault(401, 'UNAUTHENTICATED', 'Request had invalid authentication credentials.');
      const body = method === 'GET' ? {} : (JSON.parse(sent) as Document);
      return { status: 200, says: this.#route(method, { path: decodeURIComponent(pathname), query, body }) };
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      const { code, status, message, details } = error;
      return { status: code, says: { error: { code, message, status, details } } };
    }
  }

  /** RFC 6749 and 7523. */
  #tokenFor(form: URLSearchParams): FakeResponse {
    const { refreshToken, serviceKey, token: given } = this.#behaviour;
    const assertion = form.get('assertion') ?? '';
    const [head = '', claims = '', signature = ''] = assertion.split('.');
    const isOfService =
      form.get('grant_type') === 'urn:ietf:params:oauth:grant-type:jwt-bearer' &&
      serviceKey !== '' &&
      createVerify('RSA-SHA256').update(`${head}.${claims}`).verify(serviceKey, signature, 'base64url') &&
      (JSON.parse(Buffer.from(claims, 'base64url').toString()) as Document).aud === `${this.address}/oauth2/token`;
    const isOfPerson = form.get('grant_type') === 'refresh_token' && form.get('refresh_token') === refreshToken;
    return isOfService || isOfPerson
      ? { status: 200, says: { access_token: given, expires_in: 3599, token_type: 'Bearer' } }
      : {
          status: 400,
          says: { error: 'invalid_grant', error_description: 'Token has been expired or revoked.' },
        };
  }

  #route(method: string, call: Call): Document {
    const [, api = '', path = ''] = /^\/(\w+)\/(.*)$/.exec(call.path) ?? [];
    for (const route of this.#routes) {
      const parts = route.api === api && route.method === method ? route.path.exec(path) : null;
      if (parts === null) continue;
      const unknown = [...call.query.keys()].find((name) => !(route.options ?? []).includes(name));
      if (unknown !== undefined)
        throw new Fault(400, 'INVALID_ARGUMENT', `Invalid JSON payload received. Unknown name "${unknown}"`);
      const host = `${api}.googleapis.com`;
      if (this.project.disabled?.includes(host))
        throw new Fault(
          403,
          'PERMISSION_DENIED',
          `${host} has not been used in project 480001 before or it is disabled. Enable it by visiting ` +
            `https://console.developers.google.com/apis/api/${host}/overview?project=480001 then retry.`,
          [
            {
              '@type': 'type.googleapis.com/google.rpc.ErrorInfo',
              reason: 'SERVICE_DISABLED',
              domain: 'googleapis.com',
            },
          ],
        );
      if (this.project.denied?.includes(route.permission))
        throw new Fault(
          403,
          'PERMISSION_DENIED',
          `Permission '${route.permission}' denied on resource '${path}' (or it may not exist).`,
        );
      return route.answer(parts.slice(1), call);
    }
    throw new Fault(404, 'NOT_FOUND', `Method not found: ${method} ${call.path}`);
  }

  /** A page of a list. */
  #page(key: string, all: readonly Document[] = [], { query }: Call): Document {
    const from = Number(query.get('pageToken') ?? query.get('continue') ?? 0);
    const to = from + this.#behaviour.pageSize;
    const next = to < all.length ? String(to) : undefined;
    const { unreachable } = this.project;
    const rest = unreachable === undefined ? {} : { unreachable };
    return key === 'items'
      ? {
          apiVersion: 'serving.knative.dev/v1',
          kind: 'ServiceList',
          metadata: { continue: next },
          items: all.slice(from, to),
        }
      : { [key]: all.slice(from, to), nextPageToken: next, ...rest };
  }

  #named(all: readonly Document[] | undefined, name: string): Document {
    const found = all?.find((each) => each.name === name || String(each.selfLink ?? '').endsWith(name));
    if (found === undefined) throw new Fault(404, 'NOT_FOUND', `Resource '${name}' was not found`);
    return found;
  }

  #secret(name: string): Secret {
    const found = this.project.secrets?.[name];
    if (found === undefined)
      throw new Fault(404, 'NOT_FOUND', `Secret [projects/480001/secrets/${name}] not found or has no versions.`);
    return found;
  }

  #access(name: string, asked: string): Document {
    const { versions } = this.#secret(name);
    const number = asked === 'latest' ? versions.length : Number(asked);
    const found = versions[versions.length - number];
    const path = `projects/480001/secrets/${name}/versions/${number}`;
    if (found === undefined) throw new Fault(404, 'NOT_FOUND', `Secret Version [${path}] not found.`);
    const { state = 'ENABLED', value = '' } = found;
    if (state !== 'ENABLED')
      throw new Fault(400, 'FAILED_PRECONDITION', `Secret Version [${path}] is in ${state} state.`);
    return { name: path, payload: { data: Buffer.from(value).toString('base64'), dataCrc32c: '1' } };
  }

  #change(path: string, { body }: Call): Document {
    const before = this.#named(this.project.modern, path);
    if (body.etag !== before.etag) throw new Fault(409, 'ABORTED', 'The service has changed since it was read.');
    const template = body.template as Document;
    if (template.revision !== undefined)
      throw new Fault(
        409,
        'ALREADY_EXISTS',
        `Revision named '${template.revision}' with different configuration exists.`,
      );
    this.changes.push(body);
    const name = `${path.split('/').at(-1)}-${String(this.changes.length).padStart(5, '0')}-new`;
    const latestCreatedRevision = `${path}/revisions/${name}`;
    Object.assign(before, { template, latestCreatedRevision, etag: `"${this.changes.length}"` });
    return { name: `${path.split('/services/')[0]}/operations/1`, done: false };
  }

  readonly #routes: readonly Route[] = [
    {
      api: 'logging',
      method: 'POST',
      path: /^v2\/entries:list$/,
      permission: 'logging.logEntries.list',
      answer: (_, { body }) => listEntries(this.project, body, this.#behaviour.pageSize),
    },
    ...(
      [
        ['redis', 'instances', 'redis.instances.list', 'instances'],
        ['redis', 'clusters', 'redis.clusters.list', 'clusters'],
        ['memorystore', 'instances', 'memorystore.instances.list', 'valkey'],
      ] as const
    ).map(
      ([api, kind, permission, key]): Route => ({
        api,
        method: 'GET',
        path: new RegExp(`^${place}/${kind}$`),
        permission,
        options: ['pageSize', 'pageToken'],
        answer: (_, call) => this.#page(kind, this.project[key], call),
      }),
    ),
    {
      api: 'run',
      method: 'GET',
      path: new RegExp(`^${place}/services$`),
      permission: 'run.services.list',
      options: ['limit', 'continue', 'labelSelector'],
      answer: (_, call) => this.#page('items', this.project.services, call),
    },
    {
      api: 'run',
      method: 'GET',
      path: /^v2\/(projects\/shop\/locations\/[a-z0-9-]{3,}\/services\/[\w-]+)$/,
      permission: 'run.services.get',
      answer: ([path = '']) => this.#named(this.project.modern, path),
    },
    {
      api: 'run',
      method: 'PATCH',
      path: /^v2\/(projects\/shop\/locations\/[a-z0-9-]{3,}\/services\/[\w-]+)$/,
      permission: 'run.services.update',
      options: ['updateMask', 'validateOnly', 'allowMissing'],
      answer: ([path = ''], call) => this.#change(path, call),
    },
    {
      api: 'run',
      method: 'GET',
      path: /^v2\/(projects\/shop\/locations\/[a-z0-9-]{3,}\/services\/[\w-]+\/revisions\/[\w-]+)$/,
      permission: 'run.revisions.get',
      answer: ([path = '']) => this.#named(this.project.revisions, path),
    },
    {
      api: 'vpcaccess',
      method: 'GET',
      path: /^v1\/(projects\/shop\/locations\/[a-z0-9-]{3,}\/connectors\/[\w-]+)$/,
      permission: 'vpcaccess.connectors.get',
      answer: ([path = '']) => this.#named(this.project.connectors, path),
    },
    ...(['instances', 'forwardingRules'] as const).map(
      (kind): Route => ({
        api: 'compute',
        method: 'GET',
        path: new RegExp(`^compute/v1/projects/shop/aggregated/${kind}$`),
        permission: `compute.${kind}.list`,
        options: ['fields', 'filter', 'maxResults', 'pageToken', 'includeAllScopes', 'returnPartialSuccess'],
        answer: () => {
          const all = kind === 'instances' ? this.project.machines : this.project.balancers;
          const empty = { warning: { code: 'NO_RESULTS_ON_PAGE', message: 'There are no results for this scope.' } };
          return { items: { 'zones/europe-west1-b': all ? { [kind]: all } : empty, 'zones/us-east1-b': empty } };
        },
      }),
    ),
    {
      api: 'compute',
      method: 'GET',
      path: /^compute\/v1\/(projects\/shop\/regions\/[\w-]+\/subnetworks\/[\w-]+)$/,
      permission: 'compute.subnetworks.get',
      answer: ([path = '']) => this.#named(this.project.subnetworks, path),
    },
    {
      api: 'compute',
      method: 'GET',
      path: /^compute\/v1\/projects\/shop\/regions\/[\w-]+\/subnetworks$/,
      permission: 'compute.subnetworks.list',
      options: ['fields', 'filter', 'maxResults', 'pageToken'],
      answer: () => ({ items: this.project.subnetworks }),
    },
    {
      api: 'compute',
      method: 'GET',
      path: /^compute\/v1\/projects\/shop\/global\/networks\/[\w-]+\/getEffectiveFirewalls$/,
      permission: 'compute.networks.getEffectiveFirewalls',
      answer: () => ({ firewalls: this.project.firewalls }),
    },
    {
      api: 'secretmanager',
      method: 'GET',
      path: new RegExp(`^${secretPath}/versions$`),
      permission: 'secretmanager.versions.list',
      options: ['pageSize', 'pageToken', 'filter'],
      answer: ([name = ''], call) => {
        const { versions } = this.#secret(name);
        const all = versions.map(({ state = 'ENABLED' }, index) => ({
          name: `projects/480001/secrets/${name}/versions/${versions.length - index}`,
          createTime: '2026-10-01T10:00:00.000000Z',
          state,
        }));
        return this.#page('versions', all, call);
      },
    },
    {
      api: 'secretmanager',
      method: 'GET',
      path: new RegExp(`^${secretPath}/versions/(\\w+):access$`),
      permission: 'secretmanager.versions.access',
      answer: ([name = '', version = '']) => this.#access(name, version),
    },
    {
      api: 'secretmanager',
      method: 'GET',
      path: new RegExp(`^${secretPath}:getIamPolicy$`),
      permission: 'secretmanager.secrets.getIamPolicy',
      answer: ([name = '']) => ({ etag: 'BwX', version: 1, bindings: this.#secret(name).bindings }),
    },
    {
      api: 'cloudresourcemanager',
      method: 'POST',
      path: /^v1\/projects\/shop:getIamPolicy$/,
      permission: 'resourcemanager.projects.getIamPolicy',
      answer: () => ({ etag: 'BwY', version: 1, bindings: this.project.bindings ?? [] }),
    },
    {
      api: 'cloudresourcemanager',
      method: 'GET',
      path: /^v1\/projects\/shop$/,
      permission: 'resourcemanager.projects.get',
      answer: () => ({
        projectId: 'shop',
        projectNumber: '480001',
        lifecycleState: 'ACTIVE',
        parent: this.project.parent,
      }),
    },
  ];
}
