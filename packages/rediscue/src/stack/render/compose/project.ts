import type { YAMLMap } from 'yaml';
import type { Container } from '../container.ts';
import type { Deployment } from '../deployment.ts';
import { written, yamlDocument } from '../yaml.ts';
import { always, serviceOf } from './service.ts';

/**
 * A complete compose file. It declares every volume and secret that a container uses, and a network for the project.
 */
export function composeFile(
  { name, subnet }: Pick<Deployment, 'name' | 'subnet'>,
  containers: readonly Container[],
  comment?: string,
): string {
  const volumes = new Set(containers.flatMap((each) => each.volumes.map((volume) => volume.name)));
  const secrets = new Set(containers.flatMap((each) => each.secrets ?? []));
  const hosts = containers.flatMap((each) => (each.address === undefined ? [] : `${each.name}:${each.address}`));
  const document = yamlDocument({
    name,
    'x-always': always,
    'x-hosts': hosts.length === 0 ? undefined : hosts,
    services: Object.fromEntries(containers.map((each) => [each.name, serviceOf(each, containers)])),
    volumes: volumes.size === 0 ? undefined : Object.fromEntries([...volumes].map((each) => [each, {}])),
    secrets:
      secrets.size === 0
        ? undefined
        : Object.fromEntries([...secrets].map((each) => [each, { file: `./secrets/${each}` }])),
    // Containers without a fixed address get one from the upper half, so that they never take that of a server.
    networks:
      hosts.length === 0
        ? undefined
        : { default: { ipam: { config: [{ subnet, ip_range: subnet.replace('0/24', '128/25') }] } } },
  });
  const shared = (name: string) => document.createAlias(document.get(`x-${name}`) as YAMLMap, name);
  for (const { name, address, needsAddresses } of containers) {
    const service = document.getIn(['services', name]) as YAMLMap;
    service.items.unshift(document.createPair('<<', shared('always')));
    if (address !== undefined || needsAddresses) service.add(document.createPair('extra_hosts', shared('hosts')));
  }
  return written(document, comment);
}
