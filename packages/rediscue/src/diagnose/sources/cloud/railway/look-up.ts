import type { CloudContext, Listener } from '../provider.ts';
import { type RailwayContext, scopeOf, whyOf } from './context.ts';
import { type Environment, readEnvironment, readValues, type Values } from './environment.ts';
import {
  type Facts,
  instanceOf,
  isRedis,
  reportOtherEnvironments,
  reportUnusedNames,
  withPrivateName,
} from './instances.ts';
import { logIn } from './login.ts';
import { askForLogs } from './logs.ts';
import { placeOf } from './place.ts';
import { mayLead, serviceFacts } from './service-facts.ts';
import { type StagedVariables, stagedIn } from './staged.ts';

/** An account has few requests: 100 an hour, if it is free. */
const maxServices = 12;

export async function lookUp(context: CloudContext, listener: Listener): Promise<void> {
  const { signal } = context;
  try {
    const login = await logIn(context);
    const place = await placeOf(login, context);
    const railway = { login, place, signal, listener };
    const [environment, staged] = await Promise.all([readEnvironment(login, place, signal), stagedIn(railway)]);
    if (!environment.isWhole) listener.miss(`a part of ${place.environment.name} on Railway`, 'it is too large');
    await reportEnvironment(environment, staged, railway);
  } catch (error) {
    listener.miss('Railway', whyOf(error));
  }
}

/** Every Redis of the environment, and the apps whose variables may lead to one. */
async function reportEnvironment(
  environment: Environment,
  staged: StagedVariables,
  railway: RailwayContext,
): Promise<void> {
  const { listener, place } = railway;
  const { services, variables } = environment;
  const allServers = services.filter(isRedis);
  const allUsers = services.filter(
    (service) =>
      !allServers.includes(service) && variables.some((each) => each.service === service.id && mayLead.test(each.name)),
  );
  const asked = [...allServers, ...allUsers].slice(0, maxServices);
  for (const { name } of [...allServers, ...allUsers].slice(maxServices))
    listener.miss(`${name} on Railway`, `only ${maxServices} services are asked`);
  const servers = allServers.filter((each) => asked.includes(each));
  const [found, { rendered, written }] = await Promise.all([
    Promise.all(servers.map((server) => instanceOf(server, railway))),
    valuesOf(asked, railway),
  ]);
  const instances = found.map((instance) => withPrivateName(instance, rendered.get(instance.id ?? '')));
  const isWhole = environment.isWhole && servers.length === allServers.length;
  listener.report({
    asked: `railway service list --environment ${place.environment.name}`,
    says: {
      schema: 1,
      instances,
      listings: isWhole ? [{ ...scopeOf(place), kind: 'instance' }] : [],
    } satisfies Facts,
  });
  const hosts = new Set<string>();
  for (const service of allUsers) {
    const values = rendered.get(service.id);
    if (values === undefined) continue;
    for (const [name, value] of values)
      if (mayLead.test(name)) for (const [host] of value.matchAll(own)) hosts.add(host);
    listener.report({
      asked: `railway variable list --service ${service.name} --environment ${place.environment.name}`,
      says: serviceFacts({ service, values: written, environment }, values, staged, place),
    });
  }
  const known = new Set(
    instances.flatMap(({ endpoints = [] }) => endpoints.flatMap(({ host, port }) => [host, `${host}:${port}`])),
  );
  const unknown = [...hosts].filter((host) => !known.has(host));
  const isPrivate = (host: string) => host.endsWith('.internal');
  // An app that lacks its variable goes to localhost. Images are mostly databases and tools.
  const otherApps = services.filter((each) => each.image === null && ![...allServers, ...allUsers].includes(each));
  await Promise.all([
    askForLogs(allUsers, otherApps, rendered, railway),
    reportUnusedNames(unknown.filter(isPrivate), railway),
    unknown.every(isPrivate) ? null : reportOtherEnvironments(railway),
  ]);
}

/** Private names, and the public proxies. Services share a proxy, so its port counts. */
const own = /[\w-]+\.(?:railway\.internal|proxy\.rlwy\.net(?::\d+)?)\b/g;

async function valuesOf(services: Environment['services'], { login, place, signal, listener }: RailwayContext) {
  const rendered = new Map<string, Values>();
  const written = new Map<string, Values>();
  await Promise.all(
    services.map(async ({ id, name }) => {
      try {
        const values = await readValues(login, place, id, signal);
        rendered.set(id, values.rendered);
        written.set(id, values.written);
      } catch (error) {
        listener.miss(`the variables of ${name} on Railway`, whyOf(error));
      }
    }),
  );
  return { rendered, written };
}
