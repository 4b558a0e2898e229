import type { Cloud, CloudContext, Listener } from '../provider.ts';
import { askWhoHas } from './addresses.ts';
import { type Api, apiFor } from './api.ts';
import { askForServing, hostsOf, listServices, servicesOfApp, servicesWithRedis, withoutRedis } from './cloud-run.ts';
import { askForFirewalls } from './firewalls.ts';
import { cloudRun } from './hosted-services.ts';
import { Inquiry } from './inquiry.ts';
import { askForLogs } from './logs.ts';
import { askForInstances } from './memorystore.ts';
import { askForConnectors, askForSubnets, withNetwork } from './networks.ts';
import { askForSecrets } from './secrets.ts';

const title = 'Google Cloud';

async function lookUp(context: CloudContext, listener: Listener): Promise<void> {
  let api: Api;
  try {
    api = await apiFor(context);
  } catch (error) {
    return listener.miss(title, (error as Error).message);
  }
  const inquiry = new Inquiry(api, listener);
  const [instances, documents] = await Promise.all([
    askForInstances(inquiry),
    listServices(inquiry, context.scope.region),
  ]);
  const managed = new Set(instances.flatMap((each) => each.endpoints.map(({ host }) => host)));
  const all = servicesWithRedis(documents ?? [], managed);
  const services = servicesOfApp(all, context) ?? [];
  const absent = context.scope.services?.filter((name) => !all.some((each) => each.name === name)) ?? [];
  if (documents !== null && absent.length > 0)
    listener.miss(
      `the services ${absent.join(', ')}`,
      'Cloud Run shows no such service with variables for Redis: check `cloud.google.services` in rediscue.yaml',
    );
  else if (services.length === 0 && all.length > 0)
    listener.miss(
      `the services ${all.map(({ name }) => name).join(', ')}`,
      'nothing shows which of them run this app: name them below `cloud.google.services` in rediscue.yaml',
    );
  const unknown = [...context.hosts, ...hostsOf(services)].filter((host) => !managed.has(host));
  const withRedis = services.map(({ document }) => document);
  await Promise.all([
    askForConnectors(services, inquiry).then((networks) => askWhoHas(unknown, networks, inquiry)),
    askForSubnets(services, inquiry),
    askForFirewalls(services, instances, inquiry),
    askForSecrets(services, inquiry),
    askForLogs([...withRedis, ...withoutRedis(documents ?? [], all, context)], withRedis, inquiry),
    ...services.map(async (service) => {
      const asked = `gcloud run services describe ${service.name} --region ${service.region} --project ${api.project}`;
      listener.report({ asked, says: await withNetwork(service, inquiry) });
      await askForServing(service, inquiry);
    }),
  ]);
}

export const google: Cloud = { title, lookUp, services: cloudRun };
