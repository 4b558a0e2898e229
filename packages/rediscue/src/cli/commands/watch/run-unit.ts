import { systemdUnit } from '../../../watch/commands/unit.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { unitOptions } from './options.ts';

export function runUnit({ options }: Call<typeof unitOptions>, world: World): Outcome {
  const { text, usesNpxCopy } = systemdUnit(options, world);
  const npx = 'This unit runs the copy of npx, which can disappear. Install Rediscue, then print it again.\n';
  const mac = 'macOS has no systemd. To get a unit with the right paths, run this on the Linux machine that uses it.\n';
  return { status: 0, stdout: text, stderr: `${usesNpxCopy ? npx : ''}${process.platform === 'darwin' ? mac : ''}` };
}
