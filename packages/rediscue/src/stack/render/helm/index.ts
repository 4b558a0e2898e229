import { jsonText } from '../../../common/json-text.ts';
import { agentInClusterByHand } from '../agent/kubernetes.ts';
import { certificateFiles } from '../certificates.ts';
import type { Deployment } from '../deployment.ts';
import type { Format, RenderedFile } from '../format.ts';
import { hostNames, rendersCertificate, servedFiles } from '../kubernetes/certificates.ts';
import { inCluster } from '../kubernetes/changes.ts';
import { clientLabel, namesOf } from '../kubernetes/names.ts';
import { partsOf } from '../kubernetes/parts.ts';
import { passwordFiles } from '../passwords.ts';
import { serverFiles } from '../server/index.ts';
import { yamlText } from '../yaml.ts';
import { checksText, helpersText } from './helpers.ts';
import { configurationFiles, templateText } from './template.ts';
import { usesReleaseName, valuesSchema, valuesText } from './values.ts';
import { withValues } from './workloads.ts';

const folder = 'deploy/helm';

/** The same objects as `kubernetes`, as a chart. Passwords are beside the chart, so that no package contains them. */
export const helm: Format = {
  name: 'helm',
  what: 'A Helm chart of the same objects',
  folder,
  render: (deployment, existing) => {
    const { name } = deployment;
    const create = (secret: string, ...from: string[]) =>
      [
        `kubectl create secret generic ${secret} --namespace ${name}`,
        ...from.map((file) => `--from-file ${folder}/${file}`),
      ].join(' ');
    const { passwords, certificate } = namesOf(deployment);
    const [label] = Object.keys(clientLabel(name));
    return {
      files: [
        { path: 'chart/Chart.yaml', text: chartText(deployment) },
        {
          path: 'chart/values.yaml',
          text: valuesText(deployment, usesReleaseName(existing?.('chart/values.yaml') ?? null)),
        },
        { path: 'chart/values.schema.json', text: jsonText(valuesSchema) },
        ...templates(deployment),
        ...serverFiles(deployment).map((file) => ({ ...file, path: `chart/${file.path}` })),
        ...passwordFiles(),
        { path: '.gitignore', text: 'secrets/\ncertificate/\n' },
      ],
      byHand: [
        `Give the pods of your application the label ${label}: "true". The network policy keeps out all others.`,
        ...agentInClusterByHand(deployment),
      ],
      next: [
        `kubectl create namespace ${name}`,
        create(passwords, 'secrets'),
        ...(rendersCertificate(deployment) ? [create(certificate, ...servedFiles.map(besideSecrets))] : []),
        `helm ${existing?.('chart/Chart.yaml') ? 'upgrade --install' : 'install'} ${name} ${folder}/chart --namespace ${name}`,
      ],
    };
  },
  stack: inCluster('chart/templates/servers.yaml', 'chart/server'),
  certificates: async (deployment, kept) => {
    if (!rendersCertificate(deployment)) return [];
    const files = await certificateFiles(
      deployment.name,
      hostNames({ ...deployment, namespace: deployment.name }),
      (path) => kept(besideSecrets(path)),
    );
    return files.map((file) => ({ ...file, path: besideSecrets(file.path) }));
  },
};

/** All files of `secrets/` become one Secret. */
const besideSecrets = (path: string): string => path.replace(/^secrets\//, 'certificate/');

const chartText = ({ name, image }: Deployment): string =>
  yamlText({
    apiVersion: 'v2',
    name,
    description: 'Redis with replicas and failover, written by `rediscue render`.',
    type: 'application',
    version: '1.0.0',
    appVersion: image.slice(image.lastIndexOf(':') + 1),
  });

function templates(deployment: Deployment): RenderedFile[] {
  const placed = { ...deployment, name: 'RELEASE_NAME_', namespace: 'RELEASE_NAMESPACE_' };
  const parts = Object.entries(partsOf(placed)).map(([name, objects]) => ({
    path: `chart/templates/${name}.yaml`,
    text: templateText(objects.map(withValues)),
  }));
  const configuration = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: namesOf(placed).configuration } };
  return [
    {
      path: 'chart/templates/configuration.yaml',
      text: `${templateText([configuration])}data:\n{{ ${configurationFiles} | indent 2 }}\n`,
    },
    ...parts,
    { path: 'chart/templates/_helpers.tpl', text: helpersText },
    { path: 'chart/templates/NOTES.txt', text: checksText(deployment) },
  ];
}
