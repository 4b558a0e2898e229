import { isPipeline } from '../../../../common/names/pipelines.ts';
import type { ConsumerFact, NotChecked } from '../../../../facts/index.ts';
import type { Target } from '../../../../redis/target/index.ts';
import { type Layer, offSwitchIn, targetsFromLayers } from '../environment/index.ts';
import type { DeclaredObject, Files, Program, Reader } from '../reading.ts';
import { addonVariables } from './addon-variables.ts';
import { markAddressParts } from './address-parts.ts';
import { addressVariables } from './address-variables.ts';
import { alteredIn, markAltered } from './altered-values.ts';
import { azurePorts } from './azure-ports.ts';
import { boundServices } from './bound-services.ts';
import { withBuiltServers } from './built-servers.ts';
import { celeryResults } from './celery-results.ts';
import { clientsApart } from './clients-apart.ts';
import { clientOf, markClientBehaviour } from './clients-of-target.ts';
import { clientsWithoutPassword } from './clients-without-password.ts';
import type { Consumer, RunningContainer } from './consumer.ts';
import { lacksEnvFile } from './consumer-of-program.ts';
import { consumersOf } from './consumers.ts';
import { credentialsProviderOf } from './credentials-provider.ts';
import type { DeclaredTarget, ProjectModel } from './declared-target.ts';
import { badTemplateValues, deployedTemplates } from './deployed-templates.ts';
import { documentedForms } from './documented-forms.ts';
import { doubtAbout, ownAuthority } from './doubts.ts';
import { emptyLogins } from './empty-logins.ts';
import { markEmptyPassword } from './empty-password.ts';
import { withFilled } from './filled-templates.ts';
import { givenServers } from './given-servers.ts';
import { hostedClients } from './hosting.ts';
import { kindOfProgram } from './kind-of-program.ts';
import { kubernetesClusters } from './kubernetes-clusters.ts';
import { literalSecrets } from './literal-secrets.ts';
import { luaClients } from './lua-clients.ts';
import { missingVariables, unsetInImages } from './missing-variables.ts';
import { oldContainerNames } from './old-container-names.ts';
import { plainAddressOf } from './plain-address.ts';
import { privateInBuilds } from './private-in-builds.ts';
import { programFact, subjectOf } from './program-fact.ts';
import { type ProjectReading, readProject } from './read-project.ts';
import { logsInWithHello } from './redis-py-version.ts';
import { refusedFiles } from './refused-files.ts';
import { markRestAddress } from './rest-address.ts';
import { scriptAddresses } from './script-addresses.ts';
import { selfSignedOf } from './self-signed.ts';
import { compareLogins, serverBehind, serviceWithAddress } from './server-behind.ts';
import { type ServerSettings, serverSettings } from './server-settings.ts';
import { serverTargets } from './server-targets.ts';
import { takenPorts } from './service-links.ts';
import type { SetUp } from './set-up.ts';
import { startScripts } from './start-scripts.ts';
import { startedApart } from './started-apart.ts';
import { hideStraySecrets, secretsIn } from './stray-secrets.ts';
import { madeFrom, withTemplate } from './template-files.ts';
import { testedClients } from './tested-clients.ts';
import { transactionsIn } from './transactions.ts';
import { withoutExplained } from './unread-clients.ts';
import { unsetAddresses } from './unset-addresses.ts';
import { leftOutIn, markLeftOut } from './unset-references.ts';
import { unsetOf } from './unset-variables.ts';
import { usesChannels } from './uses-channels.ts';
import { withOwnLogin } from './withheld-password.ts';
import { withoutAddon } from './without-addon.ts';
import { isHostInvented } from './without-host.ts';
import { writtenAddresses } from './written-addresses.ts';

export type { DeclaredTarget, ProjectModel };

/**
 * `running`: the services of compose that run here, whose real variables beat the files. Where no file names a Redis,
 * templates may: they say what the application uses once they are filled in.
 */
export function projectModel(
  files: Files,
  readers: readonly Reader[],
  running: readonly RunningContainer[] = [],
): ProjectModel {
  const read = readProject(files, readers);
  const model = modelOf(files, read, running);
  const filled = model.targets.length > 0 ? [] : readers.flatMap((reader) => reader.fill?.(files) ?? []);
  const ofFilled = (each: Files) => modelOf(each, readProject(each, readers), running);
  const whole = filled.reduce((all, each) => withFilled(all, each, ofFilled(each.files)), model);
  return { ...whole, of: (setUp) => modelOf(files, read, running, setUp) };
}

