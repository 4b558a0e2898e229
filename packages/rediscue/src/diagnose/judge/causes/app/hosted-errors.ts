import { addressText, isIpAddress } from '../../../../common/network/address.ts';
import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { hourMs } from '../../../../common/time/duration.ts';
import type { AppLogEvent, AppLogFact, HostedApp } from '../../../../facts/index.ts';
import type { ErrorRow } from '../../../../redis/errors/row.ts';
import { errorRow } from '../../../../redis/errors/table/index.ts';
import { hostAndPort, usedAddress } from '../../../../redis/errors/used-address.ts';
import { type CloudService, concerning, isOnThisMachine, targetsFor } from '../cloud/cloud.ts';
import { placeText } from '../declared/places.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { change, fix, run } from '../fixes/index.ts';
import { isSerious } from '../traits.ts';
import { explainingCodes, isOfConnection, type LoggedError, mayPass, severityOf } from './error-kinds.ts';
import { explainError } from './explanation.ts';
import { eventText } from './health-checks.ts';
import { mostRelevant, namesOf } from './logged-errors.ts';
import { difference, isClientDefault, lostSettings, sentences } from './logged-words.ts';

/** An error in the log of an app at a platform. It is compared with the service's variables, not with local files. */
export interface HostedError extends LoggedError {
  app: HostedApp;
  service: CloudService | undefined;
  /** The variable with the address of Redis. */
  setting: { name: string; address: string } | null;
}

/** How long an error counts. An app at a platform may only use Redis for a request, and its log comes with a delay. */
const currentMs = { passing: 600_000, lasting: hourMs };

export function hostedErrors(project: ProjectView): HostedError[] {
  return (project.machine.get('hostedLogs')?.logs ?? []).flatMap(({ app, log }) => {
    const errors = log.events.flatMap((event) => judged(event, log, app, project) ?? []);
    return mostRelevant(errors);
  });
}

function judged(event: AppLogEvent, log: AppLogFact, app: HostedApp, project: ProjectView): HostedError | null {
  const row = errorRow(event.error ?? '');
  if (row === undefined || event.isOver || !event.isRedis || row.origin === 'server-log') return null;
  const own = severityOf(row, event, log);
  if (own === 'warning') return null;
  const service = project.cloud.services.find(({ name, region }) => name === app.service && region === app.region);
  const address = usedAddress(event);
  const settings = settingsOf(service);
  const isOtherAddress =
    address !== null && settings.length > 0 && !settings.some((each) => mayBe(each.address, address));
  const isRecent = app.state !== 'running' || isCurrent(event, row, project.nowMs);
  if (!isRecent && event.hasRecoveryLine) return null;
  // An earlier revision still takes the requests.
  const severity = app.state === 'failed-rollout' ? 'error' : own;
  return {
    app,
    service,
    log,
    event,
    row,
    address,
    isOtherAddress,
    setting: settings[0] ?? null,
    looked: project.machine.get('hostedLogs')?.addresses.find((each) => each.address === address),
    targets: service ? targetsFor(project, service).filter((each) => !isOnThisMachine(each)) : [],
    severity: isRecent ? severity : 'warning',
    doubt: isRecent ? null : 'not-recent',
  };
}

const isCurrent = ({ at }: AppLogEvent, row: ErrorRow, nowMs: number): boolean =>
  at !== null && nowMs - Date.parse(at) <= currentMs[mayPass(row) ? 'passing' : 'lasting'];

function settingsOf(service: CloudService | undefined): NonNullable<HostedError['setting']>[] {
  const variables = service?.variables ?? [];
  const apart = variables.find(({ host, port }) => host === null && port !== null)?.port;
  return variables.flatMap(({ name, host, port }) =>
    host === null ? [] : { name, address: addressText({ host, port: port ?? apart ?? 6379 }) },
  );
}

