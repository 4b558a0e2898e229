import type { CloudSettings } from '../../../config/schema/index.ts';
import { plainValues } from '../../files/directives.ts';
import type { Deployment } from '../deployment.ts';
import type { Block, Value } from './hcl.ts';

/** A stack that a cloud provider runs. */
export interface CloudDeployment extends Deployment {
  cloud: CloudSettings;
}

/** The parts of a provider's file that differ between providers. */
export interface Plan {
  /** By name: the source, and the versions whose attributes were checked. */
  providers: Readonly<Record<string, { source: string; version: string }>>;
  blocks: readonly Block[];
  endpoint: Value;
  port: Value;
  password: Value;
  /** By region. */
  readEndpoints?: Value;
  /** The CA certificate, when systems don't already trust it. */
  authority?: Value;
  byHand: readonly string[];
}

/** Prevents `terraform destroy`, and changes that would replace the database. */
export const guarded: Block = { type: 'lifecycle', attributes: { prevent_destroy: true } };

export const variable = (
  name: string,
  type: Value,
  description: string,
  more: Readonly<Record<string, Value>> = {},
): Block => ({
  type: 'variable',
  labels: [name],
  attributes: { description, type, ...more },
});

/** Separates the user's directives that this provider supports from the others, which are listed in a sentence. */
export function directivesAt(who: string, { directives, cache }: Deployment, settable: ReadonlySet<string>) {
  const policy = cache ? 'allkeys-lru' : 'noeviction';
  const all = Object.entries({ 'maxmemory-policy': policy, ...directives });
  const others = all.filter(([name]) => !settable.has(name)).map(([name]) => name);
  return {
    settings: Object.fromEntries(
      all.filter(([name]) => settable.has(name)).map((each) => [each[0], plainValues(each)]),
    ),
    byHand:
      others.length === 0
        ? []
        : [`${who} chooses ${others.join(', ')} itself: check that your application can live with its values.`],
  };
}
