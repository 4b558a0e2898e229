import { dirname, join } from 'node:path';

/**
 * Returns a function that makes a file import each name from the file that defines it, and not from an `index.ts` that
 * passes it on. esbuild would otherwise give a part everything that the index leads to. `texts`: all sources by path.
 */
export function withDirectImports(texts) {
  const reexports = new Map();
  function reexportsOf(path) {
    if (reexports.has(path)) return reexports.get(path);
    const statements = [...(texts.get(path) ?? '').matchAll(/^export \{([^}/]*)\} from '(\.[^']+)';/gm)];
    const entries = statements.flatMap(([, list, from]) =>
      namesIn(list).map(([name, alias]) => [alias, { name, path: join(dirname(path), from) }]),
    );
    return reexports.set(path, new Map(entries)).get(path);
  }
  const definitionOf = (imported) => {
    const next = reexportsOf(imported.path).get(imported.name);
    return next === undefined ? imported : definitionOf(next);
  };
  return (importer, text) =>
    text.replace(/^import \{([^}/]*)\} from '(\.[^']+\.ts)';/gm, (statement, list, from) => {
      const path = join(dirname(importer), from);
      if (reexportsOf(path).size === 0) return statement;
      const imports = namesIn(list).map(([name, alias]) => {
        const defined = definitionOf({ name, path });
        return `import { ${defined.name} as ${alias} } from ${JSON.stringify(defined.path)};`;
      });
      // Errors keep their line numbers.
      return imports.join('') + statement.replace(/[^\n]/g, '');
    });
}

/** `a, b as c, type D` as `[['a', 'a'], ['b', 'c']]`. */
const namesIn = (list) =>
  list
    .split(',')
    .map((item) => item.trim().split(/\s+as\s+/))
    .filter(([name]) => name !== '' && !name.startsWith('type '))
    .map(([name, alias = name]) => [name, alias]);
