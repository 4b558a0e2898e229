import { z } from 'zod';
import { BadValue, FilePlace, SecretShape, UnknownWord } from '../shared.ts';
import { cloudObjects } from './cloud-objects.ts';
import { objectOf } from './object-of.ts';
import { pipelineObjects } from './pipeline-objects.ts';

/** Lines for which a server refuses to start. */
const RefusedLines = z.array(
  z.object({
    place: FilePlace,
    reason: z.string(),
    /** The directive on that line, if it can be parsed: `maxmemory`. */
    directive: z.string().optional(),
    correction: z.object({ find: z.string(), replace: z.string() }).optional(),
    unknownWord: UnknownWord.optional(),
  }),
);

/** Objects that files declare, other than programs and targets. Each kind has only the fields that causes use. */
const DeclaredObject = z.discriminatedUnion('kind', [
  ...cloudObjects,
  ...pipelineObjects,

  objectOf('redis-conf', {
    sentinel: z.boolean(),
    /** Something of the project fills it in before a server reads it. */
    isFilledIn: z.boolean().default(true),
    problems: RefusedLines,
    /** References such as `${REDIS_PASSWORD}`, as they are written. */
    variables: z.array(z.object({ place: FilePlace, directive: z.string(), text: z.string() })),
  }),
  objectOf('grafana-datasource', {
    /** Where it has its address, the variable that gives it, and whether TLS is on. Saved facts have other plugins. */
    redis: z
      .object({ place: FilePlace, variable: z.string().nullable(), hasTls: z.boolean(), settings: FilePlace })
      .optional(),
  }),
  objectOf('acl-file', { problems: RefusedLines.default([]) }),
  /** A file that its own program refuses. */
  objectOf('refused-file', {
    /** That program, as people call it. */
    by: z.string(),
    format: z.string(),
    /** An application or a server is started from the file. */
    starts: z.boolean(),
    variant: z.string().nullable(),
    fault: z.string(),
    /** The name that is nearest to an unknown one. */
    meant: z.string().optional(),
  }),
  /** A Redis password in plain text in a file, and not by reference. */
  objectOf('literal-secret', {
    /** Program that gets it; null for code and scripts. */
    by: z.string().nullable(),
    format: z.string(),
    variant: z.string().nullable(),
    how: z.enum(['variable', 'command', 'script', 'code']),
    shape: SecretShape,
    /** Its words say that it is for development, a test or an example. */
    isObvious: z.boolean(),
  }),
  /** A path with our secrets or data that this Dockerfile copies. `rule`: the line that its ignore file lacks. */
  objectOf('private-in-build', {
    holds: z.string(),
    ignoreFile: z.string(),
    rule: z.string(),
    /** The rule alone would break the build or the app. */
    isNeeded: z.literal(true).optional(),
  }),
  /** A script that starts a server, and does what a cause looks for. */
  objectOf('start-script', {
    /** File with a password in it that the script prints. */
    printedSecret: z.string().nullable(),
    asksSentinel: z.boolean(),
    /** It makes the server the primary by itself: by its number, or where nothing else is known. */
    assumesPrimary: z.boolean(),
  }),
  /** A host, by its name, that the start script of a container connects to. */
  objectOf('script-address', {
    /** Subject of its fact. */
    program: z.string(),
  }),
  /** An address that code reads and a program lacks, while another program of the same code has it. */
  objectOf('missing-variable', {
    /** Subject of its fact. */
    program: z.string(),
    readAt: FilePlace,
    givenTo: z.object({ name: z.string(), place: FilePlace }),
    /** The code first asks the environment, and may go on without it. */
    isConditional: z.boolean().optional(),
  }),
  /** An address that the code of a program reads, and that is empty where it is set, or set nowhere. */
  objectOf('unset-address', {
    /** Subject of its fact. */
    program: z.string(),
    form: z.enum(['url', 'address', 'host']),
    readAt: FilePlace,
  }),
  /** A setting that code needs at its start under this name, while the files set it under another one. */
  objectOf('misnamed-setting', { isSet: z.object({ name: z.string(), place: FilePlace }) }),
  /** A client whose address is fixed to its own machine, named after the platform that the project is deployed to. */
  objectOf('localhost-client', {
    library: z.string(),
    /** The variable that has the address there. */
    variable: z.string(),
  }),
  /** A client of a platform's own Redis, named after the platform, that says nothing about certificates. */
  objectOf('client-without-certificate-options', { library: z.string(), variable: z.string() }),
  /** A client on top of ioredis, by its library, that doesn't set the option `family`. */
  objectOf('client-without-family', {
    variable: z.string(),
    /** The platform whose private name files give that variable. */
    privateNetwork: z.string().nullable(),
    /** The newest ioredis that files allow: `5.4.1`, `5.x.x`. */
    maxVersion: z.string().nullable(),
    /** The variable by which a published image sets that option. Nothing sets it. */
    unsetSwitch: z.string().nullable(),
  }),
  /** A service without a password, to which the project's code sends one when it runs on the host. */
  objectOf('unneeded-default-password', {
    /** Those that use it without a password. */
    clients: z.array(z.string()),
  }),
  /** A client, by its library, that logs in with an empty password to a server that has none. */
  objectOf('empty-login', {
    /** The place that sets the empty password. */
    setAt: FilePlace,
    server: z.string(),
    /** The variable that the client's code reads for it. */
    variable: z.string().nullable(),
  }),
  /** A client, by its library, that sends no password to a server to which another client of the same program does. */
  objectOf('client-without-password', {
    host: z.string(),
    beside: FilePlace,
    /** The variable with the password. */
    variable: z.string().nullable(),
  }),
  /**
   * A client, by its library, that takes its default address, while others of the same application get the
   * address of its Redis.
   */
  objectOf('client-apart', {
    /** The unset variable that it reads. */
    variable: z.string().nullable(),
    address: z.string(),
    /** The code names that address itself. */
    isWritten: z.boolean(),
    /** The variables that the other clients read. `beside` is the place of one of those clients. */
    others: z.array(z.string()),
    beside: FilePlace,
    /** They hold the address in another form than this client takes, such as a URL for its host. */
    hasOtherForm: z.literal(true).optional(),
    /** The address of the other clients, if files show it. */
    elsewhere: z.string().nullable(),
    /** To a platform or an image where no Redis runs beside the application. */
    isDeployed: z.boolean(),
    /** The platform's add-on that sets `others`: `add-on heroku-redis`. */
    addon: z.string().optional(),
  }),
  /** A variable that a client reads in another form than its value has. The value itself may hold a password. */
  objectOf('address-form', {
    library: z.string(),
    shape: z.enum(['has-scheme', 'no-scheme', 'no-parameter', 'user-in-list']),
    /** The value, where it holds no login. */
    text: z.string().nullable(),
    /** The template that shows the value. */
    shownAt: FilePlace.nullable(),
    /** The platform that sets it in a deployment. */
    platform: z.string().nullable(),
  }),
  /** A variable that a deployment with a managed Redis sets, and that a client reads as one address. */
  objectOf('address-variable', {
    library: z.string(),
    client: FilePlace,
    /** The unset variable that the code reads for a cluster. */
    reads: z.string().nullable(),
  }),
  /** The password of a cluster where its client, by the library, reads it for one node at most. */
  objectOf('cluster-login', {
    /** The variable that holds it. */
    variable: z.string().nullable(),
    /** The option from which the library reads the credentials for all nodes. */
    instead: z.string(),
  }),
  /** A Redis that the settings of a framework declare, and that none of its drivers uses. */
  objectOf('unused-redis', {
    /** The variable that makes a driver use it, with the value `redis`. */
    variable: z.string().nullable(),
  }),
  /** A channel, by its name in the code that publishes to it, to which Laravel adds a prefix. */
  objectOf('prefixed-channel', { prefix: z.string(), prefixAt: FilePlace }),
  /** A client of node-redis, by its name in the code, in a project that never calls `connect()`. */
  objectOf('client-without-connect', {
    package: z.string(),
    /** The version of that package, and of connect-redis if this file uses it. */
    major: z.number().nullable(),
    storeMajor: z.number().nullable(),
    hasLegacyMode: z.boolean(),
  }),
  /** A variable without which a published image doesn't start, and which nothing sets. */
  objectOf('image-variable-unset', {
    /** Subject of its fact. */
    program: z.string(),
    form: z.enum(['url', 'address', 'host']),
    /** A variable that is set instead, under a wrong name. */
    misnamed: z.object({ name: z.string(), place: FilePlace }).nullable(),
  }),
  /** A service of a platform that leads to a port of a Redis server, named after its application. */
  objectOf('platform-port', { platform: z.string(), port: z.number() }),
  /** A platform, by name, that creates databases for an application, but not the Redis that its code needs. */
  objectOf('platform-without-redis', {
    variable: z.string(),
    library: z.string(),
    readAt: FilePlace,
  }),
  /** A bad value in a template that is copied into place. `variant`: the environment in the template's name. */
  objectOf('deployed-template', { ...BadValue.shape, copiedAt: FilePlace, variant: z.string().nullable() }),
  /** A switch that makes the application run without Redis. */
  objectOf('off-switch', {}),
  /** A server that people start by itself, by a guide of the project: its application then runs on the host. */
  objectOf('started-apart', {}),
  objectOf('code-library', { use: z.string().nullable(), folder: z.string(), development: z.boolean() }),

  objectOf('compose-project', { group: z.string(), files: z.array(z.string()) }),
  /** Something makes compose call containers `shop_redis_1`, as it did before its release 2. */
  objectOf('compose-old-names', {}),
  objectOf('compose-network', { group: z.string(), external: z.boolean(), realName: z.string().nullable() }),
  objectOf('compose-volume', {}),
  objectOf('compose-secret', {}),
  objectOf('compose-config', {}),
  /** Named after the service that uses the network of another one (`of`: a service, or a container). */
  objectOf('compose-shared-network', { group: z.string(), of: z.string().optional() }),
  /** Named after the service that is given these names by hand. */
  objectOf('compose-extra-hosts', { group: z.string(), hosts: z.array(z.object({ name: z.string() })) }),
  /**
   * Variables that nobody sets, in a part of a service such as its command; named after the service. Null: what follows
   * a `$` is no name of a variable, but the rest of a password.
   */
  objectOf('compose-unset', {
    group: z.string(),
    field: z.string(),
    names: z.array(z.string().nullable()),
    /** The server's option that is left without a value, because the variable has no quotes around it. */
    emptyOption: z.string().optional(),
    /** There is no `.env` beside the compose file. */
    lacksDotenv: z.literal(true).optional(),
    /** The template of a missing `.env` that has one of the names. */
    template: z.string().optional(),
  }),
  /** A variable in the command of a service, whose value does not stay one word. */
  objectOf('compose-split-value', { group: z.string(), variable: z.string() }),
  /** An image gets a server's configuration. */
  objectOf('dockerfile-copy', {}),

  /** Lua in OpenResty that connects to Redis by the name that it is given. */
  objectOf('lua-client', {}),

  /** A transaction in code. `keys`: how its keys begin, each once, as far as they are written out. */
  objectOf('transaction', { keys: z.array(z.string()) }),

  /** A chart of Redis or Valkey with its values. */
  objectOf('helm-release', {
    publisher: z.enum(['bitnami', 'cloudpirates', 'valkey']),
    topology: z.enum(['standalone', 'replicated', 'cluster']),
    servers: z.number(),
    sentinels: z.number(),
    image: z.string().nullable(),
    minReplicasToWrite: z.number().nullable(),
    places: z.object({
      topology: FilePlace.nullable(),
      image: FilePlace.nullable(),
      sentinel: FilePlace.nullable(),
      /** The value by which its primary starts empty in a new pod. */
      lostAtRestart: FilePlace.optional(),
    }),
  }),
  /** A value for the login of a chart, at a place that this version of the chart doesn't read. */
  objectOf('chart-value-unread', {
    /** `bitnami/redis 17.3.5` */
    chart: z.string(),
    /** The place that it reads, which nothing sets. */
    instead: z.string(),
    /** The intended setting: a password, a Secret that has it, or none. */
    means: z.enum(['password', 'secret', 'none']),
    /** The line's text, where it holds no secret. */
    written: z.string().nullable(),
  }),
  /** The Secret from which a published chart takes the password of its Redis, called `name`. */
  objectOf('chart-secret', {
    chart: z.string(),
    /** The key that it reads there, and the value that would name another one. */
    key: z.string(),
    by: z.string(),
    /** A value that seems to name the key, and that the chart doesn't read. */
    unread: z.object({ name: z.string(), key: z.string(), place: FilePlace }).nullable(),
  }),
  /** A host in a template, for a Redis that the chart brings along and calls `name`. */
  objectOf('chart-host', {
    /** The expression for what all names of the release's Redis begin with: `{{ .Release.Name }}-redis`. */
    written: z.string(),
    /** The suffix after that expression, such as `-master`. */
    end: z.string(),
    /** The ends of the Services that there are; the first takes writes. */
    services: z.array(z.string()),
  }),
  /** A host with the release `named` written out. `service` is the one of `release`; both are null if it is unknown. */
  objectOf('chart-fixed-host', { named: z.string(), release: z.string().nullable(), service: z.string().nullable() }),
  /** A URL without a password in a chart whose own Redis, `name`, makes one up unless `switch` is false. */
  objectOf('chart-password', { chart: z.string(), switch: z.string() }),
  /** A variable that the application only gets right if its chart installs a Redis of its own. */
  objectOf('chart-own-switch', {
    /** The value that installs it: `redis.enabled`. */
    condition: z.string(),
    /** The variable has this value; else it is only set with it. */
    isPassedOn: z.boolean(),
    /** The place where the project switches it off to use another Redis. */
    off: FilePlace.nullable(),
  }),
  /** A published chart of Redis that is installed. */
  objectOf('chart-services', {
    namespace: z.string().nullable(),
    services: z.array(z.string()),
    /** Its Redis has a password, given or made up. */
    hasPassword: z.boolean().default(false),
  }),
  objectOf('kubernetes-probe', {
    program: z.string(),
    probe: z.enum(['liveness', 'readiness', 'startup']),
    type: z.enum(['exec', 'http', 'tcp', 'grpc']),
  }),
  objectOf('kubernetes-service', {
    type: z.string(),
    namespace: z.string().nullable().default(null),
    variant: z.string().nullable(),
    /** Programs that it leads to. */
    programs: z.array(z.string()),
    ports: z.array(z.object({ place: FilePlace })),
    /** Its ports whose target the only container of a selected pod doesn't declare. */
    strayPorts: z
      .array(
        z.object({ port: z.number(), targetPort: z.number().or(z.string()), program: z.string(), place: FilePlace }),
      )
      .optional(),
  }),
  /** A server that no Service of the project leads to, named after its workload. */
  objectOf('kubernetes-server-alone', {
    /** Its program. */
    program: z.string(),
    group: z.string(),
    variant: z.string().nullable(),
    /** Its name before kustomize changes it. */
    writtenName: z.string(),
  }),
  /** A variable for a port that a pod doesn't set, so that Kubernetes puts the URL of a Service there. */
  objectOf('service-link-port', {
    /** Subject of its fact. */
    program: z.string(),
    service: FilePlace,
  }),
  objectOf('kubernetes-network-policy', {}),
  /** A cluster that the project creates, named after its kind: `minikube`. */
  objectOf('kubernetes-cluster', {
    /** It is created with an option for network policies. */
    hasPolicyOption: z.boolean(),
    /** The project names a network plugin such as Calico. */
    hasPolicyPlugin: z.boolean(),
  }),
  /** A policy keeps a program from the Service that its variables name as its Redis, and no other lets it in. */
  objectOf('kubernetes-filtered', { client: z.string(), service: z.string(), port: z.number() }),
  objectOf('kubernetes-secret', {
    namespace: z.string().nullable(),
    variant: z.string().nullable(),
    /** The kind that declares it: `Secret`, `SealedSecret`, … */
    by: z.string(),
    keys: z.array(
      z.object({
        name: z.string(),
        place: FilePlace,
        /** Null: the value is kept elsewhere. */
        shape: SecretShape.nullable(),
        trailingNewline: z.boolean(),
        /** It cannot be decoded. */
        invalid: z.boolean(),
      }),
    ),
  }),

  /** A problem that a reader of an earlier release found itself. Only facts that such a release saved have it. */
  objectOf('declared-fault', {
    code: z.string(),
    place: FilePlace,
    summary: z.string(),
    also: z.array(FilePlace),
    mend: z.object({ find: z.string(), replace: z.string() }).optional(),
  }),
]);
export type DeclaredObject = z.infer<typeof DeclaredObject>;
export type ObjectKind = DeclaredObject['kind'];
export type ObjectOf<K extends ObjectKind> = Extract<DeclaredObject, { kind: K }>;

export const objectKinds: ReadonlySet<string> = new Set(DeclaredObject.options.map(({ shape }) => shape.kind.value));

/** Subject: the file. */
export const ObjectsFact = z.object({ objects: z.array(DeclaredObject) });
