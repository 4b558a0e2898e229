import { rememberSecret } from '../../../../common/secrets/known-secrets.ts';
import { type Json, text } from '../facts/json.ts';
import type { Fault } from './errors.ts';
import { forEach, type Inquiry } from './inquiry.ts';

/** A secret that a variable of Redis takes its value from. */
export interface Reference {
  name: string;
  /** The name or ARN of a parameter, or the ARN of a secret with what follows it. */
  from: string;
  /** The variable wants a certain version: the value of the current one says nothing of it. */
  isOld: boolean;
}

export const isOfSecretsManager = (from: string): boolean => from.includes(':secretsmanager:');

export interface ReadSecret {
  name: string;
  /** Null: it has none, or you may not read it. */
  value: string | null;
  /** Reports what was found. */
  report: () => void;
}

/** Whether they exist, and their values, which stay in memory. */
export const readSecrets = (inquiry: Inquiry, references: readonly Reference[]): Promise<ReadSecret[]> =>
  forEach(references, async (reference) => {
    const { inquiry: own, report } = inquiry.whereIs(reference.from).later();
    const value = await (isOfSecretsManager(reference.from) ? readSecret : readParameter)(own, reference);
    for (const part of partsOf(value ?? '')) rememberSecret(part);
    return { name: reference.name, value, report };
  });

/** The secret parts of a value. Reports still have to name hosts, which may be stored in a secret, too. */
function partsOf(value: string): string[] {
  let parts: unknown[] = [value];
  try {
    const document: unknown = JSON.parse(value);
    if (typeof document === 'object' && document !== null) parts = Object.values(document);
  } catch {
    // It is no document.
  }
  const isHost = /^[a-z0-9-]+(\.[a-z0-9-]+)*\.[a-z]{2,}(:\d+)?$/i;
  return parts.flatMap((part) => (typeof part === 'string' && !isHost.test(part.trim()) ? part : []));
}

/** The reply has no `Name` that would identify the secret. */
const missing =
  (inquiry: Inquiry, { name }: Reference, command: string) =>
  (fault: Fault) => {
    if (fault.is !== 'not-found') return false;
    const refusal = { is: 'not-found', provider: 'aws', kind: 'secret', name, region: inquiry.client.region };
    inquiry.report(command, { schema: 1, refusals: [{ ...refusal, message: `${fault.code}: ${fault.message}` }] });
    return true;
  };

async function readSecret(inquiry: Inquiry, reference: Reference): Promise<string | null> {
  const { client } = inquiry;
  // A key and a version follow the ARN.
  const id = reference.from.split(':').slice(0, 7).join(':');
  const command = `secretsmanager describe-secret --secret-id ${reference.name}`;
  const judge = missing(inquiry, reference, command);
  const describe = () => client.json('secrets_manager', 'DescribeSecret', { SecretId: id });
  const secret = await inquiry.try(`the secret ${reference.name}`, describe, judge);
  if (secret === null) return null;
  inquiry.report(command, secret);
  if (secret.DeletedDate !== undefined || reference.isOld) return null;
  const read = () => client.json('secrets_manager', 'GetSecretValue', { SecretId: id });
  const value = await inquiry.try(`the value of the secret ${reference.name}`, read, judge);
  if (value !== null) inquiry.report(command, named(value, reference.name));
  return text(value, 'SecretString');
}

/** Gives a secret the name that its variables use. */
const named = (value: Json, name: string): Json => ({ ...value, Name: name });

async function readParameter(inquiry: Inquiry, reference: Reference): Promise<string | null> {
  const command = `ssm get-parameter --name ${reference.from}`;
  const read = () => inquiry.client.json('ssm', 'GetParameter', { Name: reference.from, WithDecryption: true });
  const answer = await inquiry.try(`the parameter ${reference.name}`, read, missing(inquiry, reference, command));
  if (answer === null) return null;
  inquiry.report(command, answer);
  return text(answer, 'Parameter', 'Value');
}
