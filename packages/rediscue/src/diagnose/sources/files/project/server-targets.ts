import { buildTarget, parseTarget, partsOfTarget } from '../../../../redis/target/index.ts';
import type { Program } from '../reading.ts';
import { startsDirectly } from '../redis-conf/server-arguments.ts';
import type { DeclaredTarget } from './declared-target.ts';
import { kindOfProgram } from './kind-of-program.ts';
import type { ServerSettings } from './server-settings.ts';

/** Each plain Redis service of Compose as a target, with the password that its own settings give it. */
export function serverTargets(servers: ReadonlyMap<Program, ServerSettings>): DeclaredTarget[] {
  const services = [...servers].filter(([{ format, variant }]) => format === 'compose' && variant === null);
  // A group has one address for all of its servers.
  const isGroup = services.some(
    ([program, { conf }]) => kindOfProgram(program) === 'sentinel' || conf.setting('cluster-enabled') === 'yes',
  );
  return isGroup ? [] : services.flatMap(([program, settings]) => targetOf(program, settings) ?? []);
}

function targetOf(server: Program, { conf, isComplete }: ServerSettings): DeclaredTarget | null {
  // A script may give it another port, password or role.
  if (!isComplete || !startsDirectly(server)) return null;
  const { name, place, hostNetwork } = server;
  const port = Number(conf.setting('port') ?? 6379);
  const has = (directive: string): boolean => conf.lines(directive).length > 0;
  // A primary names its replicas. With several users, nothing says which one is meant.
  if (!(port > 0) || ['replicaof', 'slaveof', 'aclfile', 'user'].some(has)) return null;
  const password = conf.setting('requirepass') || null;
  const bare = parseTarget(`redis://${hostNetwork ? '127.0.0.1' : name}:${port}`, { kind: 'file', name: null, place });
  return {
    target: buildTarget({ ...partsOfTarget(bare), password }),
    consumers: [],
    isBesideApp: true,
    server,
    serverPassword: password ?? undefined,
    runs: 'container',
    variant: null,
    format: 'compose',
    hostNetwork,
    isLoginUnknown: false,
    askedPassword: null,
  };
}
