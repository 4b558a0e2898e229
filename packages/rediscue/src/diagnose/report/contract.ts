import { z } from 'zod';
import { LogEnvironments } from '../../facts/apps/app.ts';
import { Sides } from '../../facts/apps/found-settings.ts';
import { AppsFact } from '../../facts/apps/surveyed-app.ts';
import { Link } from '../../facts/diagnosis/link.ts';
import { SurveyFact } from '../../facts/hosting/survey.ts';
import { HarmKind } from '../../facts/servers/harm.ts';
import { FilePlace, NotChecked } from '../../facts/shared.ts';
import { needs } from '../judge/actions/needs.ts';

/**
 * The document that `rediscue diagnose --json` prints, version 1: what scripts may rely on. More may be
 * added; what is here keeps its meaning. Only types are taken from here at run time, so that a
 * diagnosis does not pay for zod; `docs/reference/report.schema.json` is generated from it.
 */

export const Severity = z.enum(['critical', 'error', 'warning', 'info']).meta({
  description:
    'critical: the app cannot use Redis, or its data or security is at acute risk. error: it can use Redis in ' +
    'part, or data is at risk. warning: it will cause trouble later. info: good to know.',
});
export type Severity = z.infer<typeof Severity>;

const Status = z.enum(['healthy', 'degraded', 'down', 'unknown']).meta({
  description:
    'down: some root cause is critical. degraded: some root cause is an error. Warnings leave it healthy. ' +
    'unknown: nothing could be checked, or files were left out; `notChecked` has the reasons.',
});

const code = z
  .string()
  .regex(/^[a-z]+\/[a-z0-9-]+$/)
  .meta({ description: 'A code, `family/kebab-name`. `rediscue explain CODE` explains it.' });
const key = z.string().meta({
  description:
    'Identifies the finding in this report and in later ones. It has no line number and no measured value, so it ' +
    'stays the same. Compare it as a whole.',
});
const basis = z
  .enum(['seen', 'inferred'])
  .optional()
  .meta({
    description:
      "seen: a server's answer, a log or a file's content shows it. inferred: it is a guess at what the app does, " +
      'mostly from its source code.',
  });
const evidenceIds = z.array(z.string()).meta({ description: 'Ids of entries in `evidence`.' });
const targetName = z
  .string()
  .nullable()
  .meta({ description: 'Name of the target, without secrets; null if it belongs to no target.' });

const ReportTarget = z.object({
  name: z.string().meta({ description: 'The target without secrets: `redis://user:***@host:6379/0`.' }),
  declaredIn: z.array(FilePlace).meta({ description: 'Files that declare it; empty for a command-line argument.' }),
  looked: z.boolean().meta({
    description: 'Whether it was checked. If not, `notChecked` has the reason.',
  }),
});

const ChainLink = z.object({
  code,
  why: z.string(),
  quote: z.string().optional().meta({ description: "The line of an app's log that shows it, as in `links`." }),
  evidence: evidenceIds,
});

const edits = z.array(
  z.union([
    z.object({
      file: z.string(),
      line: z.number().int().positive(),
      find: z.string(),
      replace: z.string(),
      findsPassword: z
        .literal(true)
        .exactOptional()
        .meta({ description: '`***` stands for the password in that line.' }),
    }),
    z.object({
      file: z.string(),
      line: z.number().int().positive(),
      insertBelow: z.string(),
      copiesPassword: z
        .literal(true)
        .exactOptional()
        .meta({ description: '`***` stands for the password in that line.' }),
    }),
  ]),
);

const Offer = z.object({
  state: z.enum(['possible', 'refused', 'unchecked']),
  why: z.string().optional().meta({ description: 'Why the runbook refuses.' }),
  hint: z.string().optional().meta({ description: 'What to do about the refusal.' }),
  needsSudo: z.literal(true).optional().meta({ description: 'Start the runbook with `sudo`.' }),
  target: z.string().optional().meta({ description: 'For `--target`, if the runbook fits several targets.' }),
});
export type Offer = z.infer<typeof Offer>;

