/** The prefix that a container engine, a process manager or a platform adds to each line of an app. */
export interface Prefix {
  length: number;
  /** The container or process. */
  writer: string | null;
  time: string | null;
  /** Only where no other program writes this form. */
  platform: string | null;
}

const date = String.raw`\d{4}-\d\d-\d\d`;
const clock = String.raw`\d\d:\d\d:\d\d`;
const isoStamp = String.raw`${date}T[\d:.]{8,18}(?:Z|[+-]\d\d:?\d\d)`;
const level = '(?:TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|CRITICAL|FATAL)';
/** Any word would also match `user:password: `. */
const script = '(?:dev|start|serve|preview|watch|worker|build|test)';

/** Compose and pm2, kubectl, concurrently, Turborepo. */
const writers = [
  String.raw`(?<service>(?!${level} )(?:\d{1,3}\|)?[a-zA-Z][\w.-]{0,80}) {1,40}\| ?`,
  String.raw`\[(?<pod>pod/[^\]\s]{1,200})\] `,
  String.raw`(?<process>(?:\[\d{1,2}\] ){1,3})(?!\d+ \w{3} )`,
  String.raw`(?<task>[@a-z][\w./-]{0,80}:${script}(?::[\w-]{1,30})?):(?: |$)`,
];
const times = [
  // Heroku, journalctl and syslog.
  String.raw`(?:(?<time>${isoStamp})|\w{3} [ \d]\d ${clock}) (?:[\w.-]{1,80} )?` +
    String.raw`(?<unit>[\w.-]{1,60}\[[\w.-]{1,60}\]):(?: |$)`,
  // Fly.io.
  String.raw` ?(?<flyTime>${isoStamp}) (?<machine>[a-z]{1,20}\[\w{1,40}\]) [a-z]{3} \[[a-z]{1,10}\]`,
  // CloudWatch has milliseconds, and prints six digits. The last part of a stream's name changes with each start.
  String.raw`(?<awsTime>${date}T${clock}\.\d{3}000\+00:00) (?<stream>[\w./-]{1,200})/[\w.$[\]-]{1,200}(?: |$)`,
  // Container engines and Azure App Service. DigitalOcean names the component first.
  String.raw`(?:(?<component>[a-z][\w-]{0,60}) )?(?<stamp>${date}T${clock}\.\d{7,9}(?:Z|[+-]\d\d:\d\d))` +
    '(?: |$)(?:std(?:out|err) [FP] )?',
  // Render, Cloud Run, and the short form of CloudWatch. Before a zone or a level, it is the app's own time.
  String.raw`(?<plain>${date}[T ]${clock})(?: |$)(?! *\[?${level}\b|[+-]\d|UTC)`,
];
const pattern = new RegExp(`^(?:${writers.join('|')})?(?:${times.join('|')})?`);

export function prefixOf(line: string): Prefix {
  const { 0: prefix = '', groups = {} } = pattern.exec(line) ?? {};
  const { service, pod, process, unit, machine, stream, component, time, flyTime, awsTime, stamp, plain } = groups;
  const named = service ?? pod ?? process ?? groups.task;
  return {
    length: prefix.length,
    writer: named ?? unit?.replace(/\[\d+\]$/, '') ?? machine ?? stream ?? component ?? null,
    time: time ?? flyTime ?? awsTime ?? stamp ?? plain ?? null,
    platform: platformIn(groups),
  };
}

function platformIn({ time, unit, machine, stream }: Readonly<Record<string, string | undefined>>): string | null {
  if (machine !== undefined) return 'Fly.io';
  if (stream !== undefined) return 'AWS';
  // In syslog, the brackets have the ID of a process. Dokku has the same form as Heroku, with another form of time.
  return /\.\d{6}\+00:00$/.test(time ?? '') && /^(?:app|heroku)\[\D/.test(unit ?? '') ? 'Heroku' : null;
}
