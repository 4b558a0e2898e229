import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hooksFolder, type Mechanism } from './mechanism.ts';
import { withHook } from './stand-ins.ts';

/** RUBYOPT has no quotes, so the hook is copied to a path without spaces. It comes first, to see what the others do. */
export const rubyHook: Mechanism = async (launch, context) => {
  const copy = join(context.folder, 'rediscue_hook.rb');
  await copyFile(join(hooksFolder, 'rediscue_hook.rb'), copy);
  const programs = /^(?:ruby|bundle|rails|rake|rspec|sidekiq|puma)$/;
  return withHook({ variable: 'RUBYOPT', value: `-r${copy}`, separator: ' ', programs }, launch, context);
};
