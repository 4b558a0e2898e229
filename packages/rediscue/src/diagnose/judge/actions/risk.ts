import { anyPattern } from '../../../common/values/any-pattern.ts';
import type { Action, Step } from './action.ts';

/** `none`: it only shows something. The others are those of the report. */
export type Effect = 'none' | 'safe' | 'disruptive' | 'destructive';

const order: readonly Effect[] = ['none', 'safe', 'disruptive', 'destructive'];
const worst = (effects: readonly Effect[]): Effect =>
  order[Math.max(0, ...effects.map((effect) => order.indexOf(effect)))] ?? 'none';

/** The worst effect that an action can have. */
export function riskOf({
  save = [],
  steps,
  edits = [],
  keepsData,
  losesData,
  locksOut,
}: Pick<Action, 'save' | 'steps' | 'edits' | 'keepsData' | 'losesData' | 'locksOut'>): Effect {
  if (losesData) return 'destructive';
  const isEdited = edits.length > 0 || steps.some((step) => step.do === 'edit');
  // Compose makes a container again when its file has changed.
  const restarts =
    isEdited &&
    steps.some((step) => step.do === 'run' && /^(docker|podman) compose .*\bup\b/.test(step.argv.join(' ')));
  const effect = worst([
    ...[...save, ...steps].map(effectOf),
    steps.length === 0 ? 'safe' : 'none',
    restarts || locksOut ? 'disruptive' : 'none',
  ]);
  return keepsData && effect === 'destructive' ? 'disruptive' : effect;
}

/** The effect of a step. Unknown steps count as destructive, so a new kind of step is never taken for harmless. */
export function effectOf(step: Step): Effect {
  switch (step.do) {
    case 'command':
      // `ACL SETUSER app` changes nothing without its last argument.
      return worst([effectOfCommand(step.words), step.secret ? 'safe' : 'none']);
    case 'run':
      return worst([step.argv, ...(step.into ?? []), ...(step.viaFile ?? [])].map(effectOfProgram));
    case 'request':
      if (step.method === 'GET') return 'none';
      // As with `maxmemory-policy`, keys are evicted as soon as the memory is full.
      return /"dataEvictionPolicy":"(?!noeviction)/.test((step.body ?? []).join('')) ? 'destructive' : 'disruptive';
    default:
      return 'safe';
  }
}

/**
 * A word is a command, whatever follows it; in `A: b c`, A is a command and the others are its
 * subcommands.
 */
const listed = (...lines: string[]): string[] =>
  lines.flatMap((line) => {
    const [command = '', words] = line.split(': ');
    return words === undefined ? command.split(' ') : words.split(' ').map((word) => `${command} ${word}`);
  });

/** Commands that are not here count as destructive. */
const commands: Readonly<Record<Exclude<Effect, 'destructive'>, readonly string[]>> = {
  none: listed(
    'PING ECHO TIME INFO ROLE DBSIZE LASTSAVE SCAN TYPE TTL GET EXISTS LOLWUT COMMAND OBJECT',
    '--MEMKEYS --BIGKEYS --HOTKEYS --LATENCY --LATENCY-HISTORY --STAT --RDB',
    'LLEN HLEN SCARD ZCARD STRLEN XLEN XINFO XPENDING',
    'CONFIG: GET',
    'MEMORY: USAGE STATS DOCTOR',
    'SLOWLOG: GET LEN',
    'LATENCY: LATEST HISTORY DOCTOR',
    'ACL: LIST USERS GETUSER LOG WHOAMI CAT DRYRUN',
    'CLIENT: LIST INFO ID GETNAME',
    'CLUSTER: INFO NODES SLOTS SHARDS KEYSLOT MYID COUNTKEYSINSLOT GETKEYSINSLOT REPLICAS',
    'SENTINEL: MASTER MASTERS REPLICAS SLAVES SENTINELS CKQUORUM GET-MASTER-ADDR-BY-NAME MYID',
    '--CLUSTER: CHECK',
    'MODULE: LIST',
    'FUNCTION: LIST STATS',
    'SCRIPT: EXISTS',
  ),
  safe: listed(
    'SAVE BGSAVE BGREWRITEAOF',
    'CONFIG: REWRITE RESETSTAT',
    'ACL: SAVE',
    'CLIENT: UNPAUSE NO-EVICT',
    'SENTINEL: FLUSHCONFIG CONFIG',
    'MEMORY: PURGE',
    'CLUSTER: SAVECONFIG',
    'LATENCY: RESET',
  ),
  disruptive: listed(
    'SHUTDOWN FAILOVER EXPIRE PEXPIRE SET',
    'REPLICAOF NO: ONE',
    'SLAVEOF NO: ONE',
    'CLIENT: KILL PAUSE',
    'SCRIPT: KILL FLUSH',
    'FUNCTION: KILL',
    'SENTINEL: FAILOVER MONITOR REMOVE RESET SET',
    'CLUSTER: FAILOVER FORGET MEET REPLICATE ADDSLOTS ADDSLOTSRANGE',
    '--CLUSTER: CREATE',
    'ACL: LOAD DELUSER',
    'MODULE: LOAD',
  ),
};

