import { z } from 'zod';
import { filePath, flag, port, text, variable } from './text.ts';

const url = () => text('a URL such as redis://cache.internal:6379/0');
const addresses = (example: string) => {
  const allowed = `a list of addresses such as [${example}]`;
  return z
    .array(text(allowed).regex(/^(\[[0-9a-fA-F:.%]+\]|[^\s:/@[\]]+)(:\d{1,5})?$/, { error: allowed }), {
      error: allowed,
    })
    .min(1, { error: allowed });
};

const Tls = z
  .strictObject(
    {
      caFile: filePath().optional().meta({
        description:
          "The CA certificate that signed the server's certificate. Default: the CA certificates of the system.",
      }),
      certFile: filePath().optional().meta({ description: 'The client certificate, if the server requires one.' }),
      keyFile: filePath().optional().meta({ description: 'The private key of the client certificate.' }),
      serverName: text('the name of a host')
        .optional()
        .meta({ description: "The name in the server's certificate. Default: the host." }),
    },
    { error: 'true, false, or a map of TLS files' },
  )
  .refine(({ certFile, keyFile }) => (certFile === undefined) === (keyFile === undefined), {
    error: 'both certFile and keyFile, or neither',
  });

/** The one of these that is given says where the server is. */
const placeKeys = ['url', 'urlEnv', 'host', 'sentinels', 'nodes'] as const;
const passwordKeys = ['passwordEnv', 'passwordFile', 'password', 'passwordCommand', 'passwordFrom'] as const;

const TargetSettings = z
  .strictObject(
    {
      url: url().optional().meta({
        description:
          'The URL without the password: redis://, rediss://, unix://, sentinel:// or cluster://, for example.',
      }),
      urlEnv: variable().optional().meta({
        description:
          'The variable with the URL. It is read from the environment, or from .env.local or .env next to this file.',
      }),
      host: text('the name or address of a host')
        .regex(/^[^\s/@]+$/, { error: 'the name or address of a host' })
        .optional()
        .meta({ description: 'Host name or IP address of the server, instead of a URL.' }),
      port: port().optional().meta({ description: 'Port of the host.', default: 6379 }),
      sentinels: addresses('s1:26379, s2:26379')
        .optional()
        .meta({ description: 'The addresses of the Sentinels, instead of a URL.' }),
      primary: text('the name of the primary, as the Sentinels know it')
        .optional()
        .meta({ description: 'The name of the primary in the Sentinel configuration.', default: 'mymaster' }),
      nodes: addresses('n1:7000, n2:7001')
        .optional()
        .meta({ description: 'Some nodes of a cluster, instead of a URL.' }),
      database: z
        .int({ error: 'the number of a database, from 0' })
        .min(0, { error: 'the number of a database, from 0' })
        .max(999_999_999, { error: 'the number of a database, from 0' })
        .optional()
        .meta({ description: 'The database number.', default: 0 }),
      username: text('a text').optional().meta({ description: 'The ACL user of the app.', default: 'default' }),
      passwordEnv: variable()
        .optional()
        .meta({
          description:
            'The variable with the password. It is read from the environment, or from .env.local or .env next to ' +
            'this file.',
        }),
      passwordFile: filePath()
        .optional()
        .meta({ description: 'The file with the password. A line break at the end is ignored.' }),
      password: text('a text, in quotation marks where it looks like a number')
        .optional()
        .meta({ description: 'The password. Better: passwordEnv or passwordFile.' }),
      passwordCommand: text('a shell command')
        .optional()
        .meta({
          description:
            'A shell command that prints the password or a token. It runs again before the token expires. You have ' +
            'to allow it once.',
          examples: ['vault kv get -field=password secret/redis'],
        }),
      passwordFrom: z
        .enum(['aws-iam', 'microsoft-entra', 'google-iam'], { error: 'aws-iam, microsoft-entra or google-iam' })
        .optional()
        .meta({
          description: "Log in with a token of this machine's cloud login. You have to allow it once.",
          examples: ['aws-iam'],
        }),
      cacheName: text('the name of a cache')
        .optional()
        .meta({ description: "With `passwordFrom: aws-iam`: the name of the cache, if the host doesn't show it." }),
      serverless: flag().optional().meta({
        description: "With `passwordFrom: aws-iam`: it is a serverless cache, if the host doesn't show that.",
        default: false,
      }),
      sentinelUsername: text('a text')
        .optional()
        .meta({ description: 'The ACL user for the Sentinels, if they need another one.' }),
      sentinelPasswordEnv: variable().optional().meta({
        description: 'The variable with the password for the Sentinels, if they need another one.',
      }),
      tls: z.union([flag(), Tls], { error: 'true, false, or a map of TLS files' }).optional().meta({
        description: 'Use TLS: true, false, or a map with the certificate files. A URL sets this with its scheme.',
        default: false,
      }),
      readOnly: flag().optional().meta({
        description: 'The app only reads from it. A replica is fine, and Rediscue writes nothing to it.',
        default: false,
      }),
      environment: z
        .enum(['production', 'staging', 'development'], { error: 'production, staging or development' })
        .optional()
        .meta({
          description: 'Where it runs. Before `config`, `acl` or `run` changes production, you type its name.',
          examples: ['production'],
        }),
      use: text('a word such as cache, session or queue').optional().meta({ description: 'What the app uses it for.' }),
    },
    { error: 'a URL, or a map of settings' },
  )
  .superRefine((target, context) => {
    const issue = (path: string[], allowed: string) => context.addIssue({ code: 'custom', path, message: allowed });
    const [first, second] = placeKeys.filter((key) => target[key] !== undefined);
    if (first === undefined) issue([], `a map with one of ${placeKeys.join(', ')}`);
    if (second !== undefined) issue([second], `removed, because ${first} is set too`);
    const [, again] = passwordKeys.filter((key) => target[key] !== undefined);
    if (again !== undefined) issue([again], `removed: use only one of ${passwordKeys.join(', ')}`);
    for (const key of ['cacheName', 'serverless'] as const)
      if (target[key] !== undefined && target.passwordFrom !== 'aws-iam')
        issue([key], 'removed, or used together with passwordFrom: aws-iam');
    if (first !== undefined && target.port !== undefined && target.host === undefined)
      issue(['port'], 'removed, or used together with host');
    if (first !== undefined && target.primary !== undefined && target.sentinels === undefined)
      issue(['primary'], 'removed, or used together with sentinels');
  })
  .meta({ description: 'One Redis that your app uses.' });
export type TargetSettings = z.infer<typeof TargetSettings>;

const targetName = 'a name of letters, digits, dots, hyphens and underscores';

export const Targets = z
  .record(
    z.string().regex(/^[A-Za-z0-9][\w.-]*$/, { error: targetName }),
    z.union([url(), TargetSettings], { error: 'a URL, or a map of settings' }),
    {
      error: 'a map: the name of each target, and its URL or settings',
    },
  )
  .meta({
    description:
      'The Redis servers that your app uses, with names that you choose: `rediscue diagnose NAME`. They override ' +
      'the other files of the project.',
  });
