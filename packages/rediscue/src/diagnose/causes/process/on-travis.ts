import { placeText } from '../declared/places.ts';
import { listed } from '../declared/server.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { change } from '../fixes/index.ts';

/** Travis CI starts a Redis only for builds that ask for it, and only on Linux. */
export function travisWithoutServer(project: ProjectView): CauseFinding[] {
  const [client] = project.objects('tested-client');
  return project
    .objects('travis-build')
    .flatMap(({ place, data: { hasService, systems, address } }): CauseFinding[] => {
      const user = address ?? client?.place;
      if (!hasService && user === undefined) return [];
      const names = listed(systems.map(({ name }) => (name === 'windows' ? 'Windows' : 'macOS')));
      return [
        {
          // The fault of a pipeline is none of the application that runs here.
          severity: project.look === 'live' ? 'warning' : 'error',
          summary: hasService
            ? `Travis CI starts its service for Redis only on Linux. On ${names}, no Redis is running.`
            : `The tests on Travis CI have no Redis: ${user ? placeText(user) : 'a client'} ` +
              `${address ? 'names' : 'connects to'} the machine of the build, where none is started.`,
          why: 'Travis CI starts no Redis there',
          evidence: { probe: 'objects', subject: place.file },
          where: hasService ? [...systems.map((each) => each.place), place] : [place, user],
          concerns: [],
          remedies: change(
            hasService
              ? `Start the server in \`before_script\` on ${names}`
              : 'Add the service: `services: [redis-server]`',
            place,
          ),
        },
      ];
    });
}
