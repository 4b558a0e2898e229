import { commandFor, projectsRedis, splitAdvice } from '../../common/command/printed-command.ts';
import { listed } from '../../common/text/listed.ts';
import { quoted } from '../../common/text/quoted.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import { readLog, type UsualStep } from '../../diagnose/judge/causes/usual-step.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import { isRefusalShown, offeredRunbook, runsWithSudo, usableCommands } from '../../diagnose/report/offer.ts';
import { runbookCommand, withoutPassword } from '../../diagnose/report/run-command.ts';
import { firstFix } from '../../diagnose/report/same-cause.ts';
import { configuredName } from '../../facts/targets/source-name.ts';
import { tlsOptions } from '../../redis/target/tls-options.ts';
import type { PlannedServer } from '../agent/plan.ts';
import { advice, commandStep, runbookStep, type Step } from './step.ts';

type Cause = Pick<RootCause, 'remedies' | 'question'> & Partial<Pick<RootCause, 'target'>>;

/** The first step: a runbook with its target, if there is one. */
export function nextStep(cause: Cause, servers: readonly PlannedServer[] = []): Step | null {
  const remedy = firstFix(cause);
  if (remedy === undefined) return cause.question ? advice(cause.question.text) : null;
  const { title, places, given = {}, rights, needs } = remedy;
  const runbook = offeredRunbook(remedy);
  const commands = usableCommands(remedy);
  const [place] = places;
  const where = place && `${place.file}${place.line === undefined ? '' : `:${place.line}`}`;
  const what = where === undefined || showsValue(title, where) ? title : `${title} (${where})`;
  const target = targetOf(servers, cause.target ?? null);
  if (runbook !== null) {
    const command = runbookCommand(runbook, given, target);
    const text = what.replace(/[.:]$/, '');
    if (runsWithSudo(remedy)) return advice(`${text}. Runbook`, `sudo ${command}`);
    return needs.includes('root') ? advice(`${text}. Runbook, as root`, command) : runbookStep(text, command);
  }
  const wayOn = splitAdvice(remedy.offer?.hint?.split('\n')[0] ?? '');
  if (isRefusalShown(remedy) && wayOn.command !== null) {
    const text = [what, remedy.offer?.why ?? '', wayOn.words].map((each) => each.replace(/[.:]$/, '')).join('. ');
    return advice(text, commandFor(wayOn.command, { ...projectsRedis, target }));
  }
  // Unlike the fix's own commands, this one finds the password, and changes every server.
  if (rights !== undefined) {
    const command = `rediscue acl apply ${[rights.user, ...rights.rules].map(quoted).join(' ')}`;
    return advice(what, commandFor(command, { ...projectsRedis, target }));
  }
  const [command] = commands;
  if (where !== undefined || commands.length > 1 || command === undefined) return advice(what);
  // Its title has the warning.
  return remedy.risk === 'destructive' ? advice(what.replace(/[.:]$/, ''), command) : commandStep(command);
}

/** The name under which a command finds the target in the project, with its password. */
export function targetOf(servers: readonly PlannedServer[], name: string | null): string | null {
  const fact = servers.find(({ target }) => target.fact.name === name)?.target.fact;
  if (fact === undefined) return name;
  return configuredName(fact) ?? (fact.sources[0]?.kind === 'argument' ? withoutPassword(fact.name) : fact.name);
}

const asStep = (step: UsualStep): Step =>
  'runbook' in step
    ? runbookStep(step.text, `rediscue run ${step.runbook}`)
    : { text: step.text ?? null, command: step.command ?? null };

/** The usual step for a cause that an alert names, until a diagnosis knows more. Null if it has none. */
export function usualStep(cause: string | null, servers: readonly PlannedServer[]): Step | null {
  const step = traitsOf(cause).usualStep;
  return step === undefined ? null : withTarget(asStep(step), servers);
}

/** For a server that a client keeps too busy to answer. A restart would not help: the client comes back. */
export const stopClientStep = (servers: readonly PlannedServer[]): Step =>
  withTarget(advice('Stop the app that sends this command. See whether it goes on', 'rediscue top'), servers);

export function withTarget(step: Step, servers: readonly PlannedServer[]): Step {
  const target = targetOf(servers, servers[0]?.target.fact.name ?? null);
  return { ...step, command: step.command && commandFor(step.command, { ...projectsRedis, target }) };
}

interface Symptom {
  rule: string | null;
  host: string | null;
  affected: readonly string[];
  servers: readonly PlannedServer[];
}

/** The step for a symptom with an unknown cause. The agent has already run a diagnosis. */
export function symptomStep({ rule, host, affected, servers }: Symptom): Step {
  if (host !== null)
    return advice(`Check that the machine ${host} is running, and the network and firewall on the way to it`);
  if (rule?.startsWith('budget-burns')) return advice('See which outages took that time', 'rediscue incidents');
  const hit = servers.filter(({ subject }) => affected.includes(subject.instance));
  const withData = hit.filter(({ isSentinel }) => !isSentinel);
  const suspects = rule === 'unavailable' && withData.length > 0 ? withData : hit;
  const [first] = suspects;
  if (first === undefined) return advice(readLog.text, `${readLog.command} --since 1h`);
  const names = listed(suspects.map(({ subject }) => subject.instance));
  if (suspects.length === 1)
    return advice(`Check that ${names} is running, and what it answers`, redisCli(first, 'PING'));
  const question = redisCli(first, rule === 'unavailable' ? 'ROLE' : 'PING');
  return advice(`Check that ${names} are running, and what each answers`, question);
}

/** The command line that sends `command` to a server. It asks for the password. */
export function redisCli({ endpoint, target, isSentinel }: PlannedServer, command: string): string {
  const address = endpoint.path === null ? ['-h', endpoint.host, '-p', String(endpoint.port)] : ['-s', endpoint.path];
  const own = isSentinel ? target.sentinelCredentials : null;
  const { username } = own ?? target.fact;
  const login = own || target.fact.password.set ? [...(username ? ['--user', username] : []), '--askpass'] : [];
  return `${['redis-cli', ...address, ...tlsOptions(target, endpoint), ...login].map(quoted).join(' ')} ${command}`;
}
