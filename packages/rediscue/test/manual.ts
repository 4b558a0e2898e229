import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const repository = join(import.meta.dirname, '../../..');

/** The pages that people copy code from. The reference is generated. */
export const manualPages: readonly string[] = [
  'README.md',
  'packages/client/README.md',
  ...readdirSync(join(repository, 'docs')).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : [])),
];

/** The code blocks of a page in one language, in their order. */
export function snippetsOf(page: string, language: string): string[] {
  const text = readFileSync(join(repository, page), 'utf8');
  return [...text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(([, code = '']) => code);
}

/** The package.json of an app that uses the library as the manual does. */
export const appPackage = JSON.stringify({
  type: 'module',
  scripts: { start: 'node app.js' },
  dependencies: { '@redis/client': '^6.0.0', '@rediscue/client': '*' },
});
