const provider = "It changes a provider's service, which we can only imitate.";
const sameFunction = 'It calls the same function as the command.';
const onlyFiles = 'It changes only files of the project.';

/** The changes that have no scene, with the reason. */
export const notRun: Readonly<Record<string, string>> = {
  'run restart-service': provider,
  'run set-variable': provider,
  'POST /api/v1/runs': sameFunction,
  'POST /api/v1/runs/{id}/undo': sameFunction,
  'POST /api/v1/runs/{id}/resume': sameFunction,
  'tool apply': sameFunction,
  diagnose: onlyFiles,
  audit: onlyFiles,
  'drill zone': 'It cuts the network between machines, and counts lost writes itself.',
  'run update-redis': 'It installs a package or an image. Its cases on the real hosts count lost writes themselves.',
  verify: 'It recreates containers or pods.',
};
