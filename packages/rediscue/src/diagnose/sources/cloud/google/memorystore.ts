import type { CollectedFacts } from '../facts/collected.ts';
import { type ApiName, refusalOf } from './api.ts';
import { understood } from './cloud-run.ts';
import type { Inquiry } from './inquiry.ts';

interface Product {
  title: string;
  api: ApiName;
  kind: 'instances' | 'clusters';
  command: string;
  permission: string;
  role: string;
}

const redis = { api: 'redis', role: 'roles/redis.viewer' } as const;
const products: readonly Product[] = [
  {
    ...redis,
    title: 'Memorystore for Redis',
    kind: 'instances',
    command: 'gcloud redis instances list --region -',
    permission: 'redis.instances.list',
  },
  {
    ...redis,
    title: 'Memorystore for Redis Cluster',
    kind: 'clusters',
    command: 'gcloud redis clusters list --region -',
    permission: 'redis.clusters.list',
  },
  {
    title: 'Memorystore for Valkey',
    api: 'memorystore',
    kind: 'instances',
    command: 'gcloud memorystore instances list --location -',
    permission: 'memorystore.instances.list',
    role: 'roles/memorystore.viewer',
  },
];

/** Reports the instances of all regions, because one in the wrong region explains why it isn't found. Returns them. */
export async function askForInstances(inquiry: Inquiry): Promise<CollectedFacts['instances']> {
  const { api, listener } = inquiry;
  const { project } = api;
  const all = await Promise.all(
    products.map(async (product) => {
      const asked = `${product.command} --project ${project}`;
      try {
        const { items, isWhole } = await api.list(
          product.api,
          `v1/projects/${project}/locations/-/${product.kind}`,
          product.kind,
        );
        if (!isWhole) listener.miss(`${product.title} in some regions`, 'Google Cloud gave only a part of the list');
        return { product, asked, isWhole, refusal: null, answers: items.map((says) => ({ asked, says })) };
      } catch (error) {
        const refusal = refusalOf(error);
        return { product, asked, isWhole: refusal === 'api-disabled', refusal, answers: [], error };
      }
    }),
  );
  const answers = all.flatMap((each) => each.answers);
  // One by one: a list would count as complete.
  for (const answer of answers) listener.report(answer);
  const denied = all.filter(({ refusal }) => refusal === 'denied');
  const isBlind = denied.length > 0 && all.every(({ refusal }) => refusal === 'denied' || refusal === 'api-disabled');
  const isWhole = all.every((each) => each.isWhole);
  for (const { product, asked, refusal, error } of all) {
    if (refusal === 'api-disabled') {
      if (isWhole && answers.length === 0 && product.kind === 'instances')
        inquiry.refused(asked, { is: 'not-found', kind: 'instance', api: `${product.api}.googleapis.com` });
    } else if (isBlind && product === denied[0]?.product)
      inquiry.refused(asked, { is: 'denied', kind: 'instance', permission: product.permission });
    else if (error !== undefined) inquiry.missed(product.title, error, product.role);
  }
  const [first] = all;
  if (first && isWhole)
    listener.report({
      asked: first.asked,
      says: { schema: 1, listings: [{ provider: 'google', kind: 'instance', project, region: '-' }] },
    });
  return answers.flatMap(({ says }) => understood(says).instances);
}
