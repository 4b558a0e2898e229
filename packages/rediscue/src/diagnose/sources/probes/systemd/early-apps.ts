import { ownAddresses } from '../host/is-local.ts';
import { askSystemd, type RedisUnit } from './units.ts';

const properties =
  '--property=Id,Names,ActiveState,After,ExecMainStatus,ExecMainStartTimestampMonotonic,' +
  'ExecMainExitTimestampMonotonic,ActiveEnterTimestampMonotonic';
/** A large snapshot takes minutes to load. An app that failed earlier had another reason. */
const togetherMicros = 600e6;
/** An app that has run for longer didn't fail at its start. */
const startMicros = 120e6;

/** The failed services that use this server, don't wait for it, and exited before it was ready. */
export async function earlyApps({ unit, port, socket }: RedisUnit, signal: AbortSignal): Promise<string[]> {
  if (unit.state !== 'running' || unit.isUser) return [];
  const hosts = ['localhost', ...ownAddresses()];
  const apps = (await import('./app-units.ts'))
    .appUnits()
    .filter(({ targets }) =>
      targets.some(({ fact: { path, addresses } }) =>
        path === null ? addresses.some((at) => at.port === port && hosts.includes(at.host)) : path === socket,
      ),
    );
  if (apps.length === 0) return [];
  const names = [unit, ...apps].map(({ name }) => name);
  return earlyAppsIn((await askSystemd(['systemctl', 'show', properties, '--', ...names], signal)).stdout);
}

/** `shown`: the server's unit, and then those of the apps. */
export function earlyAppsIn(shown: string): string[] {
  const [server = '', ...apps] = shown.split('\n\n');
  const value = (text: string, name: string) => new RegExp(`^${name}=(.*)`, 'm').exec(text)?.[1] ?? '';
  const names = value(server, 'Names').split(' ');
  const ready = Number(value(server, 'ActiveEnterTimestampMonotonic'));
  return apps.flatMap((app) => {
    const exited = Number(value(app, 'ExecMainExitTimestampMonotonic'));
    const after = value(app, 'After').split(' ');
    const isEarly = exited > 0 && exited < ready && ready - exited < togetherMicros;
    const isAtStart = exited - Number(value(app, 'ExecMainStartTimestampMonotonic')) < startMicros;
    // Many apps exit with 143 when somebody stops them.
    const isFailed = value(app, 'ActiveState') === 'failed' && isAtStart && value(app, 'ExecMainStatus') !== '143';
    return isFailed && isEarly && !after.some((name) => names.includes(name)) ? value(app, 'Id') : [];
  });
}
