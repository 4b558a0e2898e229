import { addressText } from '../../../common/network/address.ts';
import { bytes } from '../../../common/text/bytes.ts';
import { milliseconds, place, plural } from '../../../common/text/layout.ts';
import { type Describers, list, quoted } from './words.ts';

const portText = ({ inside, outside }: { inside: number; outside: number | null }): string =>
  outside === null ? String(inside) : `${outside}:${inside}`;

const unsupervised = (isWanted: boolean): string => (isWanted ? 'no supervisor runs' : 'stopped by rediscue down');

function loginText(login: string): string {
  if (login === 'open') return '';
  return login === 'not-tried' ? ' and needs credentials' : ` (login ${login})`;
}

/** The machine, the project, and everything else around a server. */
export const environment = {
  process: (data) => `process ${data.pid} (${data.name}) in state ${data.state}`,
  package: ({ names, installed, running, update }) =>
    list([
      `${names.join(', ')} ${installed} is installed`,
      running !== installed && `the server still runs ${running ?? 'an earlier one'}`,
      update === null ? 'the package lists have no update' : update && `${update.version} waits`,
    ]),
  listeners: (data) =>
    list(
      data.onPort.map(
        ({ address, port, name, pid }) =>
          `${name ?? 'a process'}${pid === null ? '' : ` (${pid})`} listens on ${addressText({ host: address, port })}`,
      ),
    ) || 'nothing listens on the port',
  configFile: (data) =>
    list([
      data.file,
      !data.readable && 'not readable',
      data.writable === false && 'not writable',
      ...data.problems.map(({ place: at, reason }) => `${place(at)}: ${reason}`),
    ]),
  log: (data) => `${data.file}: ${quoted(data.events.at(-1)?.text ?? null) ?? data.ended}`,
  data: (data) =>
    list([
      data.directory,
      data.state !== 'ok' && data.state,
      data.writableByServer === false && 'not writable for the server',
      data.freeBytes !== null && `${bytes(data.freeBytes)} free`,
      data.nextSnapshot?.likelyBytes != null && `about ${bytes(data.nextSnapshot.likelyBytes)} for the next snapshot`,
      data.snapshot && data.snapshot.state !== 'ok' && `${data.snapshot.file} ${data.snapshot.state}`,
    ]),
  cgroup: (data) =>
    list([
      data.memoryLimitBytes !== null && `memory limit ${bytes(data.memoryLimitBytes)}`,
      data.oomKills ? `${plural(data.oomKills, 'process', 'processes')} killed for lack of memory` : null,
      data.cpuQuotaCores !== null && `${data.cpuQuotaCores} cores`,
    ]),
  cpu: (data) =>
    data.mainThreadShare === null
      ? null
      : `main thread ${Math.round(data.mainThreadShare * 100)} % of a core over ${milliseconds(data.windowMs)}`,
  kernel: (data) =>
    list([
      data.overcommitMemory !== null && `overcommit_memory ${data.overcommitMemory}`,
      data.transparentHugePages && `transparent huge pages ${data.transparentHugePages}`,
      data.memoryAvailableBytes !== null && `${bytes(data.memoryAvailableBytes)} of memory available`,
    ]),
  unit: ({ name, state, restarts, lastStop }) =>
    `${name} is ${state}, restarts: ${restarts}${lastStop ? `, last result: ${lastStop.result}` : ''}`,
  socket: ({ user, obstacle }) => `for ${user}: ${obstacle ? `${obstacle.at} is ${obstacle.kind}` : 'open'}`,
  ownStack: ({ host, ports, isWanted, isSupervised }) =>
    `your stack on ${host}, ports ${ports.join(', ')}: ${isSupervised ? 'supervised' : unsupervised(isWanted)}`,
  renderedStack: ({ runner, proxy }) =>
    list([
      `a rendered stack (${runner})`,
      proxy ? `proxy ${proxy.name}: ${proxy.state}` : 'no proxy',
      proxy?.primary !== undefined && `leads to ${proxy.primary ?? 'no primary'}`,
    ]),
  watchers: ({ sentinels }) => `Sentinels are connected${sentinels.length > 0 ? `: ${sentinels.join(', ')}` : ''}`,
  expected: (data) => list(data.by.map(({ kind, place: at }) => `${kind} ${place(at)}`)),
  program: (data) =>
    list([
      `${place(data.place)} starts ${data.name}`,
      data.image?.value,
      data.kind === 'application' ? null : data.kind,
      data.ports.length > 0 && `ports ${data.ports.map(portText).join(' ')}`,
    ]),
  dangling: (data) =>
    list(data.names.map(({ kind, name, by, place: at }) => `${place(at)}: ${by} names the ${kind} ${name}`)),
  objects: (data) => list(data.objects.slice(0, 6).map(({ kind, name, place: at }) => `${place(at)}: ${kind} ${name}`)),
  consumers: (data) =>
    list(
      data.consumers.map(
        ({ name, runs, server }) => `${name} (on the ${runs})${server ? ` connects to ${server.program}` : ''}`,
      ),
    ),
  app: ({ looks }) =>
    list(
      looks.map(({ url, state, status, ms, close, body }) => {
        const answer = status === null ? state : `answers ${status}`;
        const outcome = close === null ? answer : `is closed with ${close.code}`;
        return list([`${url} ${outcome} after ${milliseconds(ms)}`, quoted(close?.reason ?? body)], ': ');
      }),
    ),
  observed: ({ run, connections }) => {
    const total = connections.reduce((sum, { count }) => sum + count, 0);
    return `${plural(total, 'connection')} to Redis in ${milliseconds(run.durationMs)}`;
  },
  appContainers: ({ containers }) => list(containers.map(({ name, service, state }) => `${name ?? service}: ${state}`)),
  appTrace: ({ connections }) =>
    list([
      ...new Set(connections.flatMap(({ lines }) => lines.map((line) => `the address is in ${place(line.place)}`))),
    ]),
  foundSettings: ({ apps }) =>
    list([...new Set(apps.flatMap(({ settings }) => settings.map(({ name }) => name)))]) || 'no setting for Redis',
  loggedAddresses: ({ addresses }) =>
    list(
      addresses.map(({ address, ping, lines }) => {
        const places = lines?.map(({ place: { file, line } }) => `${file}:${line}`).join(', ');
        const written = places === undefined ? 'not searched for' : `in ${places || 'no file'}`;
        return `${address} (${ping === null ? 'not contacted' : `PING: ${ping}`}; ${written})`;
      }),
    ),
  foundLogs: ({ logs, failedServices = [] }) =>
    [
      ...logs.flatMap(({ log }) => log.events.map(({ at, text }) => `${log.file} at ${at}: ${quoted(text)}`)),
      ...failedServices.map(({ name, atMs }) => `${name} failed at ${new Date(atMs).toISOString()}`),
    ].join('; '),
  appLog: ({ file, lines, events }) =>
    list([
      `${file === '-' ? 'standard input' : file}, ${lines} lines`,
      ...events
        .slice(-4)
        .map(
          ({ kind, lastLine, count, text, isOver, deploy }) =>
            `${kind}${lastLine === null ? '' : ` in line ${lastLine}`}${count > 1 ? ` (${count} times)` : ''}` +
            `${isOver ? `, ${deploy ? 'before a deploy' : 'over since'}` : ''}: ${quoted(text)}`,
        ),
    ]),
  hostedLogs: ({ logs }) =>
    list(
      logs.flatMap(({ app, log: { file, lines, events } }) => [
        `${file} (${app.revision}), ${plural(lines, 'line')}`,
        ...events
          .filter(({ isRedis }) => isRedis)
          .slice(-4)
          .map(({ kind, at, text, isOver }) => `${kind} at ${at}${isOver ? ', over since' : ''}: ${quoted(text)}`),
      ]),
    ),
  neighbours: ({ neighbours }) =>
    list(neighbours.map(({ kind, address, state, reply }) => list([`${kind} at ${address}: ${state}`, quoted(reply)]))),
  localReplicas: ({ replicas }) => `replicas on this machine: ${replicas.map(({ subject }) => subject).join(', ')}`,
  elsewhere: (data) =>
    list(
      data.candidates.map(
        ({ host, port, login }) => `Redis answers on ${addressText({ host, port })}${loginText(login)}`,
      ),
    ),
  runningApps: ({ apps }) =>
    apps
      .map(
        ({ program, pid, connections }) =>
          `${program} (PID ${pid}): ${plural(connections.length, 'connection')} to Redis`,
      )
      .join('; ') || 'no process could be read',
  waits: ({ windowMs, timeOuts, servers }) =>
    list([
      `${plural(timeOuts.length, 'time-out')} in ${milliseconds(windowMs)}`,
      ...servers.map(
        ({ server, ping, unread, unacknowledged, unanswered }) =>
          `${server}: ${ping ? `worst of ${plural(ping.count, 'PING')} ${milliseconds(ping.worstMs)}` : 'no PING'}, ` +
          `${unread.length} unread, ${unacknowledged.length} unacknowledged, ${unanswered.length} unanswered`,
      ),
    ]),
  history: ({ incidents }) => `incidents of \`rediscue watch\`: ${incidents.map(({ id }) => id).join(', ') || 'none'}`,
  unfinishedRuns: ({ runs }) => `runs without an end: ${runs.map(({ id }) => id).join(', ')}`,
  switchedOff: ({ since }) => `Redis is switched off in the application since ${since}`,
  apps: ({ apps }) => plural(apps.length, 'app'),
  setUp: ({ others }) => `${plural(others.length, 'target')} of other set-ups`,
  schedules: ({ schedules }) => list(schedules.map(({ name }) => name)) || 'no cron job or timer starts a worker',
  survey: ({ servers }) => plural(servers.length, 'server'),
  otherStores: ({ stores }) =>
    list(
      stores.map(
        ({ store, unreadable, damaged }) => `${store}: ${unreadable ?? plural(damaged.length, 'damaged one')}`,
      ),
    ),
  backups: ({ store, unreadable, newest, proven, failure, damaged }) =>
    list([
      store,
      unreadable,
      newest && `newest of ${newest.at}`,
      proven && `last verified ${proven.at}`,
      failure && `failed at ${failure.at}`,
      damaged.length > 0 ? plural(damaged.length, 'damaged one') : null,
    ]),
  cloud: ({ instances, services, connectors, secrets, refusals }) =>
    list([
      ...instances.map(
        ({ product, name, status, place: at }) =>
          `${product} ${name}${status === null ? '' : ` is ${status}`} (${place(at)})`,
      ),
      ...services.map(
        ({ product, name, latest, serving }) =>
          `${product} ${name}${serving.length > 0 ? ` serves ${serving.map((each) => each.name).join(', ')}` : ''}` +
          `${latest === null ? '' : `, latest ${latest}`}`,
      ),
      ...connectors.map(({ name, status }) => `connector ${name}${status === null ? '' : ` is ${status}`}`),
      ...secrets.map(
        ({ name, state, versions }) =>
          `secret ${name} ${state}${versions[0] ? `, version ${versions[0].version} ${versions[0].state}` : ''}`,
      ),
      ...refusals.map(({ message }) => message),
    ]),
  appPods: ({ apps }) =>
    list(
      apps.flatMap(({ workload, pods, settings, namesBlockedBy }) => [
        `${workload.kind} ${workload.name}`,
        ...pods.slice(0, 3).map(({ name, startedAt }) => `pod ${name} ${startedAt ? `since ${startedAt}` : 'is down'}`),
        ...settings.map(
          ({ name, store }) => store && `${name} from ${store.kind} ${store.name}, last written ${store.changedAt}`,
        ),
        ...namesBlockedBy.map(({ policy }) => `NetworkPolicy ${policy} denies DNS`),
      ]),
    ),
  kubernetes: ({ namespace, leads, service, pods, denials }) =>
    list([
      service === null ? null : `Service ${service.name} of ${namespace}`,
      leads === 'no-service' && `no such Service in ${namespace}`,
      leads === 'no-pods' && `selects no pod (${service?.selector})`,
      leads === 'no-port' && `has ports ${service?.ports.join(', ')}`,
      ...pods.map(
        ({ name, ready, state }) =>
          `pod ${name} ${ready ? 'ready' : 'not ready'}${state === 'refused' ? ', refuses' : ''}`,
      ),
      ...denials.map(({ policy, direction }) => `NetworkPolicy ${policy} denies ${direction}`),
    ]),
  containers: (data) =>
    list(
      data.containers.map(
        ({ name, state, exitCode }) => `container ${name} ${state}${exitCode ? ` (exit ${exitCode})` : ''}`,
      ),
    ),
} satisfies Partial<Describers>;
