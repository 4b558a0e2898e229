import { z } from 'zod';
import { App } from './app.ts';
import { Audit } from './audit.ts';
import { Backup } from './backup.ts';
import { Clouds } from './cloud.ts';
import { Diagnose } from './diagnose.ts';
import { Drills } from './drills.ts';
import { Runbooks } from './runbooks.ts';
import { Stack } from './stack.ts';
import { Targets } from './targets.ts';
import { Verify } from './verify.ts';
import { Watch } from './watch.ts';
import { checkDependents } from './watch-dependents.ts';
import { checkDrills } from './watch-drill.ts';

export type { AlertChannel } from './deploy.ts';
export type { AgentSettings } from './deploy-agent.ts';
export type { DeployedAppSettings } from './deploy-app.ts';
export type { CloudSettings } from './deploy-cloud.ts';
export type { RunbookSettings } from './runbooks.ts';
export type { StackSettings } from './stack.ts';
export type { TargetSettings } from './targets.ts';
export type { OwnCheckSettings, VerifySettings } from './verify.ts';
export type { WatchSettings } from './watch.ts';

/** `rediscue.yaml`: types, checks, messages, the JSON Schema for editors and the manual's page all come from here. */
export const Settings = z
  .strictObject(
    {
      targets: Targets.optional(),
      diagnose: Diagnose.optional(),
      cloud: Clouds.optional(),
      audit: Audit.optional(),
      app: App.optional(),
      stack: Stack.optional(),
      backup: Backup.optional(),
      watch: Watch.optional(),
      verify: Verify.optional(),
      drills: Drills.optional(),
      runbooks: Runbooks.optional(),
    },
    { error: 'a map of settings' },
  )
  .superRefine(checkDependents)
  .superRefine(checkDrills)
  .meta({ title: 'rediscue.yaml', description: 'Settings for Rediscue. Everything is optional.' });
export type Settings = z.infer<typeof Settings>;

/** A key of the JSON Schema, as far as messages, the page and the written file need it. */
export interface SchemaNode {
  description?: string;
  default?: unknown;
  examples?: unknown[];
  type?: string;
  properties?: Record<string, SchemaNode>;
  additionalProperties?: SchemaNode | boolean;
  items?: SchemaNode;
  anyOf?: SchemaNode[];
  /** Maps that differ in one key. */
  oneOf?: SchemaNode[];
  const?: unknown;
  enum?: unknown[];
  pattern?: string;
  /** Only in `markedSchema`: `~` and variables are replaced in it. */
  isPath?: boolean;
}

/** The JSON Schema of rediscue.yaml, for editors and the manual. */
export const settingsSchema = (): SchemaNode & { $schema?: string } =>
  JSON.parse(JSON.stringify(markedSchema(), (key, value) => (key === 'isPath' ? undefined : value)));

/** The same with our own marks, which editors would refuse. */
export const markedSchema = (): SchemaNode =>
  z.toJSONSchema(Settings, { target: 'draft-2020-12', io: 'input' }) as SchemaNode;
