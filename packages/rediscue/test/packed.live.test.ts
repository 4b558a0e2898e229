import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { version } from '../src/common/version.ts';

const root = join(import.meta.dirname, '../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const linksIn = (text: string): string[] =>
  [...text.matchAll(/\]\(([^)]+)\)|src="([^"]+)"/g)].map((at) => at[1] ?? at[2] ?? '');

test('the packed release has at most 6 MB, with its README and the list of what it bundles', () => {
  // Other tests run from the build at the same time: packing it must not build it again.
  const args = ['pack', '--dry-run', '--ignore-scripts', '--json', '--loglevel=error'];
  const [{ size, files }]: [{ size: number; files: { path: string }[] }] = JSON.parse(
    execFileSync('npm', args, { cwd: join(root, 'packages/rediscue'), encoding: 'utf8' }),
  );
  expect(size).toBeLessThanOrEqual(6_000_000);
  expect(files.map(({ path }) => path)).toEqual(
    expect.arrayContaining(['README.md', 'dist/sbom.cdx.json', 'skills/rediscue/SKILL.md']),
  );
});

test.each(['rediscue', 'client'])('packages/%s has the version, and its README has no relative link', (name) => {
  expect(JSON.parse(read(`packages/${name}/package.json`)).version).toBe(version);
  expect(linksIn(read(`packages/${name}/README.md`)).filter((link) => !link.startsWith('https://'))).toEqual([]);
});

test('with a repository, each link and picture of the README leads to a file of the tag', async () => {
  const { packedReadme } = await import(join(root, 'scripts/build/readme.mjs'));
  const home = 'https://github.com/owner/name';
  const packed = (text: string): string => packedReadme(text, { version, repository: { url: `git+${home}.git` } });
  expect(linksIn(packed('![a](a.png) [b](b.md#c) [d](https://example.com)'))).toEqual([
    `${home}/raw/v${version}/a.png`,
    `${home}/blob/v${version}/b.md#c`,
    'https://example.com',
  ]);
  const links = linksIn(packed(read('README.md'))).filter((link) => link.startsWith(home));
  const files = links.map((link) => link.split(`/v${version}/`)[1]?.replace(/#.*/, '') ?? link);
  expect(files).toContain('CHANGELOG.md');
  expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

test('the SBOM has the bundled packages in their locked versions, and none that only tests use', () => {
  const { metadata, components }: { metadata: unknown; components: { name: string; version: string }[] } = JSON.parse(
    read('packages/rediscue/dist/sbom.cdx.json'),
  );
  expect(metadata).toMatchObject({ component: { purl: `pkg:npm/rediscue@${version}` } });
  const names = components.map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(['zod', 'preact', '@aws-sdk/client-s3']));
  expect(names.filter((name) => ['vitest', 'esbuild', 'smtp-server'].includes(name))).toEqual([]);

  const lock: { packages: Record<string, { version?: string }> } = JSON.parse(read('package-lock.json'));
  const locked = Object.entries(lock.packages).map(
    ([path, each]) => `${path.split('node_modules/').at(-1)} ${each.version}`,
  );
  const bundled = components.map((each) => `${each.name} ${each.version}`);
  // The MCP server has these built in, in versions of its own.
  const builtIn = ['ajv', 'ajv-formats', 'content-type', 'fast-deep-equal', 'fast-uri', 'json-schema-traverse'];
  expect(names).toEqual(expect.arrayContaining(builtIn));
  const installed = bundled.filter((each) => !builtIn.some((name) => each.startsWith(`${name} `)));
  expect(installed.filter((each) => !locked.includes(each))).toEqual([]);
  const licences = read('packages/rediscue/dist/third-party-licences.txt');
  expect(bundled.filter((each) => !licences.includes(`${each}\n`))).toEqual([]);
});