const ReportFix = z.object({
  title: z.string(),
  commands: z.array(z.string()).meta({ description: 'Exact commands for this target, never with a secret in them.' }),
  risk: z.enum(['safe', 'disruptive', 'destructive']),
  runbook: z.string().nullable(),
  offer: Offer.optional().meta({ description: "Whether the runbook can make its plan here. Absent: it wasn't asked." }),
  given: z
    .record(z.string(), z.string())
    .optional()
    .meta({ description: 'Values that the runbook needs, as for `rediscue run --set`.' }),
  rights: z
    .object({ user: z.string(), rules: z.array(z.string()) })
    .optional()
    .meta({ description: 'The rights that it gives a user, as for `rediscue acl apply`.' }),
  verify: z.string().meta({ description: 'A command, or what a person should see, that shows whether it helped.' }),
  verifyIsObservation: z
    .literal(true)
    .optional()
    .meta({ description: '`verify` is what a person should see, not a command.' }),
  isConditional: z.literal(true).optional().meta({
    description:
      "It helps only in the case that its title names, so an incident's report proposes it after the others.",
  }),
  changes: z.boolean().meta({ description: 'False: it only shows more, and changes nothing.' }),
  needs: z.array(z.enum(needs)).meta({
    description:
      'What you need besides a shell. password: the password of the app, in REDISCLI_AUTH. admin-password: the ' +
      'password of an administrator, in REDISCLI_AUTH. root: run it as root. editor: change something by hand. ' +
      'cluster, cloud: credentials for it.',
  }),
  usesSudo: z.literal(true).optional().meta({
    description: 'It needs root, and its commands have `sudo` where they need it. Start its runbook with `sudo` too.',
  }),
  places: z
    .array(FilePlace.extend({ how: z.string().optional() }))
    .meta({ description: 'Where to edit files by hand, before you run the commands. `how` says what to write.' }),
  edits: edits.optional().meta({
    description:
      'The exact changes that `--fix` makes, if they are known. `find` occurs once in the line. `insertBelow` is ' +
      'indented like the line, plus its own leading spaces.',
  }),
});

const Question = z
  .object({
    text: z.string().meta({ description: 'For a person: `Redis is running on port 33000. Did you mean that one?`' }),
    port: z.number().int().nullable().meta({ description: 'The port that a yes selects; null if there are several.' }),
    edits: edits.meta({ description: 'What a yes changes in files; empty if that is not known exactly.' }),
    sendsPassword: z.boolean().meta({ description: 'After a yes, the configured password is also sent there.' }),
  })
  .meta({
    description:
      'A question that only a person can answer. `--fix` asks it separately, and `--yes` does not answer it.',
  });

export const RootCause = z.object({
  key,
  code,
  severity: Severity,
  basis,
  target: targetName,
  summary: z.string().meta({ description: 'What is wrong, in one sentence.' }),
  where: z.array(FilePlace),
  chain: z.array(ChainLink).meta({ description: 'From the symptom (first) to this cause (last).' }),
  evidence: evidenceIds,
  queue: z
    .object({ name: z.string(), group: z.string().nullable() })
    .optional()
    .meta({ description: 'The queue that it is about. `group`: the consumer group of a stream.' }),
  isUrgent: z
    .literal(true)
    .optional()
    .meta({ description: 'A warning that the first screen shows, although others with its code are only counted.' }),
  likely: z
    .array(z.string())
    .optional()
    .meta({ description: 'What may be behind it, the most likely first. None of it is proven.' }),
  also: z
    .array(z.object({ key, target: targetName }))
    .optional()
    .meta({ description: 'The other findings with the same mistake. The summary, places and fixes cover them too.' }),
  sides: Sides.optional().meta({ description: 'What the app uses, beside what its Redis has.' }),
  remedies: z.array(ReportFix),
  question: Question.optional(),
});
export type RootCause = z.infer<typeof RootCause>;

export const Finding = z.object({
  key,
  code,
  severity: Severity,
  basis,
  target: targetName,
  summary: z.string(),
  where: z.array(FilePlace),
  evidence: evidenceIds,
  explainedBy: code
    .nullable()
    .meta({ description: 'The code of the finding that explains this one; null for a root cause.' }),
});
export type Finding = z.infer<typeof Finding>;

export const Evidence = z.object({
  id: z.string(),
  probe: z.string().meta({ description: 'What was measured. `facts.schema.json` describes `data` for each probe.' }),
  subject: z.string().meta({ description: '`host:port`, the path of a socket, or `this machine`.' }),
  target: targetName,
  at: z.iso.datetime(),
  durationMs: z.number().nonnegative(),
  data: z.unknown(),
});
export type Evidence = z.infer<typeof Evidence>;

const LoggedError = z
  .object({
    by: z.enum(['app', 'server']).meta({ description: 'Who wrote it.' }),
    error: z.string().meta({ description: 'Its ID in the table of errors.' }),
    text: z.string().meta({ description: 'The line, without secrets.' }),
    log: z.string().meta({ description: 'A path, `-` for standard input, or the command that shows the log.' }),
    line: z.number().int().nullable().meta({ description: 'Of the last one; null if it is unknown.' }),
    count: z.number().int(),
    environments: LogEnvironments.optional(),
  })
  .meta({ description: 'The current error of a log that the report begins with.' });

