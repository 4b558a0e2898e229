import { type Address, addressText } from '../../../../common/address.ts';
import { editDeclared, placeOf, sourceText } from '../declared/places.ts';
import { cite, defineCause, type EndpointView } from '../define.ts';
import { unconnected } from '../example-parts.ts';
import { administer, fix, keepSettings, useAddress } from '../fixes/index.ts';
import { endpointAt, hostOf, isUsable, portOf, refusesStale, roleOf, sourceOf } from '../live/index.ts';
import { learnedFrom, primaryAt, replicaAt } from '../topology-examples.ts';
import { replicasBehindService } from './behind-service.ts';

/** A replica may copy another replica, which refuses writes too. */
function primaryOf(at: EndpointView, seen = [at]): Address | undefined {
  const source = sourceOf(at);
  const next = source && endpointAt(at.target, source);
  return next && roleOf(next) === 'replica' && !seen.includes(next) ? primaryOf(next, [...seen, next]) : source;
}

export default defineCause({
  code: 'replication/write-to-replica',
  title: 'The application writes to a replica',
  meaning:
    'The server is a read-only copy of another one: reads work, but every write is refused with `-READONLY`. ' +
    'This often starts after a failover, when the address still points to the former primary.',
  detection:
    'A small test write is refused with `READONLY`, and the target is not declared for reads only. INFO and ' +
    'ROLE name the primary, which is checked too. With `--no-write`, INFO says that the replica is read-only. In ' +
    'Kubernetes, each pod behind the Service is asked for its role.',
  advice:
    'Point the application to the primary, or to Sentinel, which always knows it. If the primary is lost for ' +
    'good, promote this replica.',
  source: 'redis.io, "Redis replication", read-only replicas',
  needs: ['write'],
  detect: (at) => {
    const mixed = replicasBehindService(at);
    if (mixed) return mixed;
    const learned = at.get('learned');
    const meant = at.isEntry
      ? at.target.declared?.kind !== 'cluster'
      : learned?.from === 'sentinel' && learned.as === 'primary';
    const write = at.get('write');
    const isTried = write?.state !== 'not-asked';
    // A replica in a cluster redirects writes to its primary.
    const wouldRefuse = at.isEntry && at.info('slave_read_only') === '1' && at.info('cluster_enabled') !== '1';
    const isRefused = isTried ? write?.error === 'READONLY' : wouldRefuse;
    if (!meant || at.target.declared?.readOnly || !isRefused || refusesStale(at)) return null;
    const source = primaryOf(at);
    const primary = source && endpointAt(at.target, source);
    const to = source ? addressText(source) : undefined;
    const isAlive = primary && primary.get('speak')?.state === 'resp';
    const answers = primary && isUsable(primary) ? 'works' : "answers, but couldn't be checked";
    const state = to === undefined ? '' : ` Its primary ${to} ${isAlive ? answers : "doesn't answer"}.`;
    const link = at.info('master_link_status');
    // On one machine, only the port distinguishes the servers.
    const part = source && source.host === hostOf(at) ? 'port' : undefined;
    const isLost = isAlive === false && link !== 'up';
    const toPrimary =
      source && isAlive !== false
        ? useAddress(
            at.target,
            `Point ${sourceText(at.target, part)} to the primary ${to}`,
            { host: hostOf(at), port: portOf(at) ?? 0 },
            source,
          )
        : fix(`Point ${sourceText(at.target)} to the primary`, editDeclared(at.target));
    return {
      summary:
        `${at.subject} is a read-only replica${to && !primary ? ` of ${to}` : ''}, so it refuses your app's writes ` +
        `(READONLY).${primary ? state : ''}`,
      why: `a write to ${at.subject} is refused with READONLY${link ? `; its link to the primary is ${link}` : ''}`,
      evidence: [...(isTried ? (['write'] as const) : []), 'role', 'info', cite('role', primary)],
      where: placeOf(at.target, part),
      remedies: isLost
        ? [
            fix(
              'If the primary is lost for good, promote this replica. Writes that it did not copy are lost',
              [administer(at, 'REPLICAOF', 'NO', 'ONE'), keepSettings(at)],
              { runbook: 'promote-replica', isConditional: true },
            ),
            fix(`If a primary is running again, point ${sourceText(at.target)} to it`, editDeclared(at.target), {
              isConditional: true,
            }),
          ]
        : toPrimary,
    };
  },
  examples: {
    bad: [
      {
        name: 'the URL still names the former primary',
        facts: {
          endpoints: {
            '192.0.2.12:6379': replicaAt('192.0.2.12:6379', '192.0.2.11:6379', undefined, {
              facts: {
                write: {
                  state: 'refused',
                  step: 'set',
                  reply: "READONLY You can't write against a read only replica.",
                  error: 'READONLY',
                },
              },
            }),
            '192.0.2.11:6379': primaryAt('192.0.2.11:6379', learnedFrom('192.0.2.12:6379', 'primary', 'replication')),
          },
        },
      },
      {
        name: 'the primary is down',
        offers: 'If a primary is running again',
        facts: {
          endpoints: {
            '192.0.2.12:6379': replicaAt('192.0.2.12:6379', '192.0.2.11:6379', undefined, {
              info: { slave_read_only: '1', master_link_status: 'down' },
            }),
            '192.0.2.11:6379': {
              ...primaryAt('192.0.2.11:6379', learnedFrom('192.0.2.12:6379', 'primary', 'replication')),
              ...unconnected('refused', ['192.0.2.11']),
            },
          },
        },
      },
      {
        name: 'no test key may be written',
        facts: {
          endpoints: {
            '192.0.2.12:6379': replicaAt('192.0.2.12:6379', '192.0.2.11:6379', undefined, {
              info: { slave_read_only: '1' },
            }),
          },
        },
      },
    ],
    good: [
      {
        name: 'a read-only application on a replica',
        facts: {
          endpoints: {
            '192.0.2.12:6379': replicaAt('192.0.2.12:6379', '192.0.2.11:6379', undefined, {
              facts: {
                target: { readOnly: true },
                write: {
                  state: 'refused',
                  step: 'set',
                  reply: "READONLY You can't write against a read only replica.",
                  error: 'READONLY',
                },
              },
            }),
          },
        },
      },
      {
        name: 'a replica that accepts writes (`replica-read-only no`)',
        facts: {
          endpoints: {
            '192.0.2.12:6379': replicaAt('192.0.2.12:6379', '192.0.2.11:6379', undefined, {
              info: { slave_read_only: '0' },
              facts: { write: { state: 'ok' } },
            }),
          },
        },
      },
    ],
  },
});
