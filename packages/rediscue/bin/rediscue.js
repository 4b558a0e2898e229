#!/usr/bin/env node
// Node.js 12 can parse this file, so that it can say what is missing: it has no `?.` and no `??`.
// It is CommonJS, because Node.js needs several milliseconds to set up its loader of ES modules.
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(
    `rediscue: Node.js 26 or newer is needed, but this is ${process.versions.node} (cli/old-node).\n`,
  );
  process.exit(2);
}

const fs = require('node:fs');
const { dirname, join } = require('node:path');

const home = dirname(__dirname);
const sources = join(home, 'src');
const loader = join(home, 'dist', 'load-part.cjs');
const isCheckout = fs.existsSync(sources);

run();

function run() {
  const pipe = process.env.REDISCUE_ARGUMENTS;
  if (pipe) takeArguments(pipe);
  const isAgent = process.argv[2] === 'watch';
  // A new process would have the arguments in its argument list.
  if (isAgent && !pipe) shareMemory();
  // The agent would keep all compiled code in memory for weeks.
  const cache = isAgent ? undefined : cacheFolder();
  // In a checkout, the build counts only while no source is newer.
  if (isCheckout && hasNewer(sources, fs.existsSync(loader) ? fs.statSync(loader).mtimeMs : 0)) {
    if (cache) require('node:module').enableCompileCache(process.env.NODE_COMPILE_CACHE || cache);
    import('../src/cli/start.ts');
  } else if (fs.existsSync(loader)) require(loader).loadPart('cli/start.ts', cache);
  else {
    process.stderr.write(
      'rediscue: This installation was never built, because npm was told to run no scripts.\nInstall it again without --ignore-scripts.\n',
    );
    process.exitCode = 3;
  }
}

/** `rediscue ssh` sends the arguments through a named pipe, so that no process list shows a password. */
function takeArguments(pipe) {
  delete process.env.REDISCUE_ARGUMENTS;
  try {
    process.argv.push(...JSON.parse(Buffer.from(fs.readFileSync(pipe, 'utf8'), 'base64').toString()));
  } catch {
    // The call was interrupted before it began.
    process.exit(130);
  }
}

/**
 * By default, each thread keeps the memory that it once needed, and Node.js 20 MB of room for what is new: a quarter of
 * what the agent takes. The C library reads its variable only when a process starts, so this process replaces itself.
 * `node --permission` may forbid that.
 */
function shareMemory() {
  const { argv, env, execArgv, execPath, permission, platform } = process;
  const room = '--max-semi-space-size=2';
  if (platform !== 'linux' || execArgv.includes(room)) return;
  if (permission !== undefined && !permission.has('child')) return;
  process.removeAllListeners('warning');
  const own = [room, ...execArgv, ...argv.slice(1)];
  // With limits of its own, the C library gives back at once what large buffers took.
  const freed = { MALLOC_TRIM_THRESHOLD_: '131072', MALLOC_MMAP_THRESHOLD_: '131072' };
  process.execve(execPath, [execPath, ...own], { MALLOC_ARENA_MAX: '1', ...freed, ...env });
}

/** Where compiled code is kept for the next start. It belongs to the user alone: others could plant code in a shared one. */
function cacheFolder() {
  const { env, platform } = process;
  // sudo may keep the user's HOME, where root's folders would lock the user out.
  if (env.SUDO_UID && platform !== 'win32' && process.getuid() === 0) return undefined;
  const below = (folder) => (folder ? join(folder, 'rediscue', 'compiled') : undefined);
  if (platform === 'win32') return below(env.LOCALAPPDATA);
  return below(env.XDG_CACHE_HOME || (env.HOME && join(env.HOME, platform === 'darwin' ? 'Library/Caches' : '.cache')));
}

function hasNewer(folder, time) {
  return fs.readdirSync(folder, { withFileTypes: true }).some((found) => {
    const path = `${folder}/${found.name}`;
    return found.isDirectory()
      ? hasNewer(path, time)
      : !found.name.endsWith('.test.ts') && fs.statSync(path).mtimeMs > time;
  });
}
