import { faultInFile } from '../declared/faults.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { meantHost } from './unknown-host.ts';

/** Hosts that start scripts name, and no service has. */
export const hostsInScripts = (project: ProjectView): CauseFinding[] =>
  project.objects('script-address').flatMap(({ name: host, place, data }) => {
    const program = project.programs.find(({ subject }) => subject === data.program);
    const meant = program ? meantHost(host, program, project) : null;
    if (!program || !meant) return [];
    return {
      ...faultInFile({
        which: [place.file, host],
        summary:
          `\`${program.name}\` starts with a script that connects to \`${host}\`, ` +
          `but the service is called \`${meant.name}\`.`,
        fix: `Use the name ${meant.name}`,
        places: [place],
        exact: { find: host, replace: meant.name },
      }),
      why: `no service is called ${host}`,
    };
  });
