import { errors, isRediscueError, type RediscueError } from '../../common/errors.ts';
import { jsonText } from '../../common/json-text.ts';
import { clean, plural, shownOn, wrap } from '../../common/text/layout.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { itemsOf } from '../../diagnose/report/same-cause.ts';
import { isSerious, verdictLine } from '../../diagnose/report/verdict-line.ts';
import { homeOf } from '../../watch/agent/home.ts';
import { statusOf } from '../../watch/agent/status.ts';
import { incidentDocument } from '../../watch/server/api/incident-document.ts';
import { readStore } from '../../watch/store/index.ts';
import type { Incident } from '../../watch/store/tables/incidents.ts';
import type { Call, Outcome, Terminal, World } from '../command.ts';
import { failureJson, failureText } from '../failure.ts';
import { sentences } from '../sentences.ts';
import { columns } from '../stack/columns.ts';
import type { statusOptions } from '../stack/options.ts';
import { inspect } from './inspect.ts';
import { type ServerRow, serversIn } from './servers.ts';

interface RedisStatus {
  status: Report['status'];
  report: Report;
  servers: ServerRow[];
  /** Open ones of a running agent. */
  incidents: Incident[];
}

const exitCodes = { healthy: 0, degraded: 1, down: 1, unknown: 3 } as const;
const marks = { healthy: '✔', degraded: '!', down: '✖', unknown: '?' } as const;

export async function runTargetStatus({ options }: Call<typeof statusOptions>, world: World): Promise<Outcome> {
  if (options.watch)
    throw errors.conflictingOptions({
      options: '--watch and --target',
      why: '`rediscue top` and `rediscue watch` keep showing any Redis.',
    });
  const seen = await readRedisStatus(options.target, world);
  const stdout = options.json ? jsonText({ schema: 1, ...documentOf(seen) }) : textOf(seen, world.stdout);
  return { status: exitCodes[seen.status], stdout };
}

/** Shows the project's Redis, and fails all the same: scripts take exit status 2 to mean that there is no stack. */
export async function statusWithoutStack(failure: RediscueError, json: boolean, world: World): Promise<Outcome> {
  const seen = await readRedisStatus(undefined, world);
  return {
    status: failure.exit,
    stdout: json ? jsonText({ ...JSON.parse(failureJson(failure)), ...documentOf(seen) }) : textOf(seen, world.stdout),
    stderr: json ? failureText(failure, world.stderr, false) : `\n${sentences(failure.hint ?? '', world.stderr)}\n`,
  };
}

async function readRedisStatus(target: string | undefined, world: World): Promise<RedisStatus> {
  const inspection = await inspect(target, world);
  const { report } = inspection;
  const servers = serversIn(inspection);
  const open = await openIncidents(world);
  const incidents = target === undefined ? open : incidentsAbout(open, target, servers);
  return { status: worseOf(report.status, incidents), report, servers, incidents };
}

function worseOf(status: Report['status'], incidents: readonly Incident[]): Report['status'] {
  const ofAgent = statusOf({ diagnosis: null, open: incidents, problem: null, members: [] });
  return status === 'down' || ofAgent === 'unknown' ? status : ofAgent;
}

/** What an agent knew when it stopped may no longer be true. */
async function openIncidents(world: World): Promise<Incident[]> {
  try {
    const store = await readStore(homeOf(world.folder));
    try {
      return store.agent === null ? [] : store.incidents({ isOpen: true }).filter(({ wake }) => wake !== 'log');
    } finally {
      store.close();
    }
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    if (error.code !== 'watch/no-data') world.note(`Not checked: open incidents: ${error.message}\n`);
    return [];
  }
}

/** The agent may watch other servers, too. */
function incidentsAbout(open: readonly Incident[], target: string, servers: readonly ServerRow[]): Incident[] {
  const names = new Set([target, ...servers.flatMap((server) => [server.target, server.address])]);
  const isNamed = ({ subject, group }: Incident) => names.has(subject) || (group !== null && names.has(group));
  const groups = new Set(open.filter(isNamed).flatMap(({ group }) => group ?? []));
  return open.filter((incident) => isNamed(incident) || (incident.group !== null && groups.has(incident.group)));
}

const problemOf = ({ code, severity, target, summary }: RootCause) => ({ code, severity, target, summary });

const documentOf = ({ status, report, servers, incidents }: RedisStatus): object => ({
  status,
  servers,
  problems: report.rootCauses.map(problemOf),
  incidents: incidents.map(incidentDocument),
  notChecked: report.notChecked,
});

function textOf({ status, report, servers, incidents }: RedisStatus, terminal: Terminal): string {
  const serious = itemsOf(report, report.rootCauses.filter(isSerious)).map(({ root }) => root.summary);
  const open = incidents.map(({ headline, id }) => `${headline} (incident ${id})`);
  const repeated = new Set(incidents.map(({ headline }) => headline));
  const unchecked = report.status === 'unknown' ? report.notChecked.slice(0, 3) : [];
  const problems = [
    ...serious.filter((summary) => !repeated.has(summary)),
    ...open,
    ...unchecked.map(({ what, why }) => `Not checked: ${what}: ${why}`),
  ];
  const tables = report.targets.map(({ name }) => {
    const rows = servers
      .filter(({ target }) => target === name)
      .map(({ role, address, state }) => [role ?? 'unknown', clean(address), state]);
    return [`  ${clean(name)}`, ...(rows.length > 0 ? columns([['ROLE', 'ADDRESS', 'STATE'], ...rows]) : [])];
  });
  const warnings = report.rootCauses.filter((cause) => !isSerious(cause)).length;
  const paragraphs = [
    [`${marks[status]} ${status === report.status ? verdictLine(report) : '`rediscue watch` has open incidents'}`],
    problems.flatMap((problem) =>
      wrap(clean(problem), terminal.isTerminal ? terminal.width - 4 : Infinity).map(
        (line, index) => `  ${index === 0 ? '-' : ' '} ${line}`,
      ),
    ),
    ...tables,
    [
      ...(serious.length > 0 || unchecked.length > 0 ? ['Causes and fixes: rediscue diagnose'] : []),
      ...(serious.length === 0 && warnings > 0 ? [`See ${plural(warnings, 'warning')}: rediscue diagnose`] : []),
      ...(incidents.length > 0 ? ['Open incidents: rediscue alerts'] : []),
    ],
  ].filter((lines) => lines.length > 0);
  return shownOn(terminal, `${paragraphs.map((lines) => lines.join('\n')).join('\n\n')}\n`);
}
