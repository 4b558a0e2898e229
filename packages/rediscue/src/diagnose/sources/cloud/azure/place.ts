import { CallFailed } from '../call.ts';
import { text } from '../facts/json.ts';
import type { CloudContext } from '../provider.ts';
import { type Login, logIn } from './login.ts';
import { Resources } from './resources.ts';

/** The subscription to inspect, and the credentials for it. */
export interface Place {
  login: Login;
  resources: Resources;
  subscription: string;
  /** `/subscriptions/…` */
  root: string;
}

const isId = (subscription: string): boolean => /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(subscription);

/** Throws CallFailed. */
export async function placeOf(context: CloudContext): Promise<Place> {
  const login = await logIn(context);
  const resources = new Resources(login, context);
  const { subscription: wanted } = login;
  const subscription = wanted !== null && isId(wanted) ? wanted : await idOf(wanted, resources);
  return { login, resources, subscription, root: `/subscriptions/${subscription}` };
}

/** By its name, or the only one that the login has. */
async function idOf(name: string | null, resources: Resources): Promise<string> {
  const all = await resources.all('/subscriptions', 'Microsoft.Resources');
  const found = name === null ? all : all.filter((each) => text(each, 'displayName') === name);
  const id = found.length === 1 ? text(found[0], 'subscriptionId') : null;
  if (id !== null) return id;
  throw new CallFailed(
    name === null && all.length > 0
      ? `your login has ${all.length} subscriptions: set AZURE_SUBSCRIPTION_ID, or cloud.azure.subscription in ` +
          'rediscue.yaml'
      : `your login has no subscription${name === null ? '' : ` ${name}`}: \`az account list\` shows those that it has`,
  );
}
