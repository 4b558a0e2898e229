import { compose } from '../compose-examples.ts';
import { declaredServers } from '../declared/connections.ts';
import { endpointsOf, programs } from '../declared/faults.ts';
import { ignoredPassword } from '../declared/ignored-password.ts';
import { isThrowaway } from '../declared/purpose.ts';
import { hasOwnLines, imageFamily, isKnown, isOlderThan, listed } from '../declared/server.ts';
import { defineCause, type FilePlace, type ProgramView, type ProjectView } from '../define.ts';
import { containers, exampleContainer } from '../example-parts.ts';
import { change, changeStart, fix, keepingData } from '../fixes/index.ts';
import { runningContainer } from '../live/index.ts';

export default defineCause({
  code: 'container/no-health-check',
  title: 'The container has no health check',
  meaning:
    'The container engine sees only that a process exists. A server that hangs, is loading or refuses commands ' +
    'counts as running, and other services start before it is ready.',
  detection: 'The container that serves this address has no health check.',
  advice: 'Add a health check that reads the reply, has a timeout, and fails on every error.',
  source: 'docs.docker.com, Dockerfile reference, HEALTHCHECK',
  needs: ['containers'],
  detect: (at) => {
    const container = runningContainer(at);
    if (!container || (container.healthCommand.length > 0 && container.healthCommand[0] !== 'NONE')) return null;
    const title =
      `Add a health check to ${container.service ?? container.name} that fails unless ` +
      '`redis-cli ping` prints PONG';
    return {
      summary: `The container ${container.name} (${at.subject}) has no health check.`,
      evidence: ['containers'],
      remedies:
        changeStart(at, title, ({ healthCheck }) => healthCheck?.place) ?? keepingData(at, 'new container', fix(title)),
    };
  },
  inFiles: (project) => {
    // An image that isn't official may have a check of its own.
    const servers = declaredServers(project).filter(
      (server) =>
        server.format === 'compose' &&
        server.variant === null &&
        !isThrowaway(server) &&
        (server.healthCheck === null ? imageFamily(server) !== null : server.healthCheck.value === null),
    );
    return [...Map.groupBy(servers, ({ group }) => group).values()].map((own) => {
      const [first] = own;
      if (!first) return null;
      return {
        subject: first.place.file,
        summary:
          `${listed(own.map(({ name }) => `\`${name}\``))} ${own.length === 1 ? 'has' : 'have'} no health ` +
          'check. A server that hangs or refuses commands counts as running.',
        evidence: programs(first, ...own.slice(1)),
        where: own.map(placeOfCheck),
        concerns: own.flatMap((server) => endpointsOf(project, server)),
        remedies: own.map((server) =>
          change(
            `Add a health check to \`${server.name}\` that reads the reply. If it needs a password, set ` +
              'REDISCLI_AUTH from a secret',
            placeOfCheck(server),
            // `redis-cli -e` came with 6.2.
            server.healthCheck === null &&
              hasOwnLines(server) &&
              !isOlderThan(server, 6, 2) &&
              !needsLogin(server, project)
              ? {
                  insertBelow:
                    '  healthcheck: { test: ["CMD-SHELL", "redis-cli -e ping | grep -qx PONG"], interval: ' +
                    '5s, timeout: 3s, retries: 5, start_period: 10s }',
                }
              : null,
          ),
        ),
      };
    });
  },
  examples: {
    bad: [
      {
        name: 'none',
        facts: { endpoints: { '127.0.0.1:6379': { containers: containers(exampleContainer({ health: null })) } } },
      },
      { name: 'compose: no health check', files: compose({ redis: '' }), at: 'docker-compose.yml:2' },
      {
        name: 'compose: the health check is turned off',
        files: compose({ redis: 'image: bitnami/redis:7.2\nhealthcheck:\n  disable: true' }),
        at: 'docker-compose.yml:5',
      },
    ],
    good: [
      {
        name: 'a check that reads the reply',
        facts: {
          endpoints: {
            '127.0.0.1:6379': {
              containers: containers(
                exampleContainer({ healthCommand: ['CMD-SHELL', 'redis-cli -e ping | grep -qx PONG'] }),
              ),
            },
          },
        },
      },
      {
        name: 'compose: a check that reads the reply',
        files: compose({ redis: 'healthcheck:\n  test: ["CMD-SHELL", "redis-cli -e ping | grep -qx PONG"]' }),
      },
      {
        name: 'the image is built in the project, and may have a health check',
        files: compose({ redis: 'build: ./redis\ncommand: redis-server --port 6379' }),
      },
    ],
  },
});

/** The health check may need a password or TLS, or will need it once another fix is made: no standard line fits. */
const needsLogin = (server: ProgramView, { programs: all }: ProjectView): boolean =>
  !isKnown(server) ||
  ignoredPassword(server, all) !== null ||
  ['requirepass', 'aclfile', 'user', 'port', 'tls-port'].some((name) => server.setting(name) !== undefined) ||
  imageFamily(server) !== 'official';

const placeOfCheck = ({ healthCheck, place }: ProgramView): FilePlace => healthCheck?.place ?? place;
