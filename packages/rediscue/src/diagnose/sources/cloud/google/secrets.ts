import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';
import { type Json, text } from '../facts/json.ts';
import { refusalOf } from './api.ts';
import { type Service, understood } from './cloud-run.ts';
import type { Inquiry } from './inquiry.ts';
import { SecretReaders, type UsedSecret } from './secret-readers.ts';

/** Secrets that variables of Redis refer to. Other secrets are never read. */
export async function askForSecrets(services: readonly Service[], inquiry: Inquiry): Promise<void> {
  const used = new Map<string, UsedSecret>();
  for (const service of services)
    for (const { secret } of service.redis) {
      if (secret === null) continue;
      const path = pathOf(secret.name, service, inquiry.api.project);
      const [, project = inquiry.api.project] = path.split('/');
      const known = used.get(path) ?? { path, name: secret.name, project, versions: new Set(), users: new Set() };
      known.versions.add(secret.version ?? 'latest');
      known.users.add(service);
      used.set(path, known);
    }
  const readers = new SecretReaders(inquiry);
  await Promise.all(
    [...used.values()].flatMap((secret) => [
      askForVersions(secret, inquiry).then((exists) => (exists ? readers.ask(secret) : undefined)),
      ...[...secret.versions].map((version) => askForValue(secret, version, inquiry)),
    ]),
  );
}

/** A secret of another project has an alias, which an annotation explains. */
function pathOf(name: string, { document }: Service, project: string): string {
  const annotation = text(document, 'spec', 'template', 'metadata', 'annotations', 'run.googleapis.com/secrets') ?? '';
  const paths = annotation.split(',').map((each) => each.trim().split(':')[1] ?? '');
  return paths.find((path) => path.endsWith(`/secrets/${name}`)) ?? `projects/${project}/secrets/${name}`;
}

/** False: it does not exist. */
async function askForVersions({ path, name, project }: UsedSecret, inquiry: Inquiry): Promise<boolean> {
  const { api, listener } = inquiry;
  const asked = `gcloud secrets versions list ${name} --project ${project}`;
  const own = { kind: 'secret', name, project } as const;
  try {
    const { items, isWhole } = await api.list('secretmanager', `v1/${path}/versions`, 'versions');
    const versions = items.flatMap((item) => understood(item).secrets.flatMap((each) => each.versions));
    listener.report({
      asked,
      says: { schema: 1, secrets: [{ provider: 'google', name, project, versions, isWhole }] },
    });
    return true;
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal === 'not-found') inquiry.refused(asked, { ...own, is: 'not-found' });
    else if (refusal === 'api-disabled')
      inquiry.refused(asked, { ...own, is: 'not-found', api: 'secretmanager.googleapis.com' });
    else inquiry.missed(`the versions of the secret ${name}`, error, 'roles/secretmanager.viewer');
    return refusal !== 'not-found' && refusal !== 'api-disabled';
  }
}

async function askForValue({ path, name, project }: UsedSecret, version: string, inquiry: Inquiry): Promise<void> {
  const { api, listener } = inquiry;
  try {
    const says: Json = await api.ask('secretmanager', `v1/${path}/versions/${version}:access`);
    for (const { value } of understood(says).secrets) {
      rememberSecret(value);
      rememberSecret(value?.trim());
    }
    listener.report({
      asked: `gcloud secrets versions describe ${version} --secret ${name} --project ${project}`,
      says,
    });
  } catch (error) {
    const refusal = refusalOf(error);
    const status = text((error as { answer?: unknown }).answer, 'error', 'status');
    // The list of versions says the same.
    if (refusal === 'not-found' || refusal === 'api-disabled' || status === 'FAILED_PRECONDITION') return;
    inquiry.missed(`the value of the secret ${name}`, error, 'roles/secretmanager.secretAccessor', {
      command: `gcloud secrets add-iam-policy-binding ${name} --project ${project}`,
    });
  }
}
