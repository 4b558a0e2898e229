import { originOf } from '../../../redis/target/compose-origin.ts';
import type { DeclaredServer } from '../../../redis/target/index.ts';
import { appServiceOf } from '../../sources/files/project/app-services.ts';
import type { DeclaredTarget, ProjectModel } from '../../sources/files/project/index.ts';
import type { Program } from '../../sources/files/reading.ts';

/**
 * The containers that may serve a declared target; undefined where no compose file shows them. `root` is the folder of
 * the files.
 */
export function declaredServerOf(
  declared: DeclaredTarget | null,
  model: ProjectModel | null,
  root: string,
): DeclaredServer | undefined {
  if (declared === null || model === null) return undefined;
  if (declared.surveyed) return declared.surveyed;
  const { server, consumers } = declared;
  if (server?.format === 'compose') {
    const { project, image = null } = appServiceOf(server, root);
    return { names: server.reachedAs, project, image, networks: [] };
  }
  if (declared.container) return { names: [], project: null, networks: declared.container.networks };
  const users = model.programs.filter(
    ({ subject, program }) =>
      program.format === 'compose' && consumers.some((consumer) => consumer.program === subject),
  );
  if (users.length === 0) return undefined;
  return { names: [], project: null, networks: users.flatMap(({ program }) => networksOf(program, model, root)) };
}

/** The networks as the engine names them. Compose prefixes those that it creates with the project. */
function networksOf({ group, networks }: Program, { objects }: ProjectModel, root: string): string[] {
  const project = originOf(group, root).name;
  return networks.map(({ name }) => {
    const [network] = objects.flatMap((object) =>
      object.kind === 'compose-network' && object.name === name && object.data.group === group ? object.data : [],
    );
    // `network_mode` names a network of the engine itself.
    const isMade = network === undefined ? name === 'default' : !network.external;
    return network?.realName ?? (isMade ? `${project}_${name}` : name);
  });
}