/** Whether a logged address may be the one that is set. Clients often log the IP address of a name. */
function mayBe(set: string, address: string): boolean {
  const [own, logged] = [hostAndPort(set), hostAndPort(address)];
  if (own === null || logged === null || (logged.port !== null && logged.port !== own.port)) return false;
  if (isOwnMachine(logged.host) || isOwnMachine(own.host)) return isOwnMachine(logged.host) && isOwnMachine(own.host);
  return logged.host.toLowerCase() === own.host || (isIpAddress(logged.host) && !isIpAddress(own.host));
}

const notDeployed = 'cloud/change-not-deployed';
/** Cloud causes that make an app send the wrong password, or none. */
const ofCredentials = ['cloud/secret-invalid', 'cloud/secret-missing', 'cloud/keys-disabled', 'cloud/wrong-variable'];

function causesOf({ row, app, isOtherAddress }: HostedError): string[] {
  const isOfSettings = row.class === 'login' || row.origin === 'client';
  const own = isOtherAddress
    ? ['cloud/wrong-variable']
    : [...explainingCodes(row), ...(isOfSettings ? ofCredentials : [])];
  const others = own.filter((code) => code !== notDeployed);
  // A revision that failed has the latest settings. Its error is why they aren't deployed.
  const mayBeOutdated = app.state === 'running' && (isOtherAddress || isOfSettings || isOfConnection(row));
  return mayBeOutdated ? [...others, notDeployed] : others;
}

const stateTexts = {
  running: null,
  stopped: "It isn't running.",
  'failed-rollout': 'That is its newest version, which failed. An earlier one still runs.',
} as const;

function summaryOf(error: HostedError): string {
  const { app, log, event, row, address, setting, isOtherAddress, looked, targets } = error;
  if (!isSerious(error)) return `The log has ${eventText(log, event)}. It may be over, although no later line says so.`;
  const line = looked?.lines?.[0]?.place;
  const isLocal = isOwnMachine(hostAndPort(address ?? '')?.host ?? '');
  const what = isClientDefault(address) && line === undefined ? ", the client's default," : ',';
  return sentences(
    isOtherAddress && setting !== null
      ? `${log.file} connects to ${address}${what} although its ${setting.name} is set to ${setting.address}.`
      : `${log.file}: ${row.title}${address === null ? '' : ` (${address})`}.`,
    stateTexts[app.state],
    !isOtherAddress && (isLocal ? "That address is the service's own container." : row.meaning),
    !app.hasSetting && 'The service has no variable for Redis.',
    line && (isOtherAddress || setting === null) && `The address is in ${placeText(line)}.`,
    // The check from here can't show which network the service is in.
    !isOtherAddress && !isOfConnection(row) && targets[0] && difference(error, targets[0]),
  );
}

export function hostedFinding(error: HostedError): CauseFinding {
  const { app, log, event, address, service, setting, isOtherAddress, looked, severity, targets } = error;
  const written = isOtherAddress || setting === null ? (looked?.lines ?? []).map(({ place }) => place) : [];
  const isLost = app.hasSetting && isClientDefault(address) && (isOtherAddress || setting === null);
  const isUnset = !app.hasSetting && isOfConnection(error.row);
  const { evidence, likely, step } = explainError(error);
  const [program = '', ...words] = app.command;
  const next = isUnset ? `Give ${app.service} a variable with the address of Redis` : 'Fix what applies, deploy again';
  return {
    which: [app.service, app.state, ...namesOf(error)],
    basis: 'seen',
    severity,
    summary: sentences(summaryOf(error), evidence),
    why: `the application logged ${eventText(log, event)}`,
    quote: event.text,
    evidence: ['hostedLogs', service && 'cloud'],
    where: [written, event.source, service?.place],
    concerns: concerning(isOtherAddress ? [] : targets, [{ name: app.service }]).concerns,
    causedBy: causesOf(error),
    explainsNothing: true,
    likely: isSerious(error) && !isUnset && (isLost ? lostSettings : written.length === 0 && likely),
    remedies: [
      step,
      isOtherAddress && setting !== null && change(`Make sure that the client uses ${setting.name}`, written[0]),
      fix(
        isSerious(error) ? `${next}, and check the new log` : 'If your app still fails, check its log',
        run(program, ...words),
      ),
    ],
  };
}
