import { placeOf, sourceText } from '../declared/places.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { correct, fix, patch } from '../fixes/index.ts';
import { hurt, portOf } from '../live/index.ts';

/**
 * In a cluster: the Service doesn't have the port, or forwards it to a port that its pods refuse while they answer on
 * another.
 */
export function wrongInCluster(at: EndpointView): CauseFinding | null {
  const cluster = at.get('kubernetes');
  if (!cluster?.service || !at.isEntry) return null;
  const { name, place, ports, targetPort, headless } = cluster.service;
  const port = portOf(at);
  if (cluster.leads === 'no-port') {
    // Another one may be that of an exporter.
    const usual = at.target.declared?.kind === 'sentinel' ? 26379 : 6379;
    const right = ports.length === 1 ? ports[0] : ports.find((each) => each === usual);
    return {
      ...hurt(at, 'critical'),
      summary:
        `${sourceText(at.target, 'port')} has port ${port} of the Service ${name}, which has ` +
        `${ports.length === 1 ? 'only port' : 'the ports'} ${ports.join(', ')}.`,
      why: `the Service ${name} has no port ${port}`,
      evidence: ['kubernetes', 'target'],
      where: [placeOf(at.target), place],
      remedies: correct(
        at.target,
        right === undefined ? 'Use the one of these ports that leads to Redis' : `Use port ${right}`,
        {
          part: 'port',
          from: port,
          ...(ports.length === 1 && { to: right ?? null }),
        },
      ),
    };
  }
  if (cluster.otherPort === null) return null;
  const path = `/spec/ports/${ports.indexOf(port ?? 0)}/targetPort`;
  const change = { op: 'replace', path, value: cluster.otherPort };
  return {
    ...hurt(at, 'critical'),
    summary: headless
      ? `Port ${port} of ${name} goes directly to its pods, which refuse it; they listen on ${cluster.otherPort}.`
      : `The Service ${name} sends port ${port} to port ${targetPort} of its pods, which refuse it; they listen on ` +
        `${cluster.otherPort}.`,
    why: `the pods of ${name} listen on ${cluster.otherPort}`,
    evidence: ['kubernetes', 'connect'],
    where: headless ? placeOf(at.target) : place,
    remedies: headless
      ? correct(at.target, `Use port ${cluster.otherPort}`, { part: 'port', from: port, to: cluster.otherPort })
      : fix(`Set targetPort of ${name} to ${cluster.otherPort}`, patch(cluster, `service/${name}`, [change])),
  };
}
