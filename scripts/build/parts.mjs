import { createHash } from 'node:crypto';
import { basename, relative } from 'node:path';
import { Script } from 'node:vm';
import { init, parse } from 'es-module-lexer';

await init();

/**
 * Turns the modules that esbuild has split the program into ("chunks") into one file of functions, and a table of the
 * chunks that each part needs. `src/common/parts/load-part.ts` reads both. They are functions because Node.js can't
 * save the compiled code of a module that has run, and because loading hundreds of files is slow.
 */
export function linkParts(root, { metafile, outputFiles }, { programs, polyfills }) {
  const texts = new Map(outputFiles.map(({ path, text }) => [basename(path), text]));
  const inputOf = (file) => relative(root, file).replaceAll('\\', '/');
  const chunks = inRunningOrder(metafile, programs.map(inputOf)).map(([path, output], id) => {
    const text = texts.get(basename(path));
    const [imports, named] = parse(text, path);
    const exports = named.map((each) => ({ ...each, localName: each.localName ?? nameBefore(each, text) }));
    const part = output.entryPoint === undefined ? null : partName(output.entryPoint);
    return { id, file: basename(path), text, imports, exports, part, inputs: Object.keys(output.inputs) };
  });
  const byFile = new Map(chunks.map((chunk) => [chunk.file, chunk]));
  const chunkOf = (specifier) => byFile.get(basename(specifier));

  let code = '// The code of Rediscue. load-part.cjs runs the functions that a command needs.\n[\n';
  const offsets = [code.length];
  const parts = {};
  for (const chunk of chunks) {
    code += `${asAscii(withOneCopy(asFunction(chunk, chunkOf)))},\n`;
    offsets.push(code.length);
    if (chunk.part !== null) parts[chunk.part] = asRanges(neededBy(chunk, chunkOf, polyfills));
  }
  code += '];\n';
  // Throws if anything of a module is left.
  new Script(`'use strict';${code}`, { filename: 'parts.js' });
  const version = createHash('sha256').update(code).digest().readUInt32LE();
  return { code, table: { version, offsets, parts }, partOf: (file) => partName(inputOf(file)) };
}

/** The lexer doesn't say under which name a chunk has what it passes on: `import{a as b}from"…";export{b as c}`. */
const nameBefore = ({ name, start, exportStart }, text) =>
  /([\w$]+) as $/.exec(text.slice(exportStart, start))?.[1] ?? name;

const partName = (input) => input.replace(/^packages\/rediscue\/src\//, '');

/**
 * The IDs of the chunks that must run for a part. esbuild imports every chunk that its files lead to, even if no name
 * of it is used. Those are left out, unless they may have an effect: a polyfill, or a file of a package that is used.
 */
function neededBy(part, chunkOf, polyfills) {
  const needed = new Set([part]);
  const unused = new Set();
  const packages = new Set();
  const hasEffect = ({ inputs }) =>
    inputs.some((input) => polyfills.some((each) => input.includes(each)) || packages.has(packageOf(input)));
  for (let size = 0; size < needed.size;) {
    size = needed.size;
    for (const { text, imports, inputs } of needed) {
      for (const folder of inputs.map(packageOf)) if (folder !== null) packages.add(folder);
      for (const { type, specifier, importStart: start, start: nameStart } of imports)
        if (type === 'static') (text.slice(start, nameStart).includes('{') ? needed : unused).add(chunkOf(specifier));
    }
    for (const chunk of unused) if (hasEffect(chunk)) needed.add(chunk);
  }
  return [...needed].map(({ id }) => id);
}

/** The folder of the package that a file belongs to; null for our own files. */
const packageOf = (file) => /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1] ?? null;

/**
 * The chunks in the order in which Node.js would run their sources. esbuild's own order ignores that some files, such
 * as `reflect-metadata`, must run first.
 */
function inRunningOrder({ inputs, outputs }, programs) {
  const owners = new Map(
    Object.entries(outputs).flatMap(([path, output]) => Object.keys(output.inputs).map((input) => [input, path])),
  );
  const entries = new Map(Object.entries(outputs).map(([path, { entryPoint }]) => [entryPoint, path]));
  const ordered = new Set();
  const addChunk = (path) => {
    if (path === undefined || ordered.has(path)) return;
    for (const each of outputs[path].imports) if (each.kind === 'import-statement') addChunk(each.path);
    ordered.add(path);
  };
  const queue = new Set(programs);
  const visited = new Set();
  const visit = (input) => {
    if (visited.has(input)) return;
    visited.add(input);
    for (const { path, kind, external } of inputs[input].imports) {
      if (external) continue;
      if (kind === 'dynamic-import') queue.add(path);
      else visit(path);
    }
    addChunk(owners.get(input));
  };
  for (const input of queue) {
    visit(input);
    addChunk(entries.get(input));
  }
  return [...ordered].map((path) => [path, outputs[path]]);
}

