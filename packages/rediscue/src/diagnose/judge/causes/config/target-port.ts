import { type DeclaredConnection, declaredServers } from '../declared/connections.ts';
import { about, programs } from '../declared/faults.ts';
import { isKnown, listensOn } from '../declared/server.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { change } from '../fixes/index.ts';

/** The manifests show that a Service sends the application's port to one that Redis doesn't have. */
export function wrongTargetPort(
  { target, program, address }: DeclaredConnection,
  project: ProjectView,
): CauseFinding | null {
  if (program?.format !== 'kubernetes' || address === undefined) return null;
  const [name, ...domain] = address.host.toLowerCase().split('.');
  const [service, ...others] = project
    .objects('kubernetes-service')
    .filter(({ name: own, data }) => own === name && data.variant === program.variant)
    .filter(({ data }) => domain.length === 0 || domain[0] === (data.namespace ?? 'default'));
  const stray = others.length === 0 ? service?.data.strayPorts?.find(({ port }) => port === address.port) : undefined;
  const server = declaredServers(project).find(
    (each) => each.format === 'kubernetes' && each.name === stray?.program && each.variant === program.variant,
  );
  if (!stray || !server?.server?.isComplete) return null;
  const { port, targetPort, place } = stray;
  // Its image or its start script may set any port.
  if (typeof targetPort === 'number' && !isKnown(server)) return null;
  const ports = listensOn(server, target.declared?.tls);
  // A container need not declare its ports.
  if (ports.length === 0 || (typeof targetPort === 'number' && ports.includes(targetPort))) return null;
  const instead = typeof targetPort === 'number' ? `listens on ${ports.join(' and ')}` : 'has no port of that name';
  return {
    which: name,
    summary: [
      `The Service \`${name}\` sends port ${port} to port ${targetPort} of \`${server.name}\`,`,
      `which ${instead}.`,
    ].join(' '),
    why: `the Service ${name} has the targetPort ${targetPort}`,
    evidence: ['target', programs(program, server)],
    where: [place, server.place],
    ...about(target),
    remedies: change(`Set \`targetPort\` of the Service \`${name}\` to ${ports[0]}`, place),
  };
}

const workload = (name: string, container: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec:\n  template:\n` +
  `    metadata: {labels: {app: ${name}}}\n    spec: {containers: [{name: ${name}, ${container}}]}\n---\n`;

const manifests = (targetPort: number | string, server = 'ports: [{name: redis, containerPort: 6379}]') => ({
  'k8s/shop.yaml':
    workload('web', 'image: shop:1, env: [{name: REDIS_URL, value: "redis://cache:6379"}]') +
    workload('cache', `image: redis:7.2, ${server}`) +
    'apiVersion: v1\nkind: Service\nmetadata: {name: cache}\nspec:\n  selector: {app: cache}\n' +
    `  ports: [{port: 6379, targetPort: ${targetPort}}]\n`,
});

export const targetPortExamples = {
  bad: [
    { name: "a Service leads to the exporter's port", files: manifests(9121), at: 'k8s/shop.yaml:22' },
    { name: 'a Service leads to a name that no port has', files: manifests('http'), at: 'k8s/shop.yaml:22' },
  ],
  good: [
    {
      name: 'an image of its own may set the port',
      files: {
        'k8s/shop.yaml': manifests(7000)['k8s/shop.yaml'].replace('redis:7.2', 'registry.example/shop/redis:1'),
      },
    },
    { name: 'a Service leads to a named port', files: manifests('redis') },
    { name: 'a Service leads to a port that is not declared', files: manifests(7000, 'args: [--port, "7000"]') },
  ],
};
