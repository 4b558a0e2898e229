'use strict';
// Finds the source of a line that a compiler or bundler wrote. The app's own stacks stay as they are.
const { existsSync, readFileSync, statSync } = require('node:fs');
const { SourceMap } = require('node:module');
const { dirname, join, resolve } = require('node:path');
const { fileURLToPath } = require('node:url');
const { withSlashes } = require('./paths.cjs');

/** In development, webpack gives each module to `eval`, with a name and a map of its own. */
const evaluatedName = /^webpack-internal:\/\/\/(?:\([\w-]+\)\/)?/;
const evaluatedMap = /sourceMappingURL=(data:[^\\\n]+)\\n\/\/# sourceURL=(webpack-internal:[^\\]+)/g;
const files = new Map();

/** The line is 0 for generated code whose source isn't known. */
function sourceOf(name, line, column) {
  const isEvaluated = evaluatedName.test(name);
  const file = isEvaluated ? withSlashes(resolve(name.replace(evaluatedName, ''))) : name;
  if (file.includes('/node_modules/') || !(isEvaluated || /^(?:\w:)?\/.*\.[cm]?js$/.test(file))) return { file, line };
  try {
    for (const holder of isEvaluated ? loadedBundles() : [file]) {
      const map = mapsIn(holder).get(name);
      if (map === undefined) continue;
      map.content ??= readMap(map.url, dirname(holder));
      return lookUp(map.content, line - 1, column - 1) ?? { file, line: 0 };
    }
  } catch {
    // A map may be missing, or half written.
    return { file, line: 0 };
  }
  return { file, line: isEvaluated ? 0 : line };
}

const loadedBundles = () =>
  Object.keys(require.cache)
    .filter((file) => !/\/(?:node_modules|vendor-chunks)\//.test(withSlashes(file)))
    .reverse();

/** The maps in a file, by the name that their code has in a stack. A watcher may write the file again. */
function mapsIn(file) {
  const changedAt = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? null;
  if (files.get(file)?.changedAt !== changedAt) {
    const text = changedAt === null ? '' : readFileSync(file, 'utf8');
    const maps = new Map([...text.matchAll(evaluatedMap)].map(([, url, name]) => [name, { url }]));
    const url = [...text.matchAll(/^\/\/# sourceMappingURL=(.+)/gm)].pop()?.[1];
    if (url !== undefined) maps.set(file, { url });
    files.set(file, { changedAt, maps });
  }
  return files.get(file).maps;
}

function readMap(url, folder) {
  const path = url.startsWith('data:') ? null : resolve(folder, decodeURIComponent(url));
  const map = JSON.parse(path === null ? Buffer.from(url.split(',')[1], 'base64') : readFileSync(path));
  const sections = map.sections ?? [{ offset: { line: 0, column: 0 }, map }];
  return { folder: path === null ? folder : dirname(path), lastFirst: sections.reverse() };
}

/** Decodes only the section that is needed. Lines and columns count from 0. */
function lookUp({ folder, lastFirst }, line, column) {
  const section = lastFirst.find(({ offset }) => (offset.line - line || offset.column - column) <= 0);
  if (section === undefined) return null;
  const { offset, map } = section;
  const row = line - offset.line;
  section.decoded ??= new SourceMap(map);
  const entry = section.decoded.findEntry(row, row === 0 ? column - offset.column : column);
  if (entry.generatedLine !== row || !entry.originalSource) return null;
  const file = pathOf(entry.originalSource, folder, map.sourceRoot ?? '');
  return file === null ? null : { file, line: entry.originalLine + 1 };
}

function pathOf(source, folder, root) {
  if (source.startsWith('file:')) return fileURLToPath(source);
  // Bundlers name a source from the folder in which they ran.
  const bundled = /^(?:webpack|turbopack):\/\/(?:@[^/]+\/)?[^/]*\/(?:\[project\]\/)?([^?]*)/.exec(source)?.[1];
  if (bundled === undefined) return resolve(folder, root, source);
  for (let above = folder; above !== dirname(above); above = dirname(above))
    if (bundled !== '' && existsSync(join(above, bundled))) return join(above, bundled);
  return null;
}

module.exports = { sourceOf };
