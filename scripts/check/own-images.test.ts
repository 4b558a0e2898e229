import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { releaseOfImage } from '../../packages/rediscue/src/diagnose/judge/causes/security/updates/build.ts';
import { fixingRelease } from '../../packages/rediscue/src/facts/flaws/affected.ts';

const root = join(import.meta.dirname, '../..');

/** What users run or copy. The pages of causes show faults on purpose, and the changelog names earlier images. */
const patterns = [
  '{README.md,Dockerfile,packages/*/README.md}',
  'docs/**/*.{md,json}',
  'examples/**/{,.github/workflows/}*.{md,mjs,yml,yaml}',
  'packages/rediscue/src/config/schema/*.ts',
  'packages/rediscue/src/stack/render/images.ts',
];
const exclude = ['**/node_modules', 'docs/reference/causes', '**/*.test.ts'];

test('no default or example names an image that lacks a security update', () => {
  const named = globSync(patterns, { cwd: root, exclude }).flatMap((file) => {
    const images = readFileSync(join(root, file), 'utf8').match(/(?<![\w/-])(redis|valkey\/valkey):\d+\.\d+\.\d+/g);
    return (images ?? []).map((image) => ({ file, image, release: releaseOfImage(image) }));
  });
  const some = ['packages/rediscue/src/stack/render/images.ts', 'examples/beautifyai/.github/workflows/deploy.yml'];
  expect(named.map(({ file }) => file)).toEqual(expect.arrayContaining(some));
  const outdated = named.flatMap(({ file, image, release }) => {
    const fixed = release && fixingRelease(release.product, release.number);
    return fixed ? [`${file}: ${image} needs ${fixed}`] : [];
  });
  expect(outdated).toEqual([]);
});
