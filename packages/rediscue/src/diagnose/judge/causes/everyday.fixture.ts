import { reportedFixes } from '../../report/build/fixes.ts';
import { filesOf } from '../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../targets/project/model.ts';
import { detectAll } from '../findings.ts';
import { projectView } from '../view.ts';
import type { Cause } from './define.ts';
import { type EndpointExample, type ExampleFacts, exampleFacts } from './example-facts.ts';
import { containers, exampleContainer, localClients } from './examples/parts.ts';
import { event, withLog } from './examples/running-apps.ts';

export const url = 'redis://redis:6379';
export const app = `  app:\n    image: shop:1\n    environment: { REDIS_URL: "${url}" }\n`;
export const withRedis = (image: string, more = '') => `  redis:\n    image: ${image}\n${more}${app}`;

/** What a cause finds in a running compose project with these services. */
export async function findingsOf(
  cause: Cause,
  services: string,
  redis: EndpointExample,
  machine: object = {},
  files = {},
) {
  const live = exampleFacts({ targets: { [url]: { endpoints: { 'redis:6379': redis } } }, machine } as ExampleFacts);
  const read = await factsOfFiles(filesOf({ 'compose.yaml': `services:\n${services}`, ...files }));
  const all = [...read.facts, ...live.facts.filter(({ probe }) => probe !== 'target')];
  const facts = { ...live, facts: all.map((fact, index) => ({ ...fact, id: `e${index}` })) };
  const { findings } = detectAll(facts, projectView(facts), [cause]);
  return findings.map(({ found }) => found);
}

/** The first fix of each finding. */
export const fixesOf = async (...project: Parameters<typeof findingsOf>) =>
  (await findingsOf(...project)).map(({ remedies }) => reportedFixes(remedies ?? [])[0]);

export const running = (over: Parameters<typeof exampleContainer>[0] = {}) => ({
  containers: containers(exampleContainer(over)),
  ...localClients,
});

export const appLogs = (over: Parameters<typeof event>[0]) => ({
  ...withLog([event(over)], {
    from: 'container',
    container: { name: 'shop-app-1', runtime: 'docker', state: 'running' },
  }).machine,
  appContainers: {
    containers: [{ name: 'shop-app-1', service: 'app', state: 'running', restartCount: 0, networks: ['shop_default'] }],
  },
});
export const missesName = appLogs({ kind: 'name-not-found', address: 'redis' });

export const withConfFile = (flags = '') =>
  withRedis('redis:8', `    command: redis-server /r.conf${flags}\n    volumes: ["./redis.conf:/r.conf"]\n`);
