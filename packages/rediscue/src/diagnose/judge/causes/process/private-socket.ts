import { basename } from 'node:path/posix';
import type { CauseFinding, EndpointView } from '../define.ts';
import { dropIn, fix, keepingData, ownUnit, restart } from '../fixes/index.ts';
import { connectFailure, hurt, placeIn, sandboxAt } from '../live/index.ts';

/** The server has made its socket in a /tmp that only its unit sees. */
export function privateSocket(at: EndpointView): CauseFinding | null {
  const unit = ownUnit(at);
  const rule = unit && sandboxAt(unit, at.subject);
  if (!unit || rule?.is !== 'private' || !at.get('socket')?.isBound || connectFailure(at) !== 'no-socket') return null;
  const moved = `${unit.runtimeFolder ?? '/run/redis'}/${basename(at.subject)}`;
  return {
    ...hurt(at, 'critical'),
    summary: `Redis is running, but no app can see ${at.subject}: ${unit.name} has a ${rule.path} of its own.`,
    evidence: ['connect', 'unit', 'socket'],
    where: placeIn(unit, 'PrivateTmp'),
    remedies: [
      keepingData(
        at,
        'restart',
        fix('Turn `PrivateTmp` off, and restart the server', [
          dropIn(at, unit.name, 'tmp', 'PrivateTmp=no', `ReadWritePaths=${rule.path}`),
          restart(at),
        ]),
      ),
      fix(`Or use ${moved}, in \`unixsocket\` and in your app. That also works for an app with \`PrivateTmp\``),
    ],
  };
}