/** Options of SENTINEL SET that start no failover. */
const calmOptions =
  /^SENTINEL SET \S+ (QUORUM|DOWN-AFTER-MILLISECONDS|FAILOVER-TIMEOUT|PARALLEL-SYNCS|AUTH-PASS|AUTH-USER)( |$)/;

/** Settings that shut clients out, refuse their writes, or give up a protection. */
const sharpSettings = new Set(
  listed(
    'requirepass bind port tls-port protected-mode maxclients min-replicas-to-write',
    'stop-writes-on-bgsave-error replica-read-only masterauth min-replicas-max-lag appendfsync',
    'client-output-buffer-limit',
  ),
);

function effectOfCommand(words: readonly string[]): Effect {
  if (words[0] === '-n') return effectOfCommand(words.slice(2));
  const text = words.join(' ').toUpperCase();
  if (text.startsWith('CONFIG SET '))
    return worst(settingsIn(words).map(([name, value]) => effectOfSetting(name, value)));
  if (text.startsWith('ACL SETUSER ')) return worst(words.slice(3).map(effectOfRule));
  if (/^SHUTDOWN (NOW )?(NOSAVE|FORCE)/.test(text)) return 'destructive';
  if (calmOptions.test(text)) return 'safe';
  const isOne = (name: string) => text === name || text.startsWith(`${name} `);
  return (['none', 'safe', 'disruptive'] as const).find((effect) => commands[effect].some(isOne)) ?? 'destructive';
}

function settingsIn(words: readonly string[]): [string, string][] {
  const rest = words.slice(2);
  return rest.flatMap((name, index) =>
    index % 2 === 0 ? [[name.toLowerCase(), (rest[index + 1] ?? '').toLowerCase()] satisfies [string, string]] : [],
  );
}

function effectOfSetting(name: string, value: string): Effect {
  // Keys are evicted as soon as the memory is full.
  if (name === 'maxmemory-policy') return value === 'noeviction' ? 'disruptive' : 'destructive';
  if (name === 'appendonly') return value === 'yes' ? 'safe' : 'disruptive';
  if (name === 'save') return value === '' ? 'disruptive' : 'safe';
  return sharpSettings.has(name) ? 'disruptive' : 'safe';
}

