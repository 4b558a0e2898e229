import type { Deployment } from '../deployment.ts';

/** A sentence that says where to find the application's password. */
export function passwordIn({ name, cloud, runner }: Deployment): string {
  if (cloud !== null)
    return 'Terraform prints its password: terraform -chdir=deploy/terraform output -raw redis_password';
  return runner === 'compose' || runner === 'systemd'
    ? `Its password is in deploy/${runner}/secrets/app.`
    : `Its password is in the Secret ${name}-passwords of the namespace ${name}, under the key app. ` +
        'A change of passwords adds a number to that name.';
}