export const ReportedHarm = z.object({
  kind: HarmKind,
  reason: z.string().nullable().meta({ description: "An error code, a command, a setting, or an incident's ID." }),
  target: z.string(),
  server: z.string(),
  count: z.number().nullable().meta({ description: 'At least this many commands, connections, keys or times.' }),
  at: z.iso.datetime().nullable().meta({ description: 'When it happened. Null: at some time after `since`.' }),
  since: z.iso.datetime().nullable().meta({ description: "The server's start, when its counters began." }),
  isOngoing: z.boolean().meta({ description: 'It was seen during this check, or its incident is open.' }),
  isMinor: z.boolean().meta({ description: 'It is too old or too ordinary for the short report.' }),
  commands: z.array(z.string()),
  clients: z.array(z.string()).meta({ description: 'Whom it hit. For a flush or a stall: who sent the command.' }),
  summary: z.string(),
  next: z.object({
    title: z.string(),
    command: z.string().nullable(),
    note: z.string().optional().meta({ description: 'What the command needs, such as a password.' }),
  }),
  explainedBy: code.nullable().meta({ description: 'The finding that explains or states it; null if there is none.' }),
});
export type ReportedHarm = z.infer<typeof ReportedHarm>;

export const Report = z
  .object({
    schema: z.literal(1),
    tool: z.string().meta({ description: 'Name and version of what made the report: `rediscue 0.6.0`.' }),
    takenAt: z.iso.datetime().meta({ description: 'When gathering began.' }),
    status: Status,
    app: z
      .enum(['works', 'fails', 'not-seen'])
      .optional()
      .meta({
        description:
          'What was seen of the app itself. works: it got a good reply while it was watched, Redis runs its ' +
          'commands, or its health URL says that it can use Redis. fails: its connections, its log, its exit or its ' +
          'URL show a failure, and `status` is never healthy. ' +
          'not-seen: `status` is about Redis alone.',
      }),
    loggedError: LoggedError.optional(),
    links: z.array(Link).optional().meta({
      description: "What was seen of each app's use of each address. The verdict follows from these. Not from `audit`.",
    }),
    durationMs: z.number().nonnegative(),
    look: z.enum(['live', 'files']).meta({ description: 'files: only files were read, as `rediscue audit` does.' }),
    budgetMs: z.number().nonnegative().meta({ description: 'Milliseconds; 0 where nothing was contacted.' }),
    targets: z.array(ReportTarget),
    running: SurveyFact.extend({ apps: AppsFact.shape.apps }).optional().meta({
      description: 'What runs on this machine. Not from the agent, and not for a typed URL of another machine.',
    }),
    rootCauses: z.array(RootCause).meta({
      description:
        'Every finding of severity warning or above that no other finding explains, the worst first. Within one ' +
        'severity, what is happening now comes before standing advice.',
    }),
    findings: z.array(Finding).meta({ description: 'All findings, including the root causes.' }),
    harm: z.array(ReportedHarm).optional().meta({
      description:
        'What the servers refused, lost or held up, if anything. Harm that is over leaves `status` as it is.',
    }),
    evidence: z.array(Evidence).meta({ description: 'Everything that was measured in this run.' }),
    notChecked: z.array(NotChecked),
    isCutShort: z.boolean().optional().meta({
      description: 'Some files of the project were not read: they may declare further targets. See `notChecked`.',
    }),
  })
  .meta({ title: 'rediscue diagnose --json', description: 'The report of one diagnosis.' });
export type Report = z.infer<typeof Report>;

/** What `--json` prints instead if the command failed (exit status 2, 3 or 130). */
export const ErrorDocument = z
  .object({
    schema: z.literal(1),
    error: z.object({
      code: z.string().meta({ description: 'A stable code, `family/kebab-name`.' }),
      message: z.string().meta({ description: 'One sentence for a person.' }),
      hint: z.string().nullable().meta({ description: 'What to do instead, or next.' }),
      exit: z.int().meta({ description: 'The exit status. 2: wrong usage. 3: could not run. 130: interrupted.' }),
    }),
    report: Report.optional().meta({
      description: 'If `diagnose` found no target, or could check none: what it found in files and on this machine.',
    }),
  })
  .meta({ title: 'rediscue error', description: 'The error of a command that failed.' });
export type ErrorDocument = z.infer<typeof ErrorDocument>;
