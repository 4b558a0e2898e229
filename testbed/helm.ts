import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

/** PATH with the Helm and kubectl that the tests install under CI, or that `npm run kubernetes` installs. */
export const pathWithHelm = [
  process.env.PATH ?? '',
  join(homedir(), '.cache/rediscue-tests/helm/bin'),
  join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'rediscue-kubernetes/conda/bin'),
].join(delimiter);
