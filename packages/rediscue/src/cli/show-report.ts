import { resolve } from 'node:path';
import { documentFor, projectsRedis, textFor } from '../common/command/printed-command.ts';
import { errors } from '../common/errors/errors.ts';
import { pathInRepository } from '../common/files/in-repository.ts';
import { outputPath, writePrivately } from '../common/files/output-file.ts';
import { clean } from '../common/text/layout.ts';
import type { Report, RootCause } from '../diagnose/report/contract.ts';
import { type Format, formats, type RenderOptions, renderers } from '../diagnose/report/index.ts';
import { type Circumstances, decideExitCode } from '../diagnose/report/verdict/exit-code.ts';
import { startCommandIn } from '../diagnose/sources/files/start-command.ts';
import { offered } from '../run/fix/offered.ts';
import type { Outcome, World } from './command.ts';
import type { Fixable } from './fix/index.ts';
import type { FixOptions } from './fix/options.ts';

/** Options of every command that ends in a report. */
export interface ReportOptions {
  json: boolean;
  format: string | undefined;
  output: string | undefined;
  'fail-on': string;
  verbose: boolean;
  quiet: boolean;
  /** The command again, ready for `-v` or `--fix`; null where it can't be repeated. */
  again?: string | null;
  /** The folder that the report's paths begin in. */
  folder: string;
  /** The file of saved facts that the report is made from. */
  facts?: string | undefined;
  /** The environment that `--env` names. */
  env?: string | undefined;
  /** False if `--fix` doesn't go with this call. */
  canFix?: boolean;
}

/** Throws when `--json` and `--format` disagree. */
export function formatOf({ json, format }: Pick<ReportOptions, 'json' | 'format'>): Format {
  if (json && format !== undefined && format !== 'json')
    throw errors.conflictingOptions({
      options: `--json and --format ${format}`,
      why: '--json is the short form of --format json.',
    });
  return json ? 'json' : ((format as Format | undefined) ?? 'text');
}

/** `--fix`, then the report on the result. */
export async function fixAndShow(
  fixable: Fixable,
  options: ReportOptions & FixOptions,
  world: World,
  manual: RenderOptions['manual'],
  circumstances: Circumstances,
): Promise<Outcome> {
  const { report, text, tried } = await (await import('./fix/index.ts')).fix(fixable, options, world);
  const shown = await showReport(report, options, world, manual, []);
  const isLoaded = tried.every(({ toLoad }) => toLoad.length === 0);
  const outcome = { ...shown, status: decideExitCode(report, { ...circumstances, fix: { isLoaded } }) };
  // Until the changes are loaded, the app's log is about the old settings, and the report would guess at a new fault.
  const result =
    !isLoaded && report.app === 'fails' ? 'After you have loaded it, check again: rediscue diagnose\n' : outcome.stdout;
  if (!options.json && options.format === undefined) return { ...outcome, stdout: `${text}\n${result}` };
  return { ...outcome, stderr: `${outcome.stderr ?? ''}${text}` };
}

/** The report on the screen or in a file. `notes` go to stderr. */
export async function showReport(
  whole: Report,
  options: ReportOptions,
  world: World,
  manual: RenderOptions['manual'],
  notes: string[],
): Promise<Omit<Outcome, 'status'>> {
  const format = formatOf(options);
  // Saved facts may be about files that aren't here.
  const report = options.facts === undefined ? await offered(whole, options.folder, world.environment) : whole;
  const screen: RenderOptions = {
    ...world.stdout,
    verbose: options.verbose,
    failsOnWarnings: ['warning', 'info'].includes(options['fail-on']),
    ...(options.canFix === false && { canFix: false }),
    ...(options.env !== undefined && { environment: options.env }),
    ...(options.again !== undefined && { again: options.again }),
    ...(resolve(options.folder) !== resolve(world.folder) && { elsewhere: options.folder }),
  };
  if (report.app === 'not-seen' && report.look === 'live' && options.facts === undefined)
    screen.startCommand = startCommandIn(options.folder);
  if (format === 'sarif' || format === 'junit') screen.within = await pathInRepository(options.folder);
  const redis = world.redis?.() ?? projectsRedis;
  const render = (as: Format, how: RenderOptions) =>
    renderers[as](as === 'text' ? report : documentFor(report, redis), manual ? { ...how, manual } : how);
  let shown: Format = format;
  if (options.output !== undefined) {
    const file = await outputPath(options.output, formats[format], report.takenAt);
    const text = render(format, { ...screen, colour: false, unicode: true });
    await writePrivately(file, format === 'text' ? textFor(text, { ...redis, program: 'rediscue' }) : text);
    notes.push(`Report: ${file}`);
    // The file has the report; the person gets the summary, a program that asked for JSON still gets JSON.
    shown = options.json ? 'json' : 'text';
  }
  const stdout = options.quiet && shown === 'text' ? briefly(report) : render(shown, screen);
  return {
    stdout,
    stderr: options.quiet || notes.length === 0 ? '' : `${notes.join('\n')}\n`,
  };
}

const briefly = (report: Report): string =>
  report.rootCauses
    .filter(({ severity }) => severity === 'critical' || severity === 'error')
    .map(({ severity, code, summary }: RootCause) => `${severity} ${code}: ${clean(summary)}\n`)
    .join('');