function modelOf(
  files: Files,
  read: ProjectReading,
  running: readonly RunningContainer[],
  setUp?: SetUp,
): ProjectModel {
  const reading = { ...read, programs: withBuiltServers(read.programs) };
  const servers = new Map<Program, ServerSettings>();
  for (const program of reading.programs) {
    if (!isServer(program)) continue;
    const settings = serverSettings(program, files, reading.configMaps);
    // Variables of an env file that is not here, as it is not committed, may say anything.
    const lacks = lacksEnvFile(program);
    servers.set(program, { ...settings, isComplete: settings.isComplete && !lacks });
  }
  const targets: DeclaredTarget[] = [];
  const secretsOf = secretsIn(
    files,
    [...reading.variables, ...reading.programs.flatMap(({ layers }) => layers)].flatMap(({ variables }) => variables),
  );
  const switches: DeclaredObject[] = [];
  const templates = deployedTemplates(files);
  const possible = consumersOf(reading, files, running, templates, setUp?.hostApps).filter(
    ({ program }) => !setUp || program === null || setUp.has(program),
  );
  const consumers = possible.filter(({ isOnlyPossible }) => !isOnlyPossible);
  const hostDefaults = possible
    .filter(({ isOnlyPossible }) => isOnlyPossible)
    .flatMap((one) =>
      one.stacks
        .flatMap((stack) => targetsIn(stack, one, files))
        .map((target) => declared(target, one, servers, files)),
    )
    .filter(({ target, server }) => server !== null && target.credentials.password);
  for (const consumer of consumers) {
    const byStack = new Map(consumer.stacks.map((stack) => [stack, targetsIn(stack, consumer, files)]));
    const all = [...byStack.values()].flat();
    const invented = new Set(all.filter((target) => isHostInvented(target, all, consumer)));
    for (const [stack, own] of byStack) {
      const leftOut = leftOutIn(stack);
      const altered = alteredIn(stack);
      for (const target of own) {
        if (invented.has(target)) continue;
        markLeftOut(target, leftOut);
        markAltered(target, altered);
        markClientBehaviour(target, consumer.uses, stack, files);
        markEmptyPassword(target, stack);
        markRestAddress(target, consumer);
        markAddressParts(target, stack);
        hideStraySecrets(target, secretsOf);
        add(targets, declared(target, consumer, servers, files));
      }
      const off = offSwitchIn(stack);
      if (off?.place) switches.push({ kind: 'off-switch', name: off.name ?? 'a switch', place: off.place, data: {} });
    }
  }
  nameApart(targets);
  const hosted = hostedClients(reading, files);
  const { refused, problems } = refusedFiles(withoutExplained(reading, consumers, files));
  return {
    targets,
    hostDefaults,
    serverTargets: serverTargets(servers),
    dangling: reading.dangling.map((each) => ({
      ...each,
      madeFrom: madeFrom(each, files),
      isOfFreshClone: reading.variables.length === 0 && each.kind === 'env-file' && /(^|\/)\.env(\.|$)/.test(each.name),
    })),
    objects: [
      ...reading.objects.map((each) => withTemplate(each, files)),
      ...switches,
      ...hostDefaults.flatMap((each) => unneededPassword(each, targets, files)),
      ...missingVariables(consumers, reading, files),
      ...hosted,
      ...badTemplateValues(
        templates,
        consumers.flatMap(({ given }) => given),
      ),
      ...documentedForms(consumers, files),
      ...celeryResults(consumers, files),
      ...clientsApart(consumers, targets, files, hosted),
      ...takenPorts(reading),
      ...testedClients(reading.objects, reading.uses, files),
      ...withoutAddon(reading.uses, files),
      ...addonVariables(reading.uses, files),
      ...boundServices(reading.uses, files),
      ...writtenAddresses(reading.objects, files),
      ...azurePorts(files),
      ...transactionsIn(files),
      ...oldContainerNames(files),
      ...kubernetesClusters(files),
      ...luaClients(reading.programs, files),
      ...unsetInImages(consumers),
      ...clientsWithoutPassword(consumers, targets, files),
      ...emptyLogins(consumers, targets, servers, reading.uses, files),
      ...unsetAddresses(consumers, files),
      ...addressVariables(consumers, reading.objects, files),
      ...startedApart(reading.programs, files),
      ...startScripts(reading.programs, reading.configMaps),
      ...scriptAddresses(reading.programs, files),
      ...literalSecrets(reading.programs, reading.uses, files),
      ...privateInBuilds(reading, files),
      ...refused,
    ],
    problems,
    // Last, when all passwords are known: a variable with any name may have one.
    programs: reading.programs
      .filter((program) => program.format !== 'dockerfile')
      .map((program) => ({
        subject: subjectOf(program),
        program,
        fact: programFact(program, servers.get(program) ?? null, files),
      })),
  };
}

