import { ownFile } from '../config/own-file.ts';
import { fromArgument, includedLine, linesFor, serverStartOf, whyNoRewrite } from '../config/server-start.ts';
import { placeText } from '../declared/places.ts';
import type { EndpointView, FilePlace } from '../define.ts';
import { type Action, edit, type Step, serverAt } from './steps.ts';

/** What a step changes. `line`: the same in a file; empty if its line has to go, and null if it can't be shown. */
interface Change {
  name: string;
  line: string | null;
}

function changeBy(step: Step): Change[] {
  if (step.do !== 'command') return [];
  const [command, first = '', name = '', value] = step.words;
  if (command === 'REPLICAOF') return [{ name: 'replicaof', line: first === 'NO' ? '' : `replicaof ${first} ${name}` }];
  if (command === 'ACL' && /^(SET|DEL)USER$/.test(first))
    return [{ name: `user ${name}`, line: first === 'DELUSER' ? '' : null }];
  return isConfig(step, 'SET') ? [{ name, line: value === undefined ? null : `${name} ${value || '""'}` }] : [];
}

const isConfig = (step: Step, subcommand: string): boolean =>
  step.do === 'command' && step.words[0] === 'CONFIG' && step.words[1] === subcommand;

/** Why nobody should paste CONFIG REWRITE for this server. */
export function whyNotRewritten(at: EndpointView): string | null {
  const start = serverStartOf(at);
  // Most users that no file has were made by hand.
  const isLikely = (name: string) => !name.startsWith('user ') || at.info('cmdstat_acl|setuser') === undefined;
  return whyNoRewrite(start, (name) => fromArgument(start, name) !== 'no' && isLikely(name));
}

/** `rename-command` has removed it. Managed services have no file, and their own way. */
export const lacksConfig = (at: EndpointView): boolean =>
  at.get('config')?.state === 'unknown-command' && Boolean(at.info('config_file'));

function placeFor(at: EndpointView, name: string): FilePlace {
  const start = serverStartOf(at);
  return linesFor(start, name).at(-1)?.place ?? { file: start.file };
}

/** `set \`timeout 300\` in redis.conf:4`. */
export function inFileText(at: EndpointView, { name, line }: Change): string {
  const where = placeText(placeFor(at, name));
  if (line === '') return `remove \`${name}\` from ${where}`;
  return line === null ? `change \`${name}\` in ${where}` : `set \`${line}\` in ${where}`;
}

/** A server that starts with a new append-only file ignores its snapshot. */
export function restartText(at: EndpointView, changes: readonly Change[]): string {
  const has = (wanted: string) => changes.some(({ line }) => line === wanted);
  if (at.info('aof_enabled') === '1' && !has('appendonly no')) return 'Then restart it';
  return has('appendonly yes')
    ? 'It then starts empty: run `rediscue backup create` before you restart it, and restore that backup'
    : 'Then save its data with SAVE, and restart it';
}

function forServer(action: Action, at: EndpointView): Action {
  const { host, port, path, container } = serverAt(at, 'admin');
  const isOwn = (step: Step) =>
    step.do === 'command' &&
    step.server.container?.name === container?.name &&
    (path === null ? step.server.host === host && step.server.port === port : step.server.path === path);
  const own = action.steps.filter(isOwn);
  const sets = lacksConfig(at) ? own.filter((step) => isConfig(step, 'SET')) : [];
  const rewrites = own.filter((step) => isConfig(step, 'REWRITE'));
  if (sets.length + rewrites.length === 0) return action;

  const start = serverStartOf(at);
  const changes = [...new Map(own.flatMap(changeBy).map((each) => [each.name, each])).values()];
  const why = lacksConfig(at) ? 'CONFIG is switched off on this server' : whyNotRewritten(at);
  const byHand = changes.filter(
    ({ name, line }) =>
      (why !== null || includedLine(start, name) !== null) &&
      fromArgument(start, name) !== 'yes' &&
      (line !== '' || start.lines === null || linesFor(start, name).length > 0),
  );
  const edits = byHand.map((each) => inFileText(at, each)).join(', and ');
  const defaultUser = byHand.some(({ name }) => name === 'requirepass') && linesFor(start, 'user default').at(-1);
  const sentences = [
    sets.length > 0 && `${why}${edits && `: ${edits}`}. ${restartText(at, changes)}`,
    sets.length === 0 && edits && `To keep it after a restart, ${edits}`,
    defaultUser && `Give \`user default\` in ${placeText(defaultUser.place)} the same password: that line wins`,
    why !== null && changes.length === 0 && `Edit ${start.file} yourself, because ${why}`,
    ...changes.map(({ name, line }) => {
      const todo = line === '' ? 'remove' : 'change';
      return {
        yes: `Also ${todo} \`--${name}\` in the start command of ${at.subject}, or a restart undoes this`,
        maybe: `If ${at.subject} is started with \`--${name}\`, ${todo} that too`,
        no: false,
      }[fromArgument(start, name)];
    }),
  ];
  const dropped = why === null ? [] : [...sets, ...rewrites];
  const places =
    changes.length === 0 && why !== null ? [{ file: start.file }] : byHand.map((c) => placeFor(at, c.name));
  // A path in a container or on another machine can't be opened here.
  const isHere = ownFile(at) !== null && !at.get('data')?.inContainer;
  const opened = isHere ? [...new Map(places.map((place) => [place.file, edit(place)])).values()] : [];
  const last = rewrites.at(-1) ?? sets.at(-1);
  return {
    ...action,
    title: [action.title, ...sentences].filter(Boolean).join('. '),
    steps: action.steps.flatMap((step) => [
      ...(dropped.includes(step) ? [] : [step]),
      ...(step === last ? opened : []),
    ]),
    ...(sets.length > 0 && { runbook: null }),
  };
}

/** A fix that names what CONFIG REWRITE doesn't save, and leaves it out where it is missing or would do harm. */
export const savingWay = (action: Action, servers: readonly EndpointView[]): Action =>
  action.steps.some((step) => isConfig(step, 'SET') || isConfig(step, 'REWRITE'))
    ? servers.reduce(forServer, action)
    : action;
