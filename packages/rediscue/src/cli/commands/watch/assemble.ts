import { join, resolve } from 'node:path';
import { parseDuration } from '../../../common/duration.ts';
import { isRediscueError } from '../../../common/errors.ts';
import { channelsOfPerson } from '../../../config/channel-names.ts';
import { refuseNearMiss } from '../../../config/refuse-near-miss.ts';
import type { WatchSettings } from '../../../config/schema/index.ts';
import type { ScheduleSettings } from '../../../config/schema/watch-schedule.ts';
import { Agent } from '../../../watch/agent/agent.ts';
import { agentClock } from '../../../watch/agent/clock.ts';
import { prepareHome, takeAcknowledged } from '../../../watch/agent/home.ts';
import type { Surroundings } from '../../../watch/agent/options.ts';
import { Session } from '../../../watch/agent/session.ts';
import { type Shard, shardText } from '../../../watch/agent/shard.ts';
import { BackupDesk } from '../../../watch/backups/desk.ts';
import { Deployments } from '../../../watch/deployments/index.ts';
import type { News, OwnProblem } from '../../../watch/incidents/index.ts';
import { Logs } from '../../../watch/logs/index.ts';
import { type Around, aroundOf, channelsOf } from '../../../watch/notices/channels.ts';
import type { Notice } from '../../../watch/notices/notice.ts';
import { Notices } from '../../../watch/notices/queue.ts';
import { OnCall } from '../../../watch/on-call/index.ts';
import { AcknowledgeLinks } from '../../../watch/on-call/links.ts';
import { Rota } from '../../../watch/on-call/rota.ts';
import { Pauses } from '../../../watch/pauses/index.ts';
import type { ProcedureDesk } from '../../../watch/procedure/index.ts';
import { ReportDesk } from '../../../watch/reports/desk.ts';
import { ProjectRuns } from '../../../watch/runs/project-runs.ts';
import { scheduleOf } from '../../../watch/schedule/index.ts';
import { backupTasks } from '../../../watch/schedule/tasks.ts';
import { tokenIn } from '../../../watch/server/token.ts';
import { KeySamples } from '../../../watch/servers/key-sample.ts';
import { Silences } from '../../../watch/silences/index.ts';
import { openStore, type Store } from '../../../watch/store/index.ts';
import { notifiedEvent } from '../../../watch/timeline/notified.ts';
import type { World } from '../../command.ts';
import { pauseText, resumeText } from '../pause/show.ts';
import { journalOf } from './journal.ts';
import { BusyProblem, StoreProblem } from './own-problems.ts';
import { runsFor } from './runs.ts';
import { settingsOf } from './settings.ts';
import { stackLogs } from './stack-logs.ts';
import { withStandIn } from './stand-in.ts';

interface Request {
  project: string | undefined;
  targets: readonly string[];
  shard?: Shard | null;
  waitsForTarget?: boolean;
  onNews: (news: News) => void;
  log: (text: string) => void;
  moreProblems?: () => OwnProblem[];
}

/** Everything that watches, not yet started. */
export interface Assembled {
  agent: Agent;
  store: Store;
  notices: Notices;
  logs: Logs;
  pauses: Pauses;
  deployments: Deployments;
  schedule: ReturnType<typeof scheduleOf> | null;
  backups: BackupDesk;
  keySamples: KeySamples;
  reports: ReportDesk;
  /** Null: nobody is said to depend on Redis, and no procedure is followed. */
  procedure: ProcedureDesk | null;
  /** By which people acknowledge without a login; null: there are none. */
  links: AcknowledgeLinks | null;
  settings: WatchSettings;
  around: Around;
  /** The runbooks of the project, for pages. */
  runs: ProjectRuns;
  /** What else is wrong with the agent's own work. */
  problems: OwnProblem[];
  home: string;
  /** Ends all of it; what waits is kept. */
  end(): Promise<void>;
}