/** A part returns its exports as an object. Other chunks return a list, which V8 builds and reads faster. */
function asFunction({ file, text, imports, exports, inputs, part }, chunkOf) {
  // Such a module is wrapped in a function, because CommonJS requires it. It sets its variables when that is called.
  if (exports.some(({ localName }) => text.includes(`${localName}=__esm(`)))
    throw new Error(`Parts share a module whose variables are set later: ${inputs[0]}`);
  // esbuild names all exports in its last statement. For CommonJS, that is `export default require_name();`.
  const starts = ['export{', 'export default '].map((start) => text.lastIndexOf(start, exports[0]?.start));
  const end = exports.length === 0 ? text.length : Math.max(...starts);
  const commonJs = /^export default (.*);\s*$/s.exec(text.slice(end))?.[1];
  const pieces = [];
  let from = 0;
  for (const { type, importStart: start, importEnd: statementEnd, specifier, glob } of imports) {
    pieces.push(text.slice(from, start));
    from = statementEnd;
    if (type === 'import-meta') pieces.push('__meta');
    else if (specifier === undefined || glob) throw new Error(`${file} imports a name that is computed`);
    // An optional package that isn't bundled fails to load, as if it weren't installed.
    else if (type === 'dynamic') pieces.push(`__load(${JSON.stringify(chunkOf(specifier)?.part ?? specifier)})`);
    else {
      pieces.push(declarationFor(text.slice(start, statementEnd), chunkOf(specifier)));
      from += text[from] === ';' ? 1 : 0;
    }
  }
  pieces.push(text.slice(from, end));
  const body = pieces.join('').trim();
  const named = `{${exports.map(({ name, localName }) => `${JSON.stringify(name)}:${localName}`).join(',')}}`;
  // As in Node.js, `import()` of CommonJS gives its exports by name, and all of them as `default`.
  const whole = commonJs === undefined ? named : `(all=>({__proto__:all,default:all}))(${commonJs})`;
  const result = part === null ? `[${exports.map(({ localName }) => localName).join(',')}]` : whole;
  return `(${hasTopLevelAwait(body) ? 'async ' : ''}function(__chunks,__meta,__load){${body}\nreturn${result}})`;
}

/** `import{a,b as c}from"…"` as a declaration. The values are copied once, so an exported variable must not change. */
function declarationFor(statement, { id, exports }) {
  const [, list] = /^import\s*(?:\{([^}]*)\}\s*from)?\s*"/.exec(statement) ?? [null, null];
  if (list === null) throw new Error(`A chunk has an import that can't be rewritten: ${statement}`);
  if (list === undefined) return '';
  const names = list.split(',').map((item) => {
    const [name, local = name] = item.trim().split(/\s+as\s+/);
    return `${exports.findIndex((each) => each.name === name)}:${local}`;
  });
  return `var{${names.join(',')}}=__chunks[${id}];`;
}

/** Inside a static block, `await` is a syntax error unless it is in a function. */
function hasTopLevelAwait(body) {
  if (!body.includes('await')) return false;
  try {
    new Script(`(class{static{${body}\n}})`);
    return false;
  } catch {
    return true;
  }
}

/** `1,2,3,7` as `1-3 7-7`. */
function asRanges(ids) {
  const ranges = [];
  for (const id of ids.toSorted((a, b) => a - b))
    if (ranges.at(-1)?.[1] === id - 1) ranges.at(-1)[1] = id;
    else ranges.push([id, id]);
  return ranges.map((range) => range.join('-')).join(' ');
}

/**
 * esbuild copies the names of a built-in module for each file that imports it: hundreds of times the hundred names of
 * `node:fs`, a tenth of the start of some commands. Once is enough.
 */
function withOneCopy(text) {
  const own = 'var __toESM=';
  const shared =
    'var __copies=new Map,__toESM=(mod,isNodeMode)=>{if(!mod||mod.__esModule)return __copyOf(mod,isNodeMode);' +
    'let copy=__copies.get(mod);return copy||__copies.set(mod,copy=__copyOf(mod,isNodeMode)),copy},\n__copyOf=';
  return text.replace(own, () => shared);
}

// A single character beyond ASCII makes Node.js keep a whole script with two bytes for each. esbuild leaves them in
// comments and regular expressions, where an escape means the same.
const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
const asAscii = (text) => text.replace(/[^\x00-\x7f]/g, escaped);
