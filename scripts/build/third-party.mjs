import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Who has the copyright of packages whose licence is only in their repository. MIT texts differ in nothing else. */
const holders = { '@redis/client': '2022-2023, Redis, inc.' };

const readJson = async (file) => JSON.parse(await readFile(file, 'utf8'));

/** Writes the licences and the list (SBOM) of the packages that have code in the results of esbuild. */
export async function writeThirdParty(root, results, folder) {
  const packages = await bundledPackages(root, results);
  // Many packages have the same text, so each text is written once, below their names.
  const namesOf = new Map();
  for (const each of packages) {
    const text = (await licenceOf(root, each)).trim();
    namesOf.set(text, `${namesOf.get(text) ?? ''}${each.name} ${each.version}\n`);
  }
  const licences = [...namesOf].map(([text, names]) => `${names}\n${text}\n`);
  await writeFile(join(folder, 'third-party-licences.txt'), licences.join(`\n${'-'.repeat(80)}\n\n`));
  const own = await readJson(join(root, 'packages/rediscue/package.json'));
  await writeFile(join(folder, 'sbom.cdx.json'), `${JSON.stringify(sbomOf(own, packages), null, 2)}\n`);
}

/** The inputs of the outputs, because esbuild also reads packages of which it keeps nothing. */
async function bundledPackages(root, results) {
  const files = results
    .flatMap(({ metafile }) => Object.values(metafile.outputs))
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([file, { bytesInOutput }]) => bytesInOutput > 0 && file.includes('node_modules/'))
    .map(([file]) => file);
  const paths = files.map((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)[0]);
  const installed = await Promise.all([...new Set(paths)].toSorted().map((path) => packageIn(join(root, path))));
  const all = [...installed, ...(await builtInPackages(root, files))];
  return [...new Map(all.map((each) => [`${each.name}@${each.version}`, each])).values()];
}

async function packageIn(folder) {
  const { name, version, license } = await readJson(join(folder, 'package.json'));
  return { name, version, license, folder };
}

/**
 * The MCP server has other packages built in, and names them in comments. Their licences are read from the copies that
 * its older SDK installs for our tests.
 */
async function builtInPackages(root, files) {
  const comment = /^\/\/#region .*\/\.pnpm\/(@?[^@]+)@([\d.]+)/gm;
  const ofServer = [...new Set(files)].filter((file) => file.includes('/@modelcontextprotocol/')).toSorted();
  const texts = await Promise.all(ofServer.map((file) => readFile(join(root, file), 'utf8')));
  const versions = new Map([...texts.join('\n').matchAll(comment)].map(([, name, version]) => [name, version]));
  return Promise.all(
    [...versions].map(async ([name, version]) => ({
      ...(await packageIn(join(root, 'node_modules', name.replace('+', '/')))),
      version,
    })),
  );
}

async function licenceOf(root, { name, license, folder }) {
  const file = (await readdir(folder)).find((each) => /^licen[cs]e/i.test(each));
  if (file !== undefined) return readFile(join(folder, file), 'utf8');
  // Some packages have no licence file. Ours has the same text.
  if (license === 'Apache-2.0') return readFile(join(root, 'LICENSE'), 'utf8');
  if (license !== 'MIT' || holders[name] === undefined) throw new Error(`${folder}: no licence was found`);
  const text = await readFile(join(root, 'node_modules/zod/LICENSE'), 'utf8');
  return text.replace(/^Copyright .*$/m, `Copyright (c) ${holders[name]}`);
}

/** CycloneDX 1.6. It has no time and no serial number, so that the same sources give the same file. */
function sbomOf(own, packages) {
  const component = ({ name, version, license }, type) => {
    if (typeof license !== 'string') throw new Error(`${name}: its package.json names no licence`);
    const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
    return { type, 'bom-ref': purl, name, version, purl, licenses: [{ expression: license }] };
  };
  const program = component(own, 'application');
  const components = packages.map((each) => component(each, 'library'));
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: program },
    components,
    dependencies: [{ ref: program.purl, dependsOn: components.map(({ purl }) => purl) }],
  };
}
