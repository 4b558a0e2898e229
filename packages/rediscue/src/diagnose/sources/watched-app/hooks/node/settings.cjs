'use strict';
// Where the app takes its settings from: the variables that it reads and sets, and the files that it opens.
const fs = require('node:fs');
const { resolve } = require('node:path');
const { fileURLToPath } = require('node:url');
const { withSlashes } = require('./paths.cjs');
const { before, capture, framesOf, safely, send, stackOf, wrap } = require('./report.cjs');

const maxReports = 2000;
let reportFile = () => {};

function watchFiles(project) {
  const reported = new Set();
  reportFile = (given) => {
    const name = given instanceof URL ? fileURLToPath(given) : given;
    if (typeof name !== 'string' || /\/node_modules\/|\.[cm]?[jt]sx?$/.test(withSlashes(name))) return;
    const path = withSlashes(resolve(name));
    if (!path.startsWith(`${project}/`) || reported.has(path) || reported.size >= maxReports) return;
    if (!fs.existsSync(path)) return;
    reported.add(path);
    send({ event: 'file', path });
  };
  const onRead = (_, [path]) => reportFile(path);
  const onOpen = (_, [path, flags]) =>
    (typeof flags !== 'string' || flags.startsWith('r')) && typeof flags !== 'number' && reportFile(path);
  for (const name of ['readFile', 'readFileSync']) before(fs, name, onRead);
  for (const name of ['open', 'openSync']) before(fs, name, onOpen);
  before(fs.promises, 'readFile', onRead);
  before(fs.promises, 'open', onOpen);
}

function watchVariables() {
  const real = process.env;
  /** The names that were read since they were last set. */
  const read = new Set();
  let reports = 0;
  /** After the names were listed, reading them all in that order is a copy. */
  let listed = [];
  let copied = 0;

  function report(name, action, wasSet) {
    if (++reports > maxReports) return;
    const frames = framesOf(capture(16));
    // Node.js reads variables for itself.
    if (action === 'read' && frames[0]?.isNode) return;
    send({ event: 'variable', name: name.slice(0, 200), action, wasSet, stack: stackOf(frames) });
  }
  function onRead(name) {
    if (listed[copied] === name) {
      if (++copied === listed.length) onFirstRead('*', true);
    } else if (!(name in Object.prototype)) onFirstRead(name, real[name] !== undefined);
  }
  function onFirstRead(name, wasSet) {
    if (read.has(name) || reports > maxReports) return;
    read.add(name);
    report(name, 'read', wasSet);
  }
  function onSet(name, wasSet) {
    read.delete(name);
    read.delete('*');
    report(name, 'set', wasSet);
  }

  const proxy = new Proxy(real, {
    get(_, name) {
      if (typeof name === 'string') safely(() => onRead(name));
      return real[name];
    },
    set(_, name, value, receiver) {
      if (receiver !== proxy) return Reflect.set(real, name, value, receiver);
      if (typeof name === 'string') safely(() => onSet(name, real[name] !== undefined));
      return Reflect.set(real, name, value);
    },
    ownKeys() {
      listed = Reflect.ownKeys(real);
      copied = 0;
      return listed;
    },
  });

  wrap(
    process,
    'loadEnvFile',
    (original) =>
      function (...args) {
        const earlier = new Set(Object.keys(real));
        const result = Reflect.apply(original, this, args);
        safely(() => {
          reportFile(args[0] ?? '.env');
          for (const name of Object.keys(real)) if (!earlier.has(name)) onSet(name, false);
        });
        return result;
      },
  );
  for (const [index, word] of process.execArgv.entries()) {
    const match = /^--env-file(?:-if-exists)?(?:=(.*))?$/.exec(word);
    if (match !== null) reportFile(match[1] ?? process.execArgv[index + 1]);
  }
  keepCloneable(proxy, real);
  process.env = proxy;
}

/** `process.env` can be cloned and sent to a thread, and a proxy can't. So these functions get the real one. */
function keepCloneable(proxy, real) {
  const retrying = (original) =>
    function (...args) {
      try {
        return Reflect.apply(original, this, args);
      } catch (error) {
        if (error?.name !== 'DataCloneError') throw error;
        return Reflect.apply(original, this, [replaced(args[0], proxy, real), ...args.slice(1)]);
      }
    };
  wrap(globalThis, 'structuredClone', retrying);
  // `workerData` takes this way, too.
  wrap(MessagePort.prototype, 'postMessage', retrying);
}

/** The value with `to` in the place of `from`. Only the objects that lead there are copied. */
function replaced(value, from, to, seen = new Map()) {
  if (value === from) return to;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  if (seen.has(value)) return seen.get(value);
  seen.set(value, value);
  let copy = value;
  for (const [key, { value: inner, enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(value))) {
    const changed = enumerable ? replaced(inner, from, to, seen) : inner;
    if (Object.is(changed, inner)) continue;
    if (copy === value) copy = Array.isArray(value) ? [...value] : { ...value };
    copy[key] = changed;
  }
  seen.set(value, copy);
  return copy;
}

module.exports = { watchFiles, watchVariables };