/** `surroundings` are the real ones, except in a simulation. */
export async function assemble(
  { project, targets, shard = null, waitsForTarget = false, onNews, log, moreProblems = () => [] }: Request,
  world: World,
  { session = withStandIn(new Session()), clock = agentClock, ...surroundings }: Partial<Surroundings> = {},
): Promise<Assembled> {
  const folder = resolve(world.folder, project ?? '.');
  const environment = Object.fromEntries(
    Object.entries(world.environment).filter((each): each is [string, string] => each[1] !== undefined),
  );
  const all = await settingsOf(session, { folder, environment });
  const settings = all.watch ?? {};
  for (const text of targets) refuseNearMiss(text, Object.keys(all.targets ?? {}));
  const around = aroundOf(folder, world);
  const home = await prepareHome(folder);
  const store = await openWhenFree(home, clock, log);
  const { quietHours = null, silences = [], every } = settings;
  const pauses = new Pauses({ home, store });
  await pauses.start();
  const silenced = new Silences(home);
  await silenced.start();
  const site = settings.url?.replace(/\/$/, '') ?? null;
  const people = settings.onCall?.rota ?? [];
  const links =
    site === null || people.length === 0
      ? null
      : new AcknowledgeLinks({ key: await tokenIn(join(home, 'token')), site, people });
  const rota = settings.onCall && new Rota(settings.onCall);
  const notices = new Notices({
    ...{ channels: channelsOf(settings.notify ?? [], around), journal: await journalOf(store), quietHours, log, clock },
    silences: () => [...silences, ...pauses.silences, ...silenced.current],
    ...(rota && { onCall: (at) => rota.at(at).order }),
    acknowledgeLink: (person, incident) => links?.make(person, incident, clock.now()) ?? null,
    onSent: (sent) => void store.addEvent(notifiedEvent(sent)).catch(() => undefined),
  });
  silenced.onChange = () => notices.reconsider();
  pauses.onChange = (begun, ended) => {
    notices.reconsider();
    for (const text of [...begun.map(pauseText), ...ended.map(resumeText)]) log(text);
  };
  /** What several agents would say alike. */
  const named = <T extends { headline: string }>(about: T): T =>
    shard === null ? about : { ...about, headline: `Shard ${shardText(shard)}: ${about.headline}` };
  const tell = (notice: Notice) => notices.tell(named(notice));
  const planned = settings.schedule && scheduleOfShard(settings.schedule, shard);
  const schedule =
    planned === undefined
      ? null
      : scheduleOf({
          settings: planned,
          project: all,
          folder,
          environment,
          memory: store,
          isPaused: (target) => pauses.includes(target),
          silence: (target) => silenced.during(target),
          tell,
          link: site,
          log,
          clock,
        });
  const automatic = runsFor({ folder, environment, settings, store, pauses, clock, log }, () => agent);
  const logs = new Logs({
    ...{ store, folder, environment, clock, others: () => stackLogs(folder) },
    seen: () => ({ diagnosis: agent.diagnosis, planned: [...agent.members].map(({ planned: each }) => each) }),
  });
  await logs.start();
  const recorded = resolve(folder, settings.deployments ?? 'deployments.jsonl');
  const deployments = new Deployments({ file: recorded, store, clock, log });
  await deployments.start();
  const backups = new BackupDesk({ folder, environment, tasks: backupTasks(settings.schedule, all, folder), log });
  const keySamples = new KeySamples({ folder, environment });
  const link = (id: string) => (site === null ? null : `${site}/incidents/${id}`);
  const procedure =
    settings.dependents === undefined && settings.procedure === undefined
      ? null
      : new (await import('../../../watch/procedure/index.ts')).ProcedureDesk({
          ...{ home, store, notices, clock, link, log, agent: () => agent },
          dependents: settings.dependents ?? {},
          procedure: settings.procedure ?? null,
          reports: resolve(folder, settings.procedure?.progress ?? '.rediscue/progress'),
          channelsOf: (person) => channelsOfPerson(person, settings.notify ?? []),
        });
  const problems: OwnProblem[] = [];
  const ownProblems = problemsOf(store, schedule, clock.now, () => agent);
  const agent: Agent = new Agent({
    ...{ folder, environment, session, clock, ...surroundings, store, notices, log },
    onNews: (news) => {
      reports.heard(news.incidents);
      onNews(news);
    },
    targets: targets.length > 0 ? targets : (settings.targets ?? []),
    shard,
    waitsForTarget,
    declared: Object.keys(all.targets ?? {}).length,
    everyMs: every === undefined ? null : parseDuration(every),
    savesCommands: settings.saveCommands ?? true,
    samples: settings.sample ?? false,
    // Several agents would all say the same of them.
    applications: shard === null || shard.number === 1 ? (settings.applications ?? []) : [],
    link,
    dependentsOn: (names) => procedure?.dependentsOn(names) ?? [],
    isPaused: (group) => pauses.includes(group),
    backups: () => backups.listing(),
    takeAcknowledged: () => takeAcknowledged(home),
    onCall: settings.onCall === undefined ? null : new OnCall(settings.onCall, notices),
    problems: () => [...problems, ...ownProblems(), ...automatic.problems(), ...moreProblems()].map(named),
  });
  const runs = new ProjectRuns({
    ...{ folder, environment, report: () => agent.diagnosis?.report ?? null },
    planned: () => [...agent.members].map(({ planned: each }) => each),
  });
  const reports = new ReportDesk({
    ...{ home, store, clock, tell, log },
    agent: () => agent,
    hasChannels: (settings.notify ?? []).length > 0,
    isFull: settings.procedure !== undefined,
    ...(rota && { onCall: (at) => rota.at(at).order[0] ?? null }),
    link,
  });
  await reports.start();
  await procedure?.start();
  const end = async () => {
    await procedure?.stop();
    await Promise.all([schedule?.stop(), backups.stop(), keySamples.stop()]);
    await automatic.stop();
    await Promise.all([logs.stop(), deployments.stop()]);
    await agent.stop();
    await reports.stop();
    await notices.stop();
    await pauses.stop();
    await silenced.stop();
    session.close();
    await store.close();
  };
  const own = { links, pauses, deployments, schedule, backups, keySamples, procedure, runs, reports, problems };
  return { agent, store, notices, logs, ...own, settings, around, home, end };
}

