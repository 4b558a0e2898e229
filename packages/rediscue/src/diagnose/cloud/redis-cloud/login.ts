import { rememberSecret } from '../../../common/secrets/known-secrets.ts';
import type { CloudContext } from '../provider.ts';

/** As the provider of Terraform has it. Both keys are needed. */
const names = { access: 'REDISCLOUD_ACCESS_KEY', secret: 'REDISCLOUD_SECRET_KEY' } as const;

/** The headers of a login; otherwise a clause that says what to do. */
export function loginOf({ environment }: Pick<CloudContext, 'environment'>): Record<string, string> | string {
  const [access, secret] = [environment[names.access], environment[names.secret]];
  if (!access || !secret) {
    const missing = Object.values(names).filter((name) => !environment[name]);
    return (
      `you are not logged in: set ${missing.join(' and ')} to keys of ` +
      'https://cloud.redis.io/#/access-management/api-keys'
    );
  }
  rememberSecret(access);
  rememberSecret(secret);
  return { 'x-api-key': access, 'x-api-secret-key': secret };
}

/** Heroku gives apps a variable of the same name, with the address of a Redis. */
export const apiOf = ({ environment }: Pick<CloudContext, 'environment'>): string =>
  /^https?:\/\//i.test(environment.REDISCLOUD_URL ?? '')
    ? (environment.REDISCLOUD_URL ?? '').replace(/\/+$/, '')
    : 'https://api.redislabs.com/v1';
