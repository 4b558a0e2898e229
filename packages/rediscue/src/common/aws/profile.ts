import { homedir } from 'node:os';
import { join } from 'node:path';
import { loadSharedConfigFiles } from '@smithy/core/config';

type Environment = Readonly<Record<string, string | undefined>>;
type Section = Readonly<Record<string, string | undefined>>;

/** An error in the settings of `aws`. Its message has no secrets. */
export class BadAwsSettings extends Error {
  constructor(why: string) {
    super(why);
    this.name = 'BadAwsSettings';
  }
}

/** The settings of `aws` on this machine: its files, with the profile that counts. */
export interface AwsProfile {
  /** Undefined: the default one. */
  name: string | undefined;
  section: Section;
  configFile: string;
  credentialsFile: string;
  /** As errors name it. */
  configName: string;
  config: Readonly<Record<string, Section | undefined>>;
}

/**
 * The SDK reads the same files, but only in part as `aws` does: without a profile's endpoint or its addressing style,
 * and it asks the machine for a region. An empty variable counts as missing: pipelines set those for unknown secrets.
 * `chosen` is a profile that wins over the environment. Throws BadAwsSettings.
 */
export async function readProfile(environment: Environment, chosen?: string): Promise<AwsProfile> {
  const inHome = (path: string) => path.replace(/^~(?=\/)/, environment.HOME || homedir());
  const configFile = inHome(environment.AWS_CONFIG_FILE || join('~', '.aws', 'config'));
  const credentialsFile = inHome(environment.AWS_SHARED_CREDENTIALS_FILE || join('~', '.aws', 'credentials'));
  // Their paths may be masked in errors, as values of variables whose names look like those of secrets.
  const configName = environment.AWS_CONFIG_FILE ? 'the file in AWS_CONFIG_FILE' : '~/.aws/config';
  const credentialsName = environment.AWS_SHARED_CREDENTIALS_FILE
    ? 'the file in AWS_SHARED_CREDENTIALS_FILE'
    : '~/.aws/credentials';
  const files = await loadSharedConfigFiles({
    configFilepath: configFile,
    filepath: credentialsFile,
    // The agent lives longer than these files.
    ignoreCache: true,
  });
  const variable = environment.AWS_PROFILE ? 'AWS_PROFILE' : 'AWS_DEFAULT_PROFILE';
  const name = chosen ?? (environment[variable] || undefined);
  const inConfig: Section | undefined = files.configFile[name ?? 'default'];
  const inCredentials: Section | undefined = files.credentialsFile[name ?? 'default'];
  if (name !== undefined && inConfig === undefined && inCredentials === undefined)
    throw new BadAwsSettings(
      `${chosen === undefined ? variable : 'the profile'} is ${name}, but neither ${configName} nor ` +
        `${credentialsName} has this profile`,
    );
  const section = { ...inConfig, ...inCredentials };
  return { name, section, configFile, credentialsFile, configName, config: files.configFile };
}

const isOn = (value: string | undefined): boolean => value?.toLowerCase() === 'true';

/** Some services have a path: `https://shop.supabase.co/storage/v1/s3`. */
export const isEndpoint = (text: string): boolean => /^https?:\/\/[^/?#@\s]+(\/[^?#@\s]*)?$/i.test(text);

/**
 * The server that takes the calls to a service, such as `secrets_manager`, instead of Amazon's own. Throws
 * BadAwsSettings.
 */
export function endpointOf(
  service: string,
  { section, config, configName }: AwsProfile,
  environment: Environment,
): string | undefined {
  const ignored = environment.AWS_IGNORE_CONFIGURED_ENDPOINT_URLS || section.ignore_configured_endpoint_urls;
  if (isOn(ignored)) return undefined;
  const services = section.services === undefined ? undefined : config[`services.${section.services}`];
  if (section.services !== undefined && services === undefined)
    throw new BadAwsSettings(`${configName} has no section [services ${section.services}], which it refers to`);
  const own = `AWS_ENDPOINT_URL_${service.toUpperCase()}`;
  const candidates: [string, string | undefined][] = [
    [own, environment[own]],
    ['AWS_ENDPOINT_URL', environment.AWS_ENDPOINT_URL],
    [`endpoint_url in ${configName}`, services?.[`${service}.endpoint_url`]],
    [`endpoint_url in ${configName}`, section.endpoint_url],
  ];
  const [where, endpoint] = candidates.find(([, value]) => value) ?? [];
  if (endpoint !== undefined && !isEndpoint(endpoint))
    throw new BadAwsSettings(`${where} has to be https://HOST or http://HOST:PORT`);
  return endpoint;
}

export interface AwsKeys {
  accessKeyId: string;
  secretAccessKey: string;
  sessionToken?: string;
}

/** For `aws`, keys in the environment win over a profile. Throws BadAwsSettings. */
export function keysIn({
  AWS_ACCESS_KEY_ID: accessKeyId,
  AWS_SECRET_ACCESS_KEY: secretAccessKey,
  AWS_SESSION_TOKEN: sessionToken,
}: Environment): AwsKeys | undefined {
  if (!accessKeyId) return undefined;
  if (!secretAccessKey) throw new BadAwsSettings('AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not');
  return { accessKeyId, secretAccessKey, ...(sessionToken ? { sessionToken } : {}) };
}
