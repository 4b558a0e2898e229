import { agentInClusterByHand } from '../agent/kubernetes.ts';
import { certificateFiles } from '../certificates.ts';
import type { Format, RenderedFile } from '../format.ts';
import { passwordFiles, secretsIgnored } from '../passwords.ts';
import { urlByHand } from '../reach.ts';
import { serverFiles } from '../server/index.ts';
import { yamlText } from '../yaml.ts';
import { hostNames, rendersCertificate } from './certificates.ts';
import { inCluster } from './changes.ts';
import { baseKustomization, rootKustomization } from './kustomizations.ts';
import { withTemplateLabels } from './labels.ts';
import { monitoringParts } from './monitoring.ts';
import { clientLabel } from './names.ts';
import { namespaceFile, namespaceOf, namespaceSteps } from './namespace.ts';
import { hasPrometheusOperator, partsOf } from './parts.ts';

const folder = 'deploy/kubernetes';

export const kubernetes: Format = {
  name: 'kubernetes',
  what: 'Manifests for Kubernetes, with failover by Sentinel',
  folder,
  render: (description, existing = () => null) => {
    const deployment = { ...description, namespace: description.name };
    const { monitoring } = deployment;
    const hasNamespace = existing(namespaceFile) !== null;
    const steps = namespaceSteps(deployment, existing);
    const parts = { ...(hasNamespace && { namespace: [namespaceOf(deployment)] }), ...partsOf(deployment) };
    const resources = Object.entries(parts).map(
      ([name, objects]): RenderedFile => ({
        path: `base/${name}.yaml`,
        text: objects.map((each) => yamlText(withTemplateLabels(each))).join('---\n'),
      }),
    );
    const configuration = serverFiles(deployment).map((each) => ({ ...each, path: `base/${each.path}` }));
    const [label] = Object.entries(clientLabel(deployment.name)).map(([name, value]) => `${name}: "${value}"`);
    return {
      files: [
        rootKustomization(deployment),
        baseKustomization(deployment, resources, configuration, hasNamespace),
        ...resources,
        ...configuration,
        ...(monitoring && !hasPrometheusOperator(deployment) ? monitoringParts(deployment) : []),
        ...passwordFiles(deployment),
        secretsIgnored,
      ],
      byHand: [
        ...steps.byHand,
        `Give the pods of your application the label ${label}. The network policy keeps out all others.`,
        ...urlByHand(deployment, 'kubernetes'),
        ...agentInClusterByHand(deployment),
        ...(monitoring && !hasPrometheusOperator(deployment)
          ? [
              `Add ${folder}/monitoring/ to your Prometheus and Grafana, or name your operator in ` +
                'stack.deploy.operators.',
            ]
          : []),
      ],
      next: [...steps.next, `kubectl apply -k ${folder}`, `kubectl get pods --namespace ${deployment.name} --watch`],
    };
  },
  stack: inCluster('base/servers.yaml', 'base/server'),
  certificates: async (deployment, kept) =>
    rendersCertificate(deployment)
      ? certificateFiles(deployment.name, hostNames({ ...deployment, namespace: deployment.name }), kept)
      : [],
};
