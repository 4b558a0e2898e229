import { readYaml, type YamlNode } from '../github-actions/yaml.ts';
import type { DeclaredObject, Files, Reader, ReadingProblem } from '../reading.ts';
import { startsServer, testsStartServer, withCalledScripts } from './scripts.ts';

const server = /redis|valkey|keydb/i;

/** Pipelines of Travis CI: whether a Redis runs beside the tests. */
export const travisReader: Reader = {
  id: 'travis',
  detect: (path) => /^\.travis\.ya?ml$/.test(path),
  read: (paths, files) => {
    const problems: ReadingProblem[] = [];
    const objects = paths.flatMap((file): DeclaredObject[] => {
      const text = files.text(file);
      const root = text === null ? null : readYaml(file, text, problems, 'merges');
      // Files from elsewhere may have another Redis.
      if (root === null || root.get('import') !== null || testsStartServer(files)) return [];
      const jobs = ['jobs', 'matrix'].flatMap((key) => root.get(key)?.get('include')?.items() ?? []);
      const isPlain = ['jobs', 'matrix'].every((key) => root.get(key) === null);
      if (!isPlain && jobs.length === 0) return [];
      const found = (isPlain ? [root] : jobs).map((job) => buildOf(job, root, files));
      if (found.some((each) => each === null)) return [];
      const services = found.flatMap((each) => each?.service ?? []);
      // Only some jobs may need one.
      if (!isPlain && services.length > 0) return [];
      const [service] = services;
      const others = textsIn(root.get('os')).filter((each) => /^(?:osx|macos|windows)$/.test(each.text));
      if (service !== undefined && others.length === 0) return [];
      const [first] = [...root.entries().keys()];
      const place = service?.place ?? root.keyPlace(first ?? '');
      const systems = others.map((each) => ({ name: each.text, place: each.place }));
      const address = found.flatMap((each) => each?.address ?? [])[0] ?? null;
      const data = { hasService: service !== undefined, systems, address };
      return [{ kind: 'travis-build', name: 'Travis CI', place, data }];
    });
    return { objects, problems };
  },
};

/** A job's settings, merged with those for all jobs; null if it may start a Redis by itself. */
function buildOf(job: YamlNode, root: YamlNode, files: Files) {
  const given = (key: string) => textsIn(job.get(key) ?? root.get(key));
  const steps = ['before_install', 'install', 'before_script', 'script'].flatMap(given);
  const lines = withCalledScripts([...given('env'), ...steps], files);
  const services = given('services');
  const service = services.find((each) => server.test(each.text));
  if (lines === null || lines.some(startsServer)) return null;
  // The package of Debian and Ubuntu starts its server.
  const addons = job.get('addons') ?? root.get('addons');
  if (textsIn(addons?.get('apt')?.get('packages') ?? null).some(({ text }) => server.test(text))) return null;
  if (service === undefined && services.some(({ text }) => text === 'docker')) return null;
  return { service, address: lines.find(({ text }) => address.test(text))?.place };
}

/** A variable that names a Redis on the machine of the build. */
const address = /\b\w*(?:REDIS|VALKEY)\w*=["']?(?:redis:\/\/)?(?:[^@\s/]*@)?(?:localhost|127\.0\.0\.1)\b/;

const textsIn = (node: YamlNode | null) => [node, ...(node?.items() ?? [])].flatMap((each) => each?.scalar() ?? []);
