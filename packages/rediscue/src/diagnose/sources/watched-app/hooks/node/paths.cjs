'use strict';

const isWindows = process.platform === 'win32';

/** The hook compares and reports paths with `/` on all systems. */
const withSlashes = (path) => (isWindows ? path.replaceAll('\\', '/') : path);

module.exports = { isWindows, withSlashes };
