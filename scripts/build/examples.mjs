import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';

const require = createRequire(import.meta.url);

/**
 * A diagnosis need not build the examples of causes: they are for tests and the manual. So they are cut out. Only
 * `explain` shows them, and it gets what it shows as data.
 */
export const examplesAsData = {
  name: 'examples of causes as data',
  setup(bundle) {
    bundle.onResolve({ filter: /\/causes\/generated\/index\.ts$/ }, ({ path, importer, resolveDir }) =>
      dirname(importer).endsWith('explain') ? { path: join(resolveDir, path), suffix: '?examples' } : null,
    );
    bundle.onLoad({ filter: /index\.ts$/ }, async ({ path, suffix }) =>
      suffix === '?examples' ? { contents: await withShownExamples(path) } : null,
    );
  },
};

/** The text of a source file. If it defines a cause, the examples are cut out. */
export function withoutExamples(path, text) {
  if (!/^export default define\w*Cause\(/m.test(text)) return text;
  const examples = propertiesIn(text).filter(({ name }) => name === 'examples' || name === 'fileExamples');
  if (examples.length === 0) throw new Error(`${path}: the cause has no examples`);
  return examples.reduceRight(
    (rest, { name, from, to }) => `${rest.slice(0, from)}${name}: { bad: [], good: [] }${rest.slice(to)}`,
    text,
  );
}

/** A module like the index of the causes. A page names all examples, and shows the first bad one that has facts. */
async function withShownExamples(index) {
  const shown = (await runSource(index)).causes.map(({ code, examples: { bad, good } }) => {
    const recorded = bad.find((example) => 'facts' in example);
    const shorten = (example) => (example === recorded ? example : { name: example.name });
    const examples = { bad: bad.map(shorten), good: good.map(shorten) };
    const json = JSON.stringify(examples);
    if (!isDeepStrictEqual(JSON.parse(json), examples))
      throw new Error(`${code}: its first bad example has a value that JSON can't hold, such as undefined`);
    return [code, json];
  });
  return `import { causes as bare } from './index.ts';
    const shown = ${JSON.stringify(Object.fromEntries(shown))};
    const parsed = {};
    export const causes = bare.map((cause) => ({
      ...cause,
      get examples() { return (parsed[cause.code] ??= JSON.parse(shown[cause.code])); },
    }));`;
}

/** What a source file exports. Node.js 20 can't import it. */
async function runSource(file) {
  const { outputFiles } = await build({
    stdin: {
      contents: `import '../../../../common/older-node.ts'; export * from ${JSON.stringify(file)};`,
      resolveDir: dirname(file),
    },
    bundle: true,
    platform: 'node',
    target: 'node20.16',
    packages: 'external',
    write: false,
    logLevel: 'error',
  });
  const module = {};
  compileFunction(outputFiles[0].text, ['module', 'require'])(module, createRequire(file));
  return module.exports;
}

const { parser } = require('@lezer/javascript');
const typescript = parser.configure({ dialect: 'ts' });

/** The properties of the object that is passed to `defineCause`, or to a function of a similar name. */
function propertiesIn(text) {
  const properties = [];
  typescript.parse(text).iterate({
    enter({ name, from, to, node }) {
      if (name !== 'Property') return true;
      const isOwn = / define\w*Cause\($/.test(text.slice(0, node.parent.from));
      const key = node.getChild('PropertyDefinition');
      if (isOwn && key !== null) properties.push({ name: text.slice(key.from, key.to), from, to });
      return !isOwn;
    },
  });
  return properties;
}
