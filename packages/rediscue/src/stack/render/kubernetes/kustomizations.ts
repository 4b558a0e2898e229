import { basename } from 'node:path/posix';
import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { secretFilesOf } from '../passwords.ts';
import { yamlText } from '../yaml.ts';
import { rendersCertificate, servedFiles } from './certificates.ts';
import { objectLabels } from './labels.ts';
import { namesOf } from './names.ts';

interface Generator {
  name: string;
  /** Relative to the kustomization's folder. The file names become the keys. */
  files: readonly string[];
  options?: { disableNameSuffixHash?: boolean; immutable?: boolean };
}

/** The fields that are used here. */
interface Kustomization {
  namespace: string;
  resources: readonly string[];
  labels?: readonly { pairs: Readonly<Record<string, string>> }[];
  configMapGenerator?: readonly Generator[];
  secretGenerator?: readonly Generator[];
}

const file = (path: string, kustomization: Kustomization, comment: string): RenderedFile => ({
  path,
  text: yamlText({ apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization', ...kustomization }, comment),
});

/** The kustomization with secrets. It can't be built when their files are missing. */
export function rootKustomization(deployment: Deployment): RenderedFile {
  const { passwords, certificate } = namesOf(deployment);
  return file(
    'kustomization.yaml',
    {
      namespace: deployment.name,
      resources: ['base'],
      // Immutable: rendering in a fresh copy of the repository creates other passwords, which would lock out every
      // client.
      secretGenerator: [
        {
          name: passwords,
          files: secretFilesOf(deployment).map((name) => `secrets/${name}`),
          options: { disableNameSuffixHash: true, immutable: true },
        },
        ...(rendersCertificate(deployment)
          ? [{ name: certificate, files: servedFiles, options: { disableNameSuffixHash: true } }]
          : []),
      ],
    },
    'Everything, with the passwords in `secrets/`, which stay out of git. A pipeline without them applies `base/`.',
  );
}

/**
 * Everything except secrets. A change of the configuration renames its ConfigMap, and so restarts the pods one by one.
 */
export const baseKustomization = (
  deployment: Deployment,
  resources: readonly RenderedFile[],
  configuration: readonly RenderedFile[],
  hasNamespace: boolean,
): RenderedFile =>
  file(
    'base/kustomization.yaml',
    {
      namespace: deployment.name,
      resources: resources.map(({ path }) => basename(path)),
      labels: [{ pairs: objectLabels(deployment, hasNamespace) }],
      configMapGenerator: [
        {
          name: namesOf(deployment).configuration,
          files: configuration.map(({ path }) => path.replace(/^base\//, '')),
        },
      ],
    },
    'Everything but the passwords.',
  );
