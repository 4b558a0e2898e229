import { z } from 'zod';
import * as app from './apps/app.ts';
import { AppContainersFact } from './apps/app-containers.ts';
import { AppTraceFact } from './apps/app-trace.ts';
import { FoundSettingsFact } from './apps/found-settings.ts';
import { ObservedFact } from './apps/observed.ts';
import { RunningAppsFact } from './apps/running-apps.ts';
import { AppsFact } from './apps/surveyed-app.ts';
import { asSavedToday, withNoteFields } from './diagnosis/earlier-facts.ts';
import { factWithoutTokens } from './diagnosis/without-tokens.ts';
import { CheckedFrom } from './hosting/checked-from.ts';
import { CloudFact } from './hosting/cloud.ts';
import { ContainerFact } from './hosting/containers.ts';
import * as host from './hosting/host.ts';
import * as kubernetes from './hosting/kubernetes.ts';
import { PackageFact } from './hosting/package.ts';
import * as place from './hosting/place.ts';
import { SurveyFact } from './hosting/survey.ts';
import { SocketFact, UnitFact } from './hosting/unit.ts';
import { BackupsFact, OtherStoresFact } from './own/backups.ts';
import { RenderedStackFact } from './own/rendered-stack.ts';
import { UnfinishedRunsFact } from './own/runs.ts';
import { ObjectsFact } from './project/objects.ts';
import * as project from './project/project.ts';
import { SetUpFact } from './project/set-up.ts';
import { QueuesFact, SchedulesFact } from './queues/queues.ts';
import { HistoryFact } from './servers/harm.ts';
import * as server from './servers/server.ts';
import { WatchersFact } from './servers/server.ts';
import { TrafficFact } from './servers/traffic.ts';
import { WaitsFact } from './servers/waits.ts';
import * as wire from './servers/wire.ts';
import type { CommandResult } from './shared.ts';
import { NotChecked } from './shared.ts';
import { RivalsFact, TargetFact } from './targets/target.ts';

/** Everything that can be known, by the name of the probe that gathers it. The one list of probe names. */
export const factSchemas = {
  target: TargetFact,
  rivals: RivalsFact,
  learned: server.LearnedFact,
  resolve: wire.ResolveFact,
  connect: wire.ConnectFact,
  tls: wire.TlsFact,
  speak: wire.SpeakFact,
  place: place.PlaceFact,
  auth: wire.AuthFact,
  select: wire.SelectFact,
  write: wire.WriteFact,
  ping: wire.PingFact,
  pings: wire.PingsFact,
  stall: wire.StallFact,
  info: server.InfoFact,
  rates: server.RatesFact,
  traffic: TrafficFact,
  config: server.ConfigFact,
  acl: server.AclFact,
  clients: server.ClientsFact,
  slowlog: server.SlowlogFact,
  latency: server.LatencyFact,
  memory: server.MemoryStatsFact,
  modules: server.ModulesFact,
  channels: server.ChannelsFact,
  role: server.RoleFact,
  script: server.ScriptFact,
  keys: server.KeysFact,
  queues: QueuesFact,
  cluster: server.ClusterFact,
  clusterViews: server.ClusterViewsFact,
  sentinel: server.SentinelFact,
  watchers: WatchersFact,
  process: host.ProcessFact,
  package: PackageFact,
  listeners: host.ListenersFact,
  configFile: host.ConfigFileFact,
  log: host.LogFact,
  data: host.DataFact,
  cgroup: host.CgroupFact,
  cpu: host.CpuFact,
  kernel: host.KernelFact,
  expected: host.ExpectedFact,
  unit: UnitFact,
  socket: SocketFact,
  ownStack: host.OwnStackFact,
  renderedStack: RenderedStackFact,
  containers: ContainerFact,
  elsewhere: host.ElsewhereFact,
  localReplicas: host.LocalReplicasFact,
  kubernetes: kubernetes.KubernetesFact,
  appPods: kubernetes.AppPodsFact,
  app: app.AppFact,
  neighbours: app.NeighboursFact,
  appLog: app.AppLogFact,
  foundLogs: app.FoundLogsFact,
  loggedAddresses: app.LoggedAddressesFact,
  foundSettings: FoundSettingsFact,
  hostedLogs: app.HostedLogsFact,
  observed: ObservedFact,
  appTrace: AppTraceFact,
  appContainers: AppContainersFact,
  runningApps: RunningAppsFact,
  waits: WaitsFact,
  survey: SurveyFact,
  apps: AppsFact,
  schedules: SchedulesFact,
  setUp: SetUpFact,
  switchedOff: app.SwitchedOffFact,
  unfinishedRuns: UnfinishedRunsFact,
  history: HistoryFact,
  program: project.ProgramFact,
  dangling: project.DanglingFact,
  objects: ObjectsFact,
  consumers: project.ConsumersFact,
  cloud: CloudFact,
  backups: BackupsFact,
  otherStores: OtherStoresFact,
} as const;

