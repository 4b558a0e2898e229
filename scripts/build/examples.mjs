import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';

/** The examples of causes are for tests and the manual. `explain -v` gets what it shows of them as data. */
export const examplesAsData = {
  name: 'examples of causes as data',
  setup(bundle) {
    bundle.onLoad({ filter: /[/\\]causes[/\\]generated[/\\]examples\.ts$/ }, async ({ path }) => ({
      contents: await shownExamples(path),
    }));
    bundle.onResolve({ filter: /\.examples\.ts$|\/examples\/[\w-]+\.ts$/ }, ({ path }) => ({
      errors: [{ text: `${path} is only for examples and tests` }],
    }));
  },
};

/** A module like the list of examples. A page names them all, and shows the first bad one that has facts. */
async function shownExamples(list) {
  const { causes, examplesOf } = await runSources(dirname(list));
  const shown = causes.map(({ code }) => {
    const { bad, good } = examplesOf({ code });
    const recorded = bad.find((example) => 'facts' in example);
    const shorten = (example) => (example === recorded ? example : { name: example.name });
    const examples = { bad: bad.map(shorten), good: good.map(shorten) };
    const json = JSON.stringify(examples);
    if (!isDeepStrictEqual(JSON.parse(json), examples))
      throw new Error(`${code}: its first bad example has a value that JSON can't hold, such as undefined`);
    return [code, json];
  });
  return `const shown = ${JSON.stringify(Object.fromEntries(shown))};
    export const examplesOf = ({ code }) => JSON.parse(shown[code]);`;
}

/** What the two lists export. As one file, they load faster than as a thousand modules. */
async function runSources(folder) {
  const { outputFiles } = await build({
    stdin: {
      contents: "export * from './index.ts'; export * from './examples.ts';",
      resolveDir: folder,
    },
    bundle: true,
    platform: 'node',
    target: 'node26',
    packages: 'external',
    write: false,
    logLevel: 'error',
  });
  const module = {};
  compileFunction(outputFiles[0].text, ['module', 'require'])(module, createRequire(`${folder}/`));
  return module.exports;
}
