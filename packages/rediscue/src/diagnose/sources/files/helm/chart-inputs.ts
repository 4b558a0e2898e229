import { basename } from 'node:path/posix';
import { itemsAt, type Node, textAt } from '../kubernetes/tree.ts';
import { parseChunk } from '../kubernetes/yaml.ts';
import { parsePlainYaml } from '../plain-yaml.ts';
import type { Files } from '../reading.ts';
import type { Inputs } from '../renderer.ts';
import { markLines } from './line-marks.ts';

export const parseFile = (path: string, files: Files): Node | undefined =>
  parseChunk(path, { text: files.text(path) ?? '', line: 1 }, []) ?? undefined;

/**
 * The files of the chart in a folder, as Helm gets them. Dependencies that aren't downloaded are taken off its list:
 * Helm would refuse the chart, although most charts render their own templates without them.
 */
export function collectInputs(folder: string, files: Files): Inputs {
  const inputs = new Map<string, string | Buffer>();
  for (const path of files.paths.filter((each) => each.startsWith(folder))) {
    const text = files.text(path);
    const isTemplate = path.startsWith(`${folder}templates/`) && /^[^_].*\.ya?ml$/.test(basename(path));
    if (text !== null) inputs.set(path, isTemplate ? markLines(text) : text);
  }
  const listDependencies = (name: string) => itemsAt(parseFile(folder + name, files), 'dependencies');
  const archived = new Set<string | null>();
  for (const item of ['Chart.lock', 'requirements.lock', 'Chart.yaml', 'requirements.yaml'].flatMap(listDependencies)) {
    const path = `${folder}charts/${basename(`${textAt(item, 'name')}-${textAt(item, 'version')}.tgz`)}`;
    const archive = files.bytes(path);
    if (archive === null) continue;
    inputs.set(path, archive);
    archived.add(textAt(item, 'name'));
  }
  const isThere = (name: string | null) => archived.has(name) || inputs.has(`${folder}charts/${name}/Chart.yaml`);
  for (const name of ['Chart.yaml', 'requirements.yaml']) {
    const about = parsePlainYaml(files.text(folder + name));
    if (!Array.isArray(about?.dependencies)) continue;
    const dependencies = about.dependencies.filter((item) => isThere(item?.name));
    if (dependencies.length === about.dependencies.length) continue;
    // A version such as 1.10 is a text, although it looks like a number.
    const [version, appVersion] = ['version', 'appVersion'].map((key) => textAt(parseFile(folder + name, files), key));
    inputs.set(folder + name, JSON.stringify({ ...about, version, appVersion, dependencies }));
  }
  return inputs;
}