export type ProbeName = keyof typeof factSchemas;
export type FactData<K extends ProbeName> = z.infer<(typeof factSchemas)[K]>;

/** Probes whose data is an answer of the server that may also be refused. */
export type AskedProbe = { [K in ProbeName]: FactData<K> extends CommandResult<unknown> ? K : never }[ProbeName];
export type Answer<K extends AskedProbe> = Extract<FactData<K>, { state: 'ok' }> extends { value: infer V } ? V : never;

/** One gathered fact; it is the evidence that reports cite. */
export interface Fact<K extends ProbeName = ProbeName> {
  id: string;
  probe: K;
  /** The endpoint (`host:port` or a socket's path), or `this machine`. */
  subject: string;
  /** Name of the target for which it was gathered; null for the machine. */
  target: string | null;
  at: string;
  durationMs: number;
  data: FactData<K>;
}

const names = Object.keys(factSchemas) as [ProbeName, ...ProbeName[]];
const AnyFact = z.object({
  id: z.string(),
  probe: z.enum(names),
  subject: z.string(),
  target: z.string().nullable(),
  at: z.string(),
  durationMs: z.number(),
  data: z.unknown(),
});

export type { NotChecked };

/** The budget ended before the check did. */
const OutOfTime = z.object({
  /** Servers that had not answered everything by then. No subject: the target's servers were not contacted yet. */
  servers: z.array(z.object({ target: z.string(), subject: z.string().nullable() })),
  /** How much of the time Rediscue itself was late; null if that was little. */
  lateMs: z.number().nullable(),
});
export type OutOfTime = z.infer<typeof OutOfTime>;

/** The file that `--save-facts` writes and `--facts` reads: everything that a verdict depends on. Holds no secret. */
export const FactsFile = z.object({
  schema: z.literal(1),
  tool: z.string(),
  /** Required, because causes compare dates with this time. */
  takenAt: z.iso.datetime({ offset: true }),
  budgetMs: z.number(),
  /** `files`: nothing was contacted, only the project's files were read. */
  look: z.enum(['live', 'files']).default('live'),
  /**
   * The platform on which the facts were gathered, as Node.js names it: `linux`, `darwin`, `win32`. Fixes are written
   * for it.
   */
  platform: z.string().optional(),
  /** The person who asked has no root shell, so fixes are written with sudo. */
  usesSudo: z.boolean().optional(),
  /** Absent for the agent and for a watched app, whose place is the one that counts. */
  checkedFrom: CheckedFrom.optional(),
  /** Files, or parts of them, were left out: a fault may be there. */
  isCutShort: z.boolean().optional(),
  /** How many files the project has that may say something. */
  filesRead: z.number().int().optional(),
  outOfTime: OutOfTime.optional(),
  facts: z.array(AnyFact),
  notChecked: z.array(NotChecked),
});

export interface Facts {
  schema: 1;
  tool: string;
  /** ISO time at which gathering began; causes take it for "now". */
  takenAt: string;
  budgetMs: number;
  look: 'live' | 'files';
  platform?: string | undefined;
  usesSudo?: boolean | undefined;
  checkedFrom?: CheckedFrom | undefined;
  isCutShort?: boolean | undefined;
  filesRead?: number | undefined;
  outOfTime?: OutOfTime | undefined;
  facts: Fact[];
  notChecked: NotChecked[];
}

/** Checks a saved bundle. Throws zod's error, which names the place, when it is not one. */
export function parseFacts(value: unknown): Facts {
  const parsed = FactsFile.parse(value);
  const targets = parsed.facts.flatMap(({ target }) => target ?? []);
  return {
    ...parsed,
    notChecked: parsed.notChecked.map((note) => withNoteFields(note, targets)),
    facts: parsed.facts.map((fact) => ({
      ...fact,
      data: factWithoutTokens(fact.probe, factSchemas[fact.probe].parse(asSavedToday(fact.probe, fact.data))),
    })) as Fact[],
  };
}

export type {
  AppFact,
  AppLogEvent,
  AppLogFact,
  AppLook,
  HostedApp,
  HostedLogsFact,
  LoggedAddress,
  NeighboursFact,
  SwitchedOffFact,
} from './apps/app.ts';
export type { CloudFact } from './hosting/cloud.ts';
export type { ConfigFileFact, DataFact, LogFact, OwnStackFact, ProcessFact } from './hosting/host.ts';
export type { PlaceFact, PlaceLook } from './hosting/place.ts';
export type { BackupsFact, OtherStoresFact } from './own/backups.ts';
export type { DeclaredNetwork } from './project/cloud-objects.ts';
export type { DeclaredObject, ObjectKind, ObjectOf } from './project/objects.ts';
export type { ConsumerFact, ProgramFact } from './project/project.ts';
export type { VariableOrigin } from './project/variable-origin.ts';
export type { AuthFact, ConnectFact, ResolveFact, SpeakFact, TlsFact, WriteFact } from './servers/wire.ts';
export type { CommandResult, FilePlace, SecretShape } from './shared.ts';
export type { RivalsFact, TargetFact } from './targets/target.ts';
