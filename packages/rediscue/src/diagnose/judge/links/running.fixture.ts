import { plainApp } from '../../../facts/apps/app-entry.ts';
import type { SurveyedApp } from '../../../facts/apps/surveyed-app.ts';
import type { AppLogEvent, Fact, Facts } from '../../../facts/index.ts';
import { decideExitCode } from '../../report/verdict/exit-code.ts';
import { verdictOf } from '../../report/verdict/index.ts';
import { filesOf } from '../../sources/files/files.fixture.ts';
import { factsOfFiles } from '../../targets/project/model.ts';
import { verdictOn } from '../../verdict.ts';
import { type EndpointExample, type ExampleFacts, exampleFacts, exampleNow } from '../causes/example-facts.ts';
import { event, withLog } from '../causes/examples/running-apps.ts';

const url = 'redis://redis:6379';
const [address, from] = ['172.18.0.3', '172.18.0.3:41002'];

export const compose = (image = 'shop:1', variables = `REDIS_URL: "${url}"`): string =>
  `services:\n  redis:\n    image: redis:8\n  web:\n    image: ${image}\n    environment: { ${variables} }\n`;

const sizes = { ageSeconds: 600, idleSeconds: 0, outputBufferBytes: 0, queryBufferBytes: 0, totalBytes: 0 };
const client = { id: 7, address: from, name: '', user: 'default', command: 'set', flags: 'N', library: '', ...sizes };

export const connected: Partial<SurveyedApp> = { connections: [{ from, to: '192.0.2.10:6379' }] };

/** A server that lists a connection of the app, and has refused this many of its commands. */
export const withClient = (
  refused = 0,
  more: Record<string, string> = {},
  others: readonly object[] = [],
): EndpointExample => ({
  clients: {
    value: { entries: [client, ...others.map((each) => ({ ...client, ...each }))], byAddress: [{ address, count: 1 }] },
  },
  info: { value: { cmdstat_set: `calls=${refused > 0 ? 0 : 90},usec=9,rejected_calls=${refused}`, ...more } },
});

export interface Situation {
  files?: Record<string, string>;
  /** What the check finds at `redis:6379`. */
  redis?: EndpointExample;
  /** What it finds for further URLs. */
  more?: Record<string, { endpoints: Record<string, EndpointExample> }>;
  /** Null: its container doesn't exist. */
  web?: Partial<SurveyedApp> | null;
  logs?: Partial<AppLogEvent> | Partial<AppLogEvent>[];
}

/** A compose project whose service `web` runs. */
export async function factsOf({ files, redis = {}, more, web = {}, logs }: Situation): Promise<Facts> {
  const container = { name: 'shop-web-1', runtime: 'docker', state: 'running' } as const;
  const running = { isSetToUseRedis: true, network: [address], connections: [], startedAt: '2026-11-20T09:00:00.000Z' };
  const events = [logs ?? []].flat().map((each) => event({ address: null, at: exampleNow, ...each }));
  const machine = web && {
    apps: { apps: [plainApp('container', container.name, { ...running, ...web })] },
    appContainers: { containers: [{ ...container, service: 'web', restartCount: 0, addresses: [address] }] },
    ...(logs && withLog(events, { from: 'container', container }).machine),
  };
  const example = { targets: { [url]: { endpoints: { 'redis:6379': redis } }, ...more }, machine: machine ?? {} };
  const live = exampleFacts(example as ExampleFacts);
  const read = await factsOfFiles(filesOf({ 'compose.yaml': compose(), ...files }));
  const checked = read.facts.map((fact): Fact => {
    if (fact.probe !== 'consumers' || !((fact.target ?? '') in example.targets)) return fact;
    const { consumers } = (fact as Fact<'consumers'>).data;
    return { ...fact, data: { consumers: consumers.map((each) => ({ ...each, looked: 'by-container-address' })) } };
  });
  const isDeclared = checked.some(({ probe, target }) => probe === 'target' && target === url);
  const all = [...checked, ...live.facts.filter(({ probe }) => probe !== 'target' || !isDeclared)];
  return { ...live, facts: all.map((fact, index) => ({ ...fact, id: `e${index}` })) };
}

export function judged(facts: Facts) {
  const report = verdictOn(facts, 0);
  return { ...report, links: report.links ?? [], ...verdictOf(report), exit: decideExitCode(report) };
}
