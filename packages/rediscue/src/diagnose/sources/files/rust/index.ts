import { rustLibraries } from '../../clients/rust.ts';
import { readCode } from '../code/reader.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { Reader } from '../reading.ts';
import { usesOfFields } from './fields.ts';
import { rust } from './language.ts';

const about = /redis|valkey|\bfred::/i;
const helper = /\benv::var|\bfrom_env\b|\bEnv::prefixed|\bwith_prefix\b/;

/** Reads connection settings from Rust sources. */
export const rustReader: Reader = {
  id: 'rust',
  detect: (path) =>
    path.endsWith('.rs') && isOwnSource(path) && !/(?:^|\/)(?:tests?|build|benches)\.rs$|_tests?\.rs$/.test(path),
  read: (paths, files) =>
    readCode(paths, files, {
      language: rust,
      libraries: rustLibraries,
      about,
      helper,
      more: usesOfFields,
    }),
};
