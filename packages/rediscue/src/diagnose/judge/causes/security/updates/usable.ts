// Whether a flaw can be used on a server as it is set up. What wasn't seen to be on counts as off.
import type { Condition, Flaw } from '../../../../../facts/flaws/flaw.ts';
import { isAllowed } from '../../auth/acl-rules.ts';
import { isOpen } from '../../declared/server.ts';
import type { EndpointView, ProgramView } from '../../define.ts';
import { isSentinel } from '../../live/index.ts';

export interface SetUp {
  isSentinel: boolean;
  /** It asks for no password. */
  isOpen: boolean;
  has(condition: Condition): boolean;
  /** No user may run this command, for certain. */
  denies(command: string): boolean;
}

/** A Sentinel has no data and runs no scripts, so flaws that need a login are taken not to reach it. */
export const usableOn =
  (setUp: SetUp) =>
  ({ needs: { login, commands, only }, workaround }: Flaw): boolean => {
    // Other commands may lead to the same code, unless the makers say that denying these is enough.
    if ((setUp.isSentinel && login) || (workaround !== null && commands?.every(setUp.denies))) return false;
    return only === undefined || setUp.has(only);
  };

const isOn = (value: string | undefined): boolean => value !== undefined && !/^(0\D*|no|)$/i.test(value);
const settings = { tls: 'tls-port', cluster: 'cluster-enabled', 'maxmemory-clients': 'maxmemory-clients' } as const;
const isModule = (condition: Condition): condition is 'bf' | 'timeseries' =>
  condition === 'bf' || condition === 'timeseries';

export const liveSetUp = (at: EndpointView): SetUp => ({
  isSentinel: isSentinel(at),
  isOpen: at.get('auth')?.openWithoutLogin === true,
  has(condition) {
    if (isModule(condition)) return at.value('modules')?.some(({ name }) => name === condition) === true;
    if (condition === 'cluster') return at.info('cluster_enabled') === '1';
    // A proxy may end the TLS of a client.
    return isOn(at.config(settings[condition])) || (condition === 'tls' && hasTlsListener(at));
  },
  denies(command) {
    const acl = at.get('acl');
    if (acl?.users.state !== 'ok' || acl.usersLeftOut) return false;
    // Only the rules of the user who asks are known.
    const isAlone = acl.users.value.filter(({ enabled }) => enabled).length === 1;
    return isAlone && isAllowed(acl, 'command', command.toLowerCase().replace(' ', '|')) === false;
  },
});

const hasTlsListener = (at: EndpointView): boolean =>
  Object.entries(at.value('info') ?? {}).some(
    ([field, value]) => /^listener\d/.test(field) && /^name=tls,/.test(value),
  );

/** From Redis 8, the official image loads its modules. */
export const declaredSetUp = (server: ProgramView): SetUp => ({
  isSentinel: server.kind === 'sentinel',
  isOpen: isOpen(server),
  has: (condition) => isModule(condition) || isOn(server.setting(settings[condition])),
  denies: () => false,
});
