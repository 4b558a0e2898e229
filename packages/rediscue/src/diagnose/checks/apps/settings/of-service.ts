// Tries a service's settings as far as that is safe: it connects only to this machine, and sends nothing.
import { connect } from 'node:net';
import { isRoot } from '../../../../common/os/root.ts';
import { acceptsAddress, isOwnMachine, plainAddress } from '../../../../common/own-machine.ts';
import type { FoundSetting, SettingsOfApp, Tried } from '../../../../facts/found-settings.ts';
import type { RunningServer } from '../../../../facts/survey.ts';
import type { Unit } from '../../../../facts/unit.ts';
import type { ValueSetting } from '../../../sources/files/by-value/settings.ts';
import type { Value } from '../../../sources/files/by-value/values.ts';
import type { ProbeContext } from '../../../sources/probes/context.ts';
import { socketOfService } from '../../../sources/probes/host/socket-fact.ts';
import { addressesOf, unixInodes } from '../../../sources/probes/host/sockets.ts';
import { LocalFiles } from '../../../sources/probes/services/local-files.ts';
import { resolveHost } from '../../../sources/probes/wire/resolve.ts';
import type { FoundApp } from '../../../survey/apps/app.ts';
import { type Candidate, type Checked, candidatesFor } from './server.ts';
import { nothing } from './surroundings.ts';

type Setting = ValueSetting<Value>;
type Reach = Omit<Tried, 'login' | 'part'>;

const [lookupMs, connectMs] = [600, 300];
const maxSettings = 20;
const shownFiles = 3;

const leadingTo = (fitting: readonly RunningServer[]): Reach | null => {
  const server = fitting.find(({ state }) => state === 'running') ?? fitting[0];
  return server ? { reach: server.state === 'running' ? 'server' : 'stopped-server', server: server.name } : null;
};

function overSocket(path: string, unit: Unit, servers: readonly RunningServer[]): Reach {
  const known = leadingTo(servers.filter(({ socket }) => socket?.replace(/^\/var\/run\//, '/run/') === path));
  // It may be in the service's own view of the files.
  const isMissing = unixInodes(path).length === 0 && !unit.sandbox.some((each) => each.setting.startsWith('Bind'));
  if (known === null)
    return { reach: isMissing && !new LocalFiles(0).find(path) ? 'no-socket' : 'unknown', server: null };
  const socket = known.reach === 'server' ? socketOfService(path, unit) : undefined;
  return socket ? { ...known, reach: 'closed-socket', socket } : known;
}

const isRefused = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, timeout: connectMs });
    const end = (error?: NodeJS.ErrnoException) => {
      socket.destroy();
      resolve(error?.code === 'ECONNREFUSED' || error?.code === 'EADDRNOTAVAIL');
    };
    socket.once('connect', end).once('timeout', end).once('error', end);
  });

async function overTcp(
  host: string,
  port: number,
  servers: readonly RunningServer[],
  context: ProbeContext,
): Promise<Reach> {
  const { state, addresses } = await resolveHost(host, (ms) => context.limit(Math.min(ms, lookupMs)), context.signal);
  const failures: Partial<Record<typeof state, Tried['reach']>> = {
    'not-found': 'no-name',
    'resolver-failed': 'no-resolver',
  };
  if (addresses.length === 0) return { reach: failures[state] ?? 'unknown', server: null };
  const [ips, own] = [addresses.map(({ address }) => plainAddress(address)), addressesOf('self')];
  if (!ips.every((ip) => isOwnMachine(ip) || own.has(ip))) return { reach: 'other-machine', server: null };
  const accepts = ({ listeners }: RunningServer) =>
    listeners.some((each) => each.port === port && ips.some((ip) => acceptsAddress(each.address, ip)));
  const known = leadingTo(servers.filter(accepts));
  if (known?.reach === 'server') return known;
  const areRefused = await Promise.all(ips.map((ip) => isRefused(ip, port)));
  // A proxy or a tunnel may listen there.
  return areRefused.includes(false)
    ? { reach: 'unknown', server: null }
    : (known ?? { reach: 'closed-port', server: null });
}

/** Formats differ in their escapes and comments, and a program may fill in a name or read a file. */
const isPlain = (password: string): boolean =>
  /^[\w+=.!*^~-][\w+/=.!*^~-]*$/.test(password) && !/^[A-Z]+(?:_[A-Z]+)+$/.test(password);