/** Files, or lines of them, that could not be read, as the report lists them. */
export const unreadable = ({ problems }: Pick<ProjectModel, 'problems'>): NotChecked[] =>
  problems.map(({ place, why }) => ({ what: `${place.file}${place.line === undefined ? '' : `:${place.line}`}`, why }));

function unneededPassword(
  { target: { fact }, consumers, server }: DeclaredTarget,
  all: readonly DeclaredTarget[],
  files: Files,
): DeclaredObject[] {
  const place = (fact.sources.find(({ part }) => part === 'password') ?? fact.sources[0])?.place;
  if (!place || !server || consumers[0]?.server?.password !== 'server-has-none') return [];
  if (place.file.endsWith('.py') && logsInWithHello(files)) return [];
  const clients = all
    .filter((each) => each.server === server && !each.target.credentials.password)
    .flatMap((each) => each.consumers.map(({ name }) => name));
  return [{ kind: 'unneeded-default-password', name: server.name, place, data: { clients } }];
}

const targetsIn = (stack: readonly Layer[], consumer: Consumer, files: Files): Target[] =>
  targetsFromLayers(stack).map((target) => withOwnLogin(target, stack, consumer, files));

const isServer = (program: Program): boolean => ['redis', 'sentinel'].includes(kindOfProgram(program));

function declared(
  target: Target,
  consumer: Consumer,
  servers: ReadonlyMap<Program, ServerSettings>,
  files: Files,
): DeclaredTarget {
  const behind = serverBehind(target, consumer, servers);
  const doubt = doubtAbout(target, consumer, files);
  const authorityAt = ownAuthority(target, consumer, files);
  const passwordVariable = target.credentials.password ? null : variableBeside(target, consumer, 'PASSWORD');
  const tlsVariable = target.fact.tls ? null : variableBeside(target, consumer, 'TLS');
  const selfSigned = selfSignedOf(target, consumer.uses, files);
  // Celery's broker alone needs no option there.
  if (target.tls && selfSigned?.clients.length === 0 && clientOf(target, consumer.uses)) target.tls.insecure = true;
  const fact: Omit<ConsumerFact, 'looked'> = {
    name: consumer.name,
    runs: consumer.runs,
    variant: consumer.variant,
    folder: consumer.folder,
    program: consumer.program === null ? null : subjectOf(consumer.program),
    ...(consumer.apps && { apps: [...consumer.apps] }),
    unread: consumer.unread,
    client: clientOf(target, consumer.uses),
    ...(doubt && { doubt }),
    ...(authorityAt && { authorityAt }),
    unset: unsetOf(target, consumer),
    ...(passwordVariable && { passwordVariable }),
    ...(tlsVariable && { tlsVariable }),
    ...plainAddressOf(target, consumer.uses, files),
    ...(isPasswordAssumed(target, consumer) && { isPasswordAssumed: true }),
    ...(selfSigned && { selfSigned }),
    envFiles: consumer.envFiles,
    given: givenServers(consumer.program, servers.keys()),
    server: behind && {
      program: subjectOf(behind.program),
      by: behind.by,
      sharesNetwork: behind.sharesNetwork,
      ...compareLogins(target, servers.get(behind.program), consumer),
      ...(usesChannels(consumer, files) && { usesChannels: true }),
    },
  };
  const credentialsProvider = target.credentials.password === null ? credentialsProviderOf(consumer, files) : null;
  return {
    target: credentialsProvider === null ? target : { ...target, fact: { ...target.fact, credentialsProvider } },
    consumers: [fact],
    server: behind?.program ?? null,
    addressOfService: serviceWithAddress(target, servers.keys()),
    serverPassword: behind ? servers.get(behind.program)?.conf.setting('requirepass') : undefined,
    runs: consumer.runs,
    variant: consumer.variant,
    format: consumer.program?.format ?? null,
    hostNetwork: consumer.program?.hostNetwork ?? false,
    isLoginUnknown: target.credentials.password === null && [...consumer.unknown].some((name) => loginName.test(name)),
    askedPassword:
      target.credentials.password === null
        ? (consumer.uses.find(({ means }) => means.endsWith('_PASSWORD'))?.variable ?? null)
        : null,
  };
}