const safeRule = anyPattern(
  /^(on|\+(?!@)[\w|-]+|>.*|#.*)$/i,
  /^\+@(read|fast|connection|pubsub|write|stream|hash|list|set|sortedset|string|bitmap|geo|hyperloglog)$/i,
  /^((%RW?|%W)?~.*[^~*].*|&.*[^&*].*)$/i,
);

/** Rights that are granted one by one are safe. Whole classes of them, and what takes rights away, are not. */
const effectOfRule = (rule: string): Effect => (safeRule.test(rule) ? 'safe' : 'disruptive');

/** Programs that only show something. */
const readers = new Set(
  listed(
    'cat grep tail head ls df du ss ps id getent findmnt uptime dmesg top ping tracepath awk sort uniq wc cut',
    'redis-check-rdb printenv dig nslookup journalctl free stat tr less openssl echo test nft iptables-save',
    'sha256sum iostat jq lsof netstat traceroute tracert shasum',
  ),
);

/** Programs with words that decide, in the order in which they are tried. */
const programs: Readonly<Record<string, readonly (readonly [RegExp, Effect])[]>> = {
  sed: [
    [/(^| )(-i|--in-place)/, 'safe'],
    [/./, 'none'],
  ],
  chcon: [[/^-R -t container_file_t /, 'safe']],
  semanage: [[/^port -a /, 'safe']],
  sysctl: [
    [/(^| )-w |=/, 'safe'],
    [/./, 'none'],
  ],
  'redis-server': [
    [/^(-v|--version)$/, 'none'],
    [/./, 'safe'],
  ],
  'valkey-server': [
    [/^(-v|--version)$/, 'none'],
    [/./, 'safe'],
  ],
  'redis-sentinel': [[/./, 'safe']],
  'redis-check-aof': [
    [/--fix/, 'destructive'],
    [/./, 'none'],
  ],
  php: [[/(^|\/)artisan config:cache$/, 'safe']],
  sleep: [[/./, 'none']],
  'apt-cache': [[/./, 'none']],
  'apt-get': [[/^(update|install -y haproxy)$/, 'safe']],
  dnf: [[/^(makecache|install -y haproxy)$/, 'safe']],
  brew: [
    [/^(info|services (list|info))( |$)/, 'none'],
    [/^(install|upgrade|services start) /, 'safe'],
    [/^services (stop|restart) /, 'disruptive'],
  ],
  date: [[/^-u$/, 'none']],
  route: [[/^-n get /, 'none']],
  arp: [[/^-[an] [^-]/, 'none']],
  ipconfig: [[/^\/all$/, 'none']],
  netsh: [[/^advfirewall show /, 'none']],
  ndp: [[/^-n [^-]/, 'none']],
  pfctl: [[/^-s \w+$/, 'none']],
  scutil: [[/^--dns$/, 'none']],
  dscacheutil: [[/^-q /, 'none']],
  ip: [
    [/^(route get|(route|neigh|address|link) show)/, 'none'],
    [/./, 'disruptive'],
  ],
  cp: [
    [/^\/dev\/null /, 'destructive'],
    [/./, 'safe'],
  ],
  // The folder that a fix has made for it, and certificates that are kept beside the project.
  tee: [[/^((-a )?evidence\/|[\w.-]+\.pem$)/, 'safe']],
  mv: [[/./, 'safe']],
  mkdir: [[/./, 'safe']],
  rmdir: [[/./, 'safe']],
  install: [[/./, 'safe']],
  chown: [[/./, 'safe']],
  chgrp: [[/./, 'safe']],
  usermod: [[/^-aG /, 'safe']],
  useradd: [[/./, 'safe']],
  groupadd: [[/./, 'safe']],
  service: [
    [/ start$/, 'safe'],
    [/./, 'disruptive'],
  ],
  chmod: [[/./, 'safe']],
  setfacl: [[/./, 'safe']],
  prlimit: [[/./, 'safe']],
  ulimit: [[/./, 'safe']],
  swapoff: [[/./, 'disruptive']],
  swapon: [[/./, 'safe']],
  touch: [[/./, 'safe']],
  mount: [
    [/^$/, 'none'],
    [/./, 'disruptive'],
  ],
  kill: [
    [/^-CONT /, 'safe'],
    [/^-0 /, 'none'],
    [/^-(KILL|9) /, 'destructive'],
    [/./, 'disruptive'],
  ],
  curl: [
    [/ -(X|d|T|-data|-request|-upload)/, 'disruptive'],
    [/./, 'none'],
  ],
  systemctl: [
    [/^(status|show|cat|is-active|list-)/, 'none'],
    [/^(--user )?(start|enable|unmask|daemon-reload|reset-failed|edit)/, 'safe'],
    [/./, 'disruptive'],
  ],
  timedatectl: [
    [/^(status|show|timesync-status|$)/, 'none'],
    [/./, 'disruptive'],
  ],
  docker: containers(),
  podman: containers(),
  kubectl: [
    [/ exec \S+ -c \S+ -- cat \S+$/, 'none'],
    [/(^| )(get|describe|logs|top|explain|diff|auth can-i|rollout (status|history))( |$)/, 'none'],
    [
      /(^| )(scale|apply|patch|set|rollout|edit|label|annotate|create|expose|exec|cp|cordon|uncordon)( |$)/,
      'disruptive',
    ],
    // Fixes delete a pod in this way only where its workload would replace it anyway.
    [/ (replace -f -$|delete pod --ignore-not-found )/, 'disruptive'],
  ],
  rediscue: [
    [/^(diagnose|audit|explain|status|top|connect|render|logs|history|alerts$|incidents report )/, 'none'],
    [/^(keys( (?!delete|expire|rename)|$)|backup (list|verify|show))/, 'none'],
    [/(^| )--dry-run( |$)/, 'none'],
    [/^(up|backup create|archive|drill restore)/, 'safe'],
    // Fixes only use it to start a stopped server.
    [/^run restart-redis .*--yes$/, 'safe'],
    [/^(acl|config) apply /, 'disruptive'],
    [/^(failover|down|backup prune|drill|run (enable-redis|recreate-container|update-redis))/, 'disruptive'],
  ],
  gcloud: [
    [/ (describe|list|get-iam-policy|read)( |$)/, 'none'],
    [/ (delete|destroy)( |$)/, 'destructive'],
    [/./, 'disruptive'],
  ],
  aws: [
    [/ (describe|list|get|filter)[\w-]*( |$)/, 'none'],
    [/ (delete|terminate)[\w-]*( |$)/, 'destructive'],
    [/./, 'disruptive'],
  ],
  az: [
    [/ (show|list)[\w-]*( |$)/, 'none'],
    [/ (delete|purge)( |$)/, 'destructive'],
    [/./, 'disruptive'],
  ],
  heroku: [[/^config$/, 'none']],
  fly: [[/^secrets list$/, 'none']],
  vercel: [[/^env ls$/, 'none']],
  railway: [
    [/^(logs|status|list|(service|variable|environment|volume|tcp-proxy) (list|status))( |$)/, 'none'],
    [/^(add|link)( |$)/, 'safe'],
    // A service without a volume starts empty after it got one.
    [/(^| )(delete|remove|detach|down)( |$)|^volume /, 'destructive'],
    [/./, 'disruptive'],
  ],
  upstash: [
    [/^redis (list|get|stats)( |$)/, 'none'],
    [/^redis (delete|enable-eviction|backup restore)( |$)/, 'destructive'],
    [/./, 'disruptive'],
  ],
  terraform: [
    [/^(plan|show|output|state (list|show)|validate)/, 'none'],
    [/^destroy/, 'destructive'],
    [/./, 'disruptive'],
  ],
};

function containers(): readonly (readonly [RegExp, Effect])[] {
  return [
    [/^(ps|inspect|logs|top|stats|port|images|version|info)/, 'none'],
    [/^(network (ls|inspect)|volume (ls|inspect)|compose .*\b(ps|logs|config|port)\b)/, 'none'],
    [/^(start|unpause|pull|run|create|network (create|connect)|volume create)( |$)/, 'safe'],
    [/^compose (?!.*--force-recreate).*\b(up|start|create|pull|unpause)\b/, 'safe'],
    [/^(rm|volume (rm|prune)|system prune|compose .*\bdown\b.* (-v|--volumes))/, 'destructive'],
    [/./, 'disruptive'],
  ];
}

/** Runs a program in the folder that comes next. Older versions of macOS have no `env -C`. */
export const inFolder: readonly string[] = ['sh', '-c', 'cd "$0" && exec "$@"'];

function effectOfProgram(argv: readonly string[]): Effect {
  const [program = '', ...rest] = argv;
  const name = program.slice(program.lastIndexOf('/') + 1);
  if (name === 'xargs' || (name === 'sudo' && rest[0] !== '-u')) return effectOfProgram(rest);
  if (name === 'runuser' || name === 'sudo') return effectOfProgram(rest.slice(rest.indexOf('--') + 1));
  // A wrapped command is judged as if it ran directly.
  if (inFolder.every((word, index) => argv[index] === word)) return effectOfProgram(argv.slice(inFolder.length + 1));
  if (name === 'timeout') return effectOfProgram(rest.slice(1));
  if (name === 'nsenter') return effectOfProgram(rest.slice(rest.indexOf('-n') + 1));
  if (/^(docker|podman)$/.test(name) && rest[0] === 'exec')
    return effectOfProgram(rest.slice(rest[1] === '-u' ? 4 : 2));
  if (name === 'redis-cli' || name === 'valkey-cli') return effectOfCommand(rest);
  if (readers.has(name)) return 'none';
  return programs[name]?.find(([pattern]) => pattern.test(rest.join(' ')))?.[1] ?? 'destructive';
}
