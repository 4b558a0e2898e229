import { memoryText } from '../../files/usual-directives.ts';
import type { Container, Health } from '../container.ts';

/** For every container: only the rights that it needs, and a restart when it exits or the machine restarts. */
export const always = {
  restart: 'unless-stopped',
  read_only: true,
  cap_drop: ['ALL'],
  security_opt: ['no-new-privileges:true'],
  // Without a limit the log fills the disk. The label tells log collectors the name of the service. Podman refuses a
  // tag.
  logging: {
    driver: 'json-file',
    options: { 'max-size': '10m', 'max-file': '3', labels: 'com.docker.compose.service' },
  },
};

/** A container as a service of a compose file. `all` are the containers in the same file. */
export function serviceOf(container: Container, all: readonly Container[]): Record<string, unknown> {
  const {
    address,
    image,
    entrypoint,
    command,
    environment,
    ports,
    files,
    secrets = [],
    machineFolders = [],
    volumes,
    scratch = [],
    memoryBytes,
    stopSeconds,
    user,
    health,
    dependsOn = [],
  } = container;
  const published = ports.filter((each) => each.published !== undefined);
  return {
    image,
    user,
    entrypoint,
    command,
    environment,
    // Only on loopback: Docker opens other ports to the world, whatever the firewall says.
    ports: orNone(published.map((each) => `127.0.0.1:${each.published}:${each.port}`)),
    expose: orNone(ports.filter((each) => each.published === undefined).map(({ port }) => String(port))),
    secrets: orNone(secrets),
    volumes: orNone([
      // `z` labels them for SELinux, and does nothing elsewhere. The machine's own folders must keep their labels.
      ...files.map(({ source, target }) => `./${source}:${target}:ro,z`),
      ...machineFolders.map(({ source, target }) => `${source}:${target}:ro`),
      ...volumes.map(({ name, target }) => `${name}:${target}`),
    ]),
    tmpfs: orNone(scratch),
    networks: address === undefined ? undefined : { default: { ipv4_address: address } },
    mem_limit: memoryText(memoryBytes),
    stop_grace_period: stopSeconds === undefined ? undefined : `${stopSeconds}s`,
    healthcheck: health === undefined ? undefined : healthCheck(health),
    depends_on:
      dependsOn.length === 0
        ? undefined
        : Object.fromEntries(dependsOn.map((name) => [name, { condition: conditionOf(name, all) }])),
  };
}

const orNone = (those: readonly string[]): readonly string[] | undefined => (those.length === 0 ? undefined : those);

const conditionOf = (name: string, all: readonly Container[]): string =>
  all.find((each) => each.name === name)?.health === undefined ? 'service_started' : 'service_healthy';

const healthCheck = ({ command, startSeconds = 30 }: Health) => ({
  test: ['CMD', ...command],
  interval: '5s',
  timeout: '3s',
  retries: 5,
  start_period: `${startSeconds}s`,
});
