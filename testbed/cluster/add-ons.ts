// What other programs add to a cluster: the name service, and a volume for each claim.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { IEndpointSlice } from 'kubernetes-models/discovery.k8s.io/v1/EndpointSlice';
import type { IPersistentVolumeClaim } from 'kubernetes-models/v1/PersistentVolumeClaim';
import type { IService } from 'kubernetes-models/v1/Service';
import { answer, type Names } from '../kubernetes/name-service.ts';
import { Cluster, nodeAddress } from './cluster.ts';

const cluster = new Cluster();
const read = (name: string) => readFileSync(join(cluster.folder, name));
const agent = new Agent({ keepAlive: true, ca: read('ca.crt'), cert: read('client.crt'), key: read('client.key') });

async function api<T>(path: string, body?: object): Promise<T> {
  const call = request(`https://127.0.0.1:6443${path}`, {
    agent,
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'content-type': 'application/json' },
    signal: AbortSignal.timeout(30_000),
  });
  const [response] = (await once(call.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
  return (await json(response)) as T;
}
const list = async <T>(path: string): Promise<T[]> => (await api<{ items: T[] }>(`${path}?resourceVersion=0`)).items;

async function currentNames(): Promise<Names> {
  const names: Record<string, string[]> = {};
  const add = (name: string, addresses: readonly string[]) => {
    names[`${name}.svc.cluster.local`] = [...(names[`${name}.svc.cluster.local`] ?? []), ...addresses];
  };
  const slices = await list<IEndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices');
  const services = await list<IService>('/api/v1/services');
  for (const { metadata = {}, spec = {} } of services) {
    const service = `${metadata.name}.${metadata.namespace}`;
    if (spec.clusterIP === undefined) continue;
    if (spec.clusterIP !== 'None') {
      add(service, [spec.clusterIP]);
      continue;
    }
    const endpoints = slices
      .filter(
        (each) => `${each.metadata?.labels?.['kubernetes.io/service-name']}.${each.metadata?.namespace}` === service,
      )
      .flatMap((each) => each.endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false);
    for (const { addresses, hostname } of endpoints) {
      add(service, addresses);
      if (hostname !== undefined) add(`${hostname}.${service}`, addresses);
    }
  }
  for (const { metadata = {}, spec } of services) {
    const target = names[spec?.externalName?.replace(/\.$/, '') ?? ''];
    if (target !== undefined) add(`${metadata.name}.${metadata.namespace}`, target);
  }
  return names;
}

/** `local`, because `hostPath` ignores `fsGroup`. The API server refuses a second volume for the same claim. */
async function provision(): Promise<void> {
  for (const { metadata = {}, spec, status } of await list<IPersistentVolumeClaim>('/api/v1/persistentvolumeclaims')) {
    if (status?.phase !== 'Pending' || spec?.storageClassName !== 'local') continue;
    const { name, namespace, uid = '' } = metadata;
    const path = join(cluster.folder, 'volumes', uid);
    mkdirSync(path, { recursive: true });
    const onNode = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] };
    await api('/api/v1/persistentvolumes', {
      metadata: { name: uid },
      spec: {
        capacity: spec.resources?.requests,
        accessModes: spec.accessModes,
        storageClassName: 'local',
        claimRef: { name, namespace, uid },
        local: { path },
        nodeAffinity: { required: { nodeSelectorTerms: [onNode] } },
      },
    });
  }
}

let names: Names = {};
const cache = new Map<string, { names: Names; at: number }>();
const socket = createSocket('udp4');
socket.on('message', (query, { port, address }) => {
  const question = query.toString('latin1', 12);
  let cached = cache.get(question);
  if (cached === undefined || Date.now() - cached.at >= cluster.nameCacheSeconds * 1000) {
    cached = { names, at: Date.now() };
    cache.set(question, cached);
  }
  socket.send(answer(query, cached.names), port, address);
});
socket.bind(53, nodeAddress);

for (;;) {
  try {
    names = await currentNames();
    await provision();
  } catch (error) {
    console.error(error);
  }
  await sleep(500);
}
