import { secretName } from '../facts/aws.ts';
import { type Json, last, list, text } from '../facts/json.ts';
import { partsOf } from './caches.ts';
import { forEach, given, type Inquiry } from './inquiry.ts';
import type { Runner } from './runner.ts';

/** Each service needs a call or two of its own. */
const maxServices = 100;
const perCall = 10;

const textsIn = (answer: Json, key: string): string[] =>
  Array.isArray(answer[key]) ? answer[key].filter((each) => typeof each === 'string') : [];

/** Clusters of ECS by their ARN. */
export async function clustersOf(inquiry: Inquiry): Promise<string[]> {
  const { entries } = await inquiry.all('clusters of ECS', async (next) => {
    const answer = await inquiry.client.json('ecs', 'ListClusters', given({ maxResults: 100, nextToken: next }));
    return { entries: textsIn(answer, 'clusterArns'), next: text(answer, 'nextToken') };
  });
  return entries;
}

/** Services of ECS with their task definitions. `rank` puts those first that are likely to run this app. */
export async function readEcs(
  inquiry: Inquiry,
  isWanted: (name: string) => boolean,
  rank: (name: string) => number,
): Promise<Runner[]> {
  const { client } = inquiry;
  const clusters = await clustersOf(inquiry);
  const lists = await forEach(clusters, async (cluster) => {
    const { entries } = await inquiry.all(`services of the ECS cluster ${last(cluster)}`, async (next) => {
      const input = given({ cluster, maxResults: 100, nextToken: next });
      const answer = await client.json('ecs', 'ListServices', input);
      return { entries: textsIn(answer, 'serviceArns'), next: text(answer, 'nextToken') };
    });
    return entries.map((arn) => ({ cluster, arn, name: last(arn) ?? '' }));
  });
  const wanted = lists
    .flat()
    .filter(({ cluster, name }) => isWanted(name) || isWanted(`${last(cluster)}/${name}`))
    .toSorted((a, b) => rank(b.name) - rank(a.name));
  if (wanted.length > maxServices)
    inquiry.miss(
      `${wanted.length - maxServices} of ${wanted.length} services of ECS`,
      'only some are read: name those of this app in `cloud.aws.services` of rediscue.yaml',
    );
  const chosen = Map.groupBy(wanted.slice(0, maxServices), ({ cluster }) => cluster);
  const calls = [...chosen].flatMap(([cluster, services]) =>
    Array.from({ length: Math.ceil(services.length / perCall) }, (_, index) => ({
      cluster,
      services: services.slice(index * perCall, (index + 1) * perCall).map(({ arn }) => arn),
    })),
  );
  const described = await forEach(calls, async (input) =>
    list(await inquiry.try('services of ECS', () => client.json('ecs', 'DescribeServices', input)), 'services'),
  );
  const active = described.flat().filter((service) => text(service, 'status') !== 'INACTIVE');
  const definitions = new Map<string, Promise<Json | null>>();
  /** A family means its newest revision. */
  const definition = (name: string) => {
    const known = definitions.get(name);
    if (known !== undefined) return known;
    const asked = inquiry.try(
      `the task definition ${name}`,
      () => client.json('ecs', 'DescribeTaskDefinition', { taskDefinition: name }),
      // Services may run a revision of a family that has no active one any more.
      (fault) => fault.code === 'ClientException' && !name.includes(':'),
    );
    definitions.set(name, asked);
    return asked;
  };
  return forEach(active, (service) => runnerOf(service, definition));
}

async function runnerOf(service: Json, definition: (name: string) => Promise<Json | null>): Promise<Runner> {
  const name = text(service, 'serviceName') ?? '';
  const cluster = last(text(service, 'clusterArn')) ?? '';
  const running = list(service, 'deployments').flatMap((each) => last(text(each, 'taskDefinition')) ?? []);
  const current = last(text(service, 'taskDefinition')) ?? running[0] ?? '';
  const newest = await definition(current.replace(/:\d+$/, ''));
  const names = [...new Set([current, ...running])].filter((each) => each !== nameOf(newest));
  const found = [newest, ...(await Promise.all(names.map(definition)))].filter((each) => each !== null);
  const says = { services: [service] };
  const role = found.find((each) => nameOf(each) === current) ?? newest;
  return {
    name,
    kind: 'ecs',
    service: partsOf(says).services[0] ?? null,
    variables: found.flatMap((each) => partsOf(each).revisions.flatMap(({ variables }) => variables)),
    references: new Map(found.flatMap(referencesIn)),
    reader: text(role, 'taskDefinition', 'executionRoleArn'),
    answers: [
      { command: `ecs describe-services --cluster ${cluster} --services ${name}`, says },
      ...found.map((each) => ({
        command: `ecs describe-task-definition --task-definition ${nameOf(each)}`,
        says: { taskDefinition: each.taskDefinition },
        definition: nameOf(each),
      })),
    ],
    runs: [current, ...running],
    cluster,
    isStuck:
      list(service, 'deployments').some((each) => text(each, 'rolloutState') !== 'COMPLETED') ||
      (Number(service.runningCount) || 0) < (Number(service.desiredCount) || 0),
  };
}

/** Names of secrets, with the ARN that may be of another account. */
const referencesIn = (answer: Json): [string, string][] =>
  list(answer, 'taskDefinition', 'containerDefinitions').flatMap((container) =>
    list(container, 'secrets').flatMap((each): [string, string][] => {
      const from = text(each, 'valueFrom');
      return from === null ? [] : [[secretName(from), from]];
    }),
  );

const nameOf = (answer: Json | null): string | null => last(text(answer, 'taskDefinition', 'taskDefinitionArn'));

/** Why tasks of a service stopped: the only place where ECS says that a secret can't be read. */
export async function readStoppedTasks(inquiry: Inquiry, { name, cluster }: Runner): Promise<void> {
  const { client } = inquiry;
  await inquiry.try(`stopped tasks of ${name}`, async () => {
    const input = { cluster, serviceName: name, desiredStatus: 'STOPPED', maxResults: perCall };
    const tasks = textsIn(await client.json('ecs', 'ListTasks', input), 'taskArns');
    if (tasks.length === 0) return;
    const says = await client.json('ecs', 'DescribeTasks', { cluster, tasks });
    inquiry.report(`ecs describe-tasks --cluster ${cluster} --tasks ${last(tasks[0] ?? '')}`, { tasks: says.tasks });
  });
}
