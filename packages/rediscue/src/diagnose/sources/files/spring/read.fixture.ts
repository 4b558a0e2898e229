import { filesOf } from '../files.fixture.ts';
import type { Use } from '../reading.ts';
import { springReader } from './index.ts';

export const resources = 'src/main/resources';
export function read(texts: Record<string, string>) {
  const files = filesOf(texts);
  return springReader.read(
    files.paths.filter((path) => springReader.detect(path)),
    files,
  );
}
export const shown = (uses: readonly Use[] = []) =>
  uses.map(({ variable, means, fallback }) => `${variable ?? '='} ${means} ${fallback ?? '-'}`);
export const usesOf = (texts: Record<string, string>) => shown(read(texts).uses);