/** The variable from which this client takes another part, where its address is no URL. */
function variableBeside({ fact }: Target, { uses }: Consumer, setting: 'PASSWORD' | 'TLS'): string | null {
  const host = uses.find(
    ({ variable, means }) => means.endsWith('_HOST') && fact.sources.some(({ name }) => name === variable),
  );
  if (host === undefined) return null;
  return uses.find(({ means }) => means === host.means.replace(/HOST$/, setting))?.variable ?? null;
}

const isPasswordAssumed = ({ fact }: Target, { uses }: Consumer): boolean =>
  fact.sources.some(({ part }) => part === 'password') && !uses.some(({ means }) => means.endsWith('_PASSWORD'));

const loginName = /(REDIS|VALKEY).*(PASS|AUTH|USER|SECRET|TOKEN)/;

/** Two consumers of the same server with the same login, who see it from the same kind of place, have one target. */
function add(targets: DeclaredTarget[], one: DeclaredTarget): void {
  const isTwin = (other: DeclaredTarget) =>
    other.target.fact.name === one.target.fact.name &&
    other.target.credentials.password === one.target.credentials.password &&
    other.target.fact.readOnly === one.target.fact.readOnly &&
    other.server === one.server &&
    other.runs === one.runs &&
    isPipeline(other.format) === isPipeline(one.format) &&
    (one.format !== 'compose' || other.hostNetwork === one.hostNetwork) &&
    other.variant === one.variant;
  const twin = targets.find(isTwin);
  if (!twin) {
    targets.push(one);
    return;
  }
  // One client that checks the certificate is enough to fail.
  if (twin.target.tls && one.target.tls?.insecure === false) twin.target.tls.insecure = false;
  for (const consumer of twin.consumers) {
    const same = one.consumers.find(({ name }) => name === consumer.name);
    consumer.selfSigned?.clients.push(...(same?.selfSigned?.clients ?? []));
    consumer.client ??= same?.client ?? null;
    if (same?.apps) consumer.apps = [...new Set([...(consumer.apps ?? []), ...same.apps])];
    // One client that surely connects is enough, too.
    if (same && !same.doubt) delete consumer.doubt;
    if (same && !same.authorityAt) delete consumer.authorityAt;
  }
  twin.consumers.push(
    ...one.consumers.filter(({ name }) => !twin.consumers.some((consumer) => consumer.name === name)),
  );
  const known = new Set(twin.target.fact.sources.map(({ name, place }) => JSON.stringify([name, place])));
  twin.target.fact.sources.push(
    ...one.target.fact.sources.filter(({ name, place }) => !known.has(JSON.stringify([name, place]))),
  );
}

/** Reports identify targets by name: if two have the same address, the application is added. */
function nameApart(targets: readonly DeclaredTarget[]): void {
  const taken = new Set<string>();
  const counts = new Map<string, number>();
  // What runs here keeps the plain name.
  const ordered = targets.toSorted((a, b) => Number(isPipeline(a.format)) - Number(isPipeline(b.format)));
  for (const { target, consumers } of ordered) {
    const { name } = target.fact;
    const who = `${name} (${consumers[0]?.name}`;
    let chosen = taken.has(name) ? `${who})` : name;
    for (let count = counts.get(who) ?? 2; taken.has(chosen); count += 1) {
      chosen = `${who}, ${count})`;
      counts.set(who, count + 1);
    }
    taken.add(chosen);
    for (const rival of target.rivals) if (rival.target.fact.shadowOf === name) rival.target.fact.shadowOf = chosen;
    target.fact.name = chosen;
  }
}
