import { at, type Json, list, text } from '../facts/json.ts';
import type { Service } from './cloud-run.ts';
import type { Inquiry } from './inquiry.ts';

/** A secret from which Redis variables are filled in. */
export interface UsedSecret {
  /** `projects/shop/secrets/redis-password` */
  path: string;
  name: string;
  project: string;
  versions: Set<string>;
  users: Set<Service>;
}

const reader = 'roles/secretmanager.secretAccessor';
/** Ready-made roles with `secretmanager.versions.access`. The editor of a project has no such right. */
const reading = new Set([reader, 'roles/secretmanager.admin', 'roles/owner']);

/** `maybe`: a group, a condition or a role of one's own may allow it. */
type Answer = 'yes' | 'no' | 'maybe';

/** Whether the accounts of services may read their secrets, as far as policies show it. */
export class SecretReaders {
  readonly #inquiry: Inquiry;
  /** Asked only if the policy of a secret is not enough. */
  readonly #projects = new Map<string, Promise<{ policy: Json; isInherited: boolean }>>();

  constructor(inquiry: Inquiry) {
    this.#inquiry = inquiry;
  }

  async ask(secret: UsedSecret): Promise<void> {
    const { name, path, project, users } = secret;
    const { api, listener } = this.#inquiry;
    const asked = `gcloud secrets get-iam-policy ${name} --project ${project}`;
    let role = 'roles/secretmanager.viewer';
    try {
      const own = await api.ask('secretmanager', `v1/${path}:getIamPolicy`);
      role = 'roles/browser';
      for (const { name: service, identity } of users) {
        if (identity === null || allows(own, identity) !== 'no') continue;
        const { policy, isInherited } = await this.#projectOf(project);
        if (allows(policy, identity) !== 'no') continue;
        const grant =
          `gcloud secrets add-iam-policy-binding ${name} --project ${project} ` +
          `--member serviceAccount:${identity} --role ${reader}`;
        if (isInherited)
          listener.miss(
            `whether ${identity} may read the secret ${name}`,
            `neither the secret nor ${project} allows it, but a folder or the organization may: \`${grant}\` allows it`,
          );
        else
          this.#inquiry.refused(asked, {
            is: 'denied',
            kind: 'secret',
            name,
            project,
            identity,
            who: 'service',
            service,
            permission: 'secretmanager.versions.access',
          });
      }
    } catch (error) {
      this.#inquiry.missed(`who may read the secret ${name}`, error, role);
    }
  }

  #projectOf(project: string): Promise<{ policy: Json; isInherited: boolean }> {
    const { api } = this.#inquiry;
    const path = `v1/projects/${project}`;
    const known =
      this.#projects.get(project) ??
      Promise.all([
        api.ask('cloudresourcemanager', `${path}:getIamPolicy`, { method: 'POST', body: {}, reads: true }),
        api.ask('cloudresourcemanager', path),
      ]).then(([policy, { parent }]) => ({ policy, isInherited: parent !== undefined }));
    this.#projects.set(project, known);
    return known;
  }
}

function allows(policy: Json, account: string): Answer {
  const answers = list(policy, 'bindings').map((binding): Answer => {
    const role = text(binding, 'role') ?? '';
    const isOwn = /^(projects|organizations)\//.test(role);
    if (!reading.has(role) && !isOwn) return 'no';
    const members = [at(binding, 'members')].flat();
    if (members.includes(`serviceAccount:${account}`))
      return isOwn || binding.condition !== undefined ? 'maybe' : 'yes';
    return members.some((each) => /^(group|domain|principal\w*|all\w+):?/.test(String(each))) ? 'maybe' : 'no';
  });
  return answers.find((each) => each === 'yes') ?? answers.find((each) => each === 'maybe') ?? 'no';
}
