import { projectOf } from '../../../common/command/project-folder.ts';
import { asFailure } from '../../../common/errors/as-failure.ts';
import { shareProcess } from '../../../common/os/shared-process.ts';
import { hideSecrets } from '../../../common/secrets/known-secrets.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { mcpErrors } from '../../mcp/errors.ts';
import { serve } from '../../mcp/serve.ts';
import type { options as known } from './options.ts';

export async function runMcp({ options }: Call<typeof known>, world: World): Promise<Outcome> {
  const { environment, signal: ending } = world;
  if (world.stdout.isTerminal || world.isUnattended) throw mcpErrors.forAssistants({});
  const project = await projectOf(options.project, world);
  // Programs that a command starts read their folder from the process.
  process.chdir(project);
  shareProcess();
  const mayChange = options['allow-write'];
  await serve({
    project,
    environment,
    mayChange,
    signal: ending,
    targets: async () => {
      const { findTargets } = await import('../../../run/diagnose/find-targets.ts');
      const where = { folder: project, environment: { ...environment } as Record<string, string>, targets: [] };
      const found = [...(await findTargets(where)), ...(await findTargets(where, { followsSetUp: true }))];
      const named = found.map(({ target, argument }) => ({ name: target.fact.name, argument }));
      return [...new Map(named.map((each) => [each.name, each])).values()];
    },
    failure: asFailure,
    hide: hideSecrets,
  });
  return { status: 0, stdout: '' };
}
