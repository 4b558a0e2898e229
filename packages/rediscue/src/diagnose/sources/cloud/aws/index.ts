import type { Cloud, CloudContext, Listener } from '../provider.ts';
import { Client } from './client.ts';
import { Inquiry } from './inquiry.ts';
import { type Login, logIn, NoLogin, regionsOf } from './login.ts';
import { lookIntoRegion } from './region.ts';
import { ecs } from './services.ts';

/** ElastiCache, MemoryDB, ECS, Lambda, and the networks and secrets between them. */
export const aws: Cloud = { title: 'AWS', lookUp, services: ecs };

async function lookUp(context: CloudContext, listener: Listener): Promise<void> {
  let login: Login;
  try {
    login = await logIn(context);
  } catch (error) {
    if (error instanceof NoLogin) return listener.miss('AWS', error.message);
    throw error;
  }
  const regions = regionsOf(context, login.profile);
  if (regions.length === 0)
    return listener.miss('AWS', 'no region is set: run `aws configure set region`, or set AWS_REGION');
  const told = new Set<string>();
  const once: Listener = {
    report: (answer) => listener.report(answer),
    // A refused login fails all calls alike.
    miss: (what, why) => {
      if (!told.has(`${what} ${why}`)) listener.miss(what, why);
      told.add(`${what} ${why}`);
    },
  };
  const found = await Promise.all(
    regions.map((region) => {
      const client = new Client(region, login, context.environment, context.signal);
      return lookIntoRegion(new Inquiry(client, login, once, context.scope.profile), context);
    }),
  );
  const names = new Set(found.flat().flatMap(({ name, cluster }) => [name, `${cluster}/${name}`]));
  const absent = context.scope.services?.filter((name) => !names.has(name)) ?? [];
  // A failed API call already explains the missing service.
  if (absent.length > 0 && told.size === 0)
    listener.miss(
      `the services ${absent.join(', ')}`,
      `${regions.join(' and ')} has no such service or function with variables for Redis: check ` +
        '`cloud.aws.services` in rediscue.yaml',
    );
}