/** A reader that hangs can keep the file locked. Each attempt waits five seconds. */
async function openWhenFree(home: string, clock: Surroundings['clock'], log: Request['log']): Promise<Store> {
  for (let attempt = 1; ; attempt += 1)
    try {
      return await openStore(home, clock);
    } catch (error) {
      if (!isRediscueError(error) || error.code !== 'watch/data-locked' || attempt === 24) throw error;
      if (attempt === 1) log(`Waiting up to two minutes: ${error.message}.`);
    }
}

/** The first one runs what has to run once; each sends summaries of its own servers. */
const scheduleOfShard = ({ summary, timeZone, ...tasks }: ScheduleSettings, shard: Shard | null): ScheduleSettings => ({
  ...(shard === null || shard.number === 1 ? tasks : {}),
  ...(summary && { summary }),
  ...(timeZone && { timeZone }),
});

function problemsOf(store: Store, schedule: Assembled['schedule'], now: () => number, agent: () => Agent) {
  const [ofStore, ofProcess] = [new StoreProblem(), new BusyProblem()];
  return () => [
    ...ofProcess.at(now(), { servers: [...agent().members].length, isBehind: agent().isBehind }),
    ...ofStore.at(now(), store.state),
    ...(schedule?.problems() ?? []).map(({ task, ...problem }) => ({ id: task, ...problem })),
  ];
}