/** Null: it isn't known. */
function isServers(password: Setting['password'], server: Candidate | undefined): boolean | null {
  const known = server?.passwords.get(password?.user ?? 'default');
  if (known === undefined || password?.text == null) return null;
  return password.text === known || (isPlain(password.text) && isPlain(known) ? false : null);
}

function loginOf(password: Setting['password'], server: Candidate | undefined): Tried['login'] {
  const { hasPassword = null } = server?.fact ?? {};
  if (hasPassword === null) return 'unknown';
  if (password === null) return hasPassword ? 'missing' : 'right';
  // The default user of a server without a password takes any, if it is named.
  if (!hasPassword)
    return password.user === null && password.text !== null && isPlain(password.text) ? 'unwanted' : 'unknown';
  const isRight = isServers(password, server);
  return isRight === null ? 'unknown' : (isRight && 'right') || 'wrong';
}

export async function settingsOfService(
  { fact, searched }: FoundApp,
  checked: Checked,
  context: ProbeContext,
): Promise<SettingsOfApp> {
  if (searched === undefined) throw new Error(`the settings of ${fact.name} weren't searched`);
  const { settings, files, unit, mayUseTls } = searched;
  const servers = checked.servers.map((each) => each.fact).filter(({ mode }) => mode !== 'sentinel');
  const candidates = candidatesFor({ ...nothing, app: fact.name, variables: null, mayUseSocket: true }, checked);
  const addressed = settings.filter(({ host }) => host !== null);
  // Its log and its connections may say otherwise, and only root sees those.
  const isHidden = fact.connections === null && !isRoot();
  // Variables and arguments outrank files.
  const given = addressed.filter(({ of }) => of.source !== 'file');
  const apart = settings.find(({ host }) => host === null)?.password ?? null;
  const found = (given.length > 0 ? given : addressed)
    .slice(0, maxSettings)
    .map(async (setting): Promise<FoundSetting> => {
      const { of, usesTls } = setting;
      const [host, port, password] = [setting.host ?? '', setting.port?.number ?? null, setting.password ?? apart];
      const reach = host.startsWith('/')
        ? overSocket(host, unit, servers)
        : await overTcp(host, port ?? 6379, servers, context);
      const server = candidates.find(({ surveyed }) => surveyed === reach.server);
      const isOfPort = reach.reach === 'closed-port' && !candidates.some(({ fact }) => fact.port === (port ?? 6379));
      const named = (isOfPort && setting.port?.of) || of;
      const [place = null] = named.places;
      const whole = setting.form === 'host' ? 'host' : 'address';
      const login = loginOf(password, server);
      const changedMs = files.find(({ path }) => path === place?.file)?.stats.mtimeMs ?? 0;
      // systemd shows whole seconds.
      const isUnloaded =
        of.source === 'file'
          ? changedMs > Date.parse(fact.startedAt ?? '') + 1000
          : of.declared?.value != null && of.declared.value !== of.value;
      return {
        ...{
          name: named.name,
          source: of.source,
          place,
          host,
          port,
          isCertain: true,
          hostAt: null,
          portAt: null,
        },
        password: password && {
          ...{ name: password.of.name, place: password.of.places[0] ?? null },
          isServers: isServers(password, server ?? (candidates.length === 1 ? candidates[0] : undefined)),
        },
        ...(isUnloaded && { isUnloaded }),
        tried: {
          ...reach,
          part: named === of ? whole : 'port',
          login: usesTls || mayUseTls || (isHidden && login === 'right') ? 'unknown' : login,
        },
      };
    });
  const tried = await Promise.all(found);
  const meant = candidates.find(({ surveyed }) => tried.some((each) => each.tried?.server === surveyed));
  const isElsewhere = tried.some((each) => each.tried?.reach === 'other-machine');
  return {
    ...{ app: fact.name, program: null, hasOwnNetwork: false, settings: tried },
    searched: {
      ...{ variables: true, arguments: true, isCutShort: false },
      files: files.slice(0, shownFiles).map(({ path }) => path),
      moreFiles: Math.max(0, files.length - shownFiles),
    },
    server: (meant ?? (isElsewhere ? undefined : candidates[0]))?.fact ?? null,
  };
}
