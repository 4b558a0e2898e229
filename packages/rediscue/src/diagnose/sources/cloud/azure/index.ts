import { type Json, list, text } from '../facts/json.ts';
import type { GivenFacts } from '../facts/schema.ts';
import type { Cloud, CloudContext, Listener } from '../provider.ts';
import { appsOf, redisVariablesOf, variablesOf, wholeApp } from './apps.ts';
import { type Caches, cachesOf, hostOf, reportCache } from './caches.ts';
import { containerApps } from './container-apps.ts';
import { mentions, publicHosts, rememberValue } from './hosts.ts';
import { type Place, placeOf } from './place.ts';
import { whyOf } from './resources.ts';
import { reportRights } from './rights.ts';
import { reportSite, sitesOf } from './sites.ts';
import { referenceIn, reportSecret } from './vaults.ts';

export const azure: Cloud = {
  title: 'Azure',
  lookUp: async (context, listener) => {
    let place: Place;
    try {
      place = await placeOf(context);
    } catch (error) {
      return listener.miss('Azure', whyOf(error));
    }
    const own = publicHosts(context.hosts);
    const here = { ...context, hosts: own };
    const caches = await cachesOf(place, listener);
    const known = caches.all.map(hostOf);
    const [apps, sites] = await Promise.all([appsOf(place, here, known, listener), sitesOf(place, here, listener)]);
    const values = await Promise.all([
      ...apps.map((app) => reportApp(app, known, place, here, listener)),
      ...sites.map((site) => reportSite(site, known, place, here, listener)),
    ]);
    await reportCaches(caches, [...own, ...values.flat()], place, listener);
  },
  services: containerApps,
};

/** Reports an app and its secrets. Returns the values of its Redis variables, with secrets resolved. */
async function reportApp(
  app: Json,
  known: readonly string[],
  place: Place,
  context: CloudContext,
  listener: Listener,
): Promise<string[]> {
  const used = redisVariablesOf(app, known);
  const [name, group] = [text(app, 'name') ?? '', /\/resourceGroups\/([^/]+)/i.exec(text(app, 'id') ?? '')?.[1] ?? ''];
  const secrets = list(app, 'properties', 'configuration', 'secrets').filter((each) =>
    used.some(({ ref }) => ref !== null && ref === text(each, 'name')),
  );
  const [whole, ...stored] = await Promise.all([
    wholeApp(app, place, listener),
    ownSecrets(app, secrets, { name, group }, place, listener),
    ...secrets.map(async (secret) => {
      const reference = referenceIn(text(secret, 'keyVaultUrl'), place.login);
      if (reference === null) return [];
      const [value] = await Promise.all([
        reportSecret(reference, place.login, context, listener),
        reportRights(app, text(secret, 'identity'), reference, place, listener),
      ]);
      return value;
    }),
  ]);
  listener.report({ asked: `az containerapp show --name ${name} --resource-group ${group}`, says: whole });
  return [...variablesOf(app).flatMap(({ value }) => value ?? []), ...stored.flat()];
}

/** Secrets that the app keeps itself. Azure hands out only all of them, and the others are forgotten at once. */
async function ownSecrets(
  app: Json,
  used: readonly Json[],
  { name, group }: { name: string; group: string },
  { resources }: Place,
  listener: Listener,
): Promise<string[]> {
  const wanted = used.filter((each) => text(each, 'keyVaultUrl') === null).map((each) => text(each, 'name') ?? '');
  if (wanted.length === 0) return [];
  try {
    const answer = await resources.ask(`${text(app, 'id')}/listSecrets`, 'Microsoft.App', {
      method: 'POST',
      reads: true,
    });
    const all = list(answer, 'value');
    for (const each of all) rememberValue(text(each, 'value'));
    const found = all.filter((each) => wanted.includes(text(each, 'name') ?? ''));
    const facts: GivenFacts = {
      schema: 1,
      secrets: found.map((each) => ({
        provider: 'azure',
        name: text(each, 'name') ?? '',
        store: { kind: 'service', name, group },
        value: text(each, 'value'),
      })),
    };
    listener.report({ asked: `az containerapp secret list --name ${name} --resource-group ${group}`, says: facts });
    return found.flatMap((each) => text(each, 'value') ?? []);
  } catch (error) {
    listener.miss(`the secrets of ${name}`, whyOf(error));
    return [];
  }
}

/** Reports the instances that the project uses. Other teams' instances are irrelevant to the fault. */
async function reportCaches(
  { all, isWhole }: Caches,
  texts: readonly string[],
  place: Place,
  listener: Listener,
): Promise<void> {
  const own = all.filter((cache) => texts.some((each) => mentions(each, hostOf(cache))));
  await Promise.all(own.map((cache) => reportCache(cache, place, listener)));
  if (!isWhole) return;
  const listings: GivenFacts['listings'] = [{ provider: 'azure', kind: 'instance', project: place.subscription }];
  listener.report({ asked: `az redis list --subscription ${place.subscription}`, says: { schema: 1, listings } });
}
