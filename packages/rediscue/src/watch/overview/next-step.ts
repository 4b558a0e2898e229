import { isRoot } from '../../common/os/root.ts';
import { lowerFirst } from '../../common/text/letter-case.ts';
import { numberText } from '../../common/text/number-text.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import { byHand, isInTitle, needed } from '../../diagnose/report/by-hand.ts';
import { isRefusalShown, offeredRunbook, refusalOf, usableCommands } from '../../diagnose/report/offer.ts';
import { firstFix } from '../../diagnose/report/same-cause.ts';
import { cautions } from '../../run/runbooks/cautions.ts';
import { fileFix, hasFileFix } from '../../run/runbooks/file-fix.ts';
import type { Member } from '../agent/members.ts';
import type { Wrong } from '../agent/status.ts';
import { nextStep } from '../incidents/next-step.ts';
import { type Step, stepText } from '../incidents/step.ts';
import type { Overview } from './contract.ts';
import { holdersOf } from './holders.ts';

type Next = NonNullable<Overview['others'][number]['next']>;

/** Only what a run can undo is promised. */
const planned = (runbook: string): string => {
  const caution = cautions[runbook];
  return `You see every step before it runs${caution === undefined ? ', and can undo it.' : `. ${caution}`}`;
};
const careful = 'Careful: this can delete data.';

/** The first step, as `rediscue diagnose` and `rediscue alerts` give it. */
export function nextOf({ step, rootCause }: Wrong, hit: readonly Member[]): Next | null {
  const remedy = rootCause === null ? undefined : firstFix(rootCause);
  const servers = hit.map(({ planned }) => planned);
  if (rootCause === null || remedy === undefined || stepText(nextStep(rootCause, servers)) !== stepText(step))
    return step && own(step);
  const { question } = rootCause;
  const { title, risk, given, edits = [] } = remedy;
  // A button has only the rights of the agent.
  if (remedy.offer?.needsSudo && !isRoot()) return own({ text: title, command: step?.command ?? null });
  const commands = usableCommands(remedy);
  const isEdited = edits.length + (question?.edits.length ?? 0) > 0;
  const runbook = offeredRunbook(remedy) ?? (hasFileFix(rootCause) ? fileFix.name : null);
  const isEmpty = runbook === null && !isEdited && commands.length === 0 && remedy.places.length === 0;
  const help = isEmpty ? rootCause.remedies.find((each) => !each.changes && each.commands.length > 0) : undefined;
  // The plan follows the question: what else helps comes after it, as in a report.
  const isAsked = runbook === fileFix.name && edits.length === 0 && question !== undefined;
  const wanted = title.replace(/:$/, '');
  // Beside a runbook's button, "Edit rediscue.yaml" would read as one more step.
  const isNamed =
    edits.length === 0 && remedy.places.every(({ file, line, how }) => !line && !how && showsValue(title, file));
  const [first, ...rest] = sentencesOf(isAsked ? question.text : wanted);
  return {
    title: first,
    notes: [
      ...rest,
      ...(question === undefined || isAsked ? [] : [question.text]),
      ...(rootCause.code === 'network/connection-limit' ? holders(hit) : []),
      ...(runbook === null ? [] : [planned(runbook)]),
      ...(isInTitle(remedy) || isNamed ? [] : byHand(remedy)),
      ...(isRefusalShown(remedy) ? refusalOf(remedy) : []),
      ...(runbook === null ? needed(remedy) : []),
      ...(risk === 'destructive' ? [careful] : []),
      ...(isAsked ? [`Or ${lowerFirst(wanted).replace(/[^.]$/, '$&.')}`] : []),
      ...(help === undefined ? [] : [`${help.title}:`]),
    ],
    ...(runbook !== null && needed(remedy).length > 0 && { commandNotes: needed(remedy) }),
    runbook,
    ...(given && runbook === remedy.runbook && { values: given }),
    target: runbook === fileFix.name ? null : rootCause.target,
    commands: [...(isEdited ? ['rediscue diagnose --fix'] : []), ...commands, ...(help?.commands ?? [])],
  };
}

/** The clients that hold the most connections. */
function holders(hit: readonly Member[]): string[] {
  const [first, ...others] = hit
    .flatMap(holdersOf)
    .toSorted((one, other) => other.connections - one.connections)
    .slice(0, 3)
    .map(({ name, connections }) => `${name} (${numberText(connections)})`);
  return first === undefined ? [] : [`Most connections: ${[first, ...others].join(', ')}.`];
}

/** The first one has no full stop: it is a title. */
function sentencesOf(text: string): [title: string, ...notes: string[]] {
  const [first = '', ...rest] = text.split(/(?<=\.) (?=[A-Z])/);
  return [first.replace(/\.$/, ''), ...rest.map((each) => each.replace(/[^.?!]$/, '$&.'))];
}

/** The agent knows it better than the diagnosis: how a server was started, for example. */
function own({ text, command }: Step): Next {
  const commands = command === null ? [] : [command];
  const usualTitle = titles.find(([pattern]) => pattern.test(command ?? ''))?.[1] ?? 'Run this command';
  const [title, ...notes] = sentencesOf(text ?? usualTitle);
  return { title, notes, runbook: null, target: null, commands };
}

/** For a command that comes without a sentence. */
const titles = [
  [/^rediscue diagnose\b/, 'Find out more'],
  [/ && .*\b(?:redis|valkey|keydb)-/, 'Start them as they were started before'],
  [
    /\b(?:redis|valkey|keydb)-(?:server|sentinel)\b|^(?:sudo )?(?:systemctl|docker|service) /,
    'Start it as it was started before',
  ],
] as const;
