import { elixirLibraries } from '../../clients/elixir.ts';
import { readCode } from '../code/reader.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { Reader } from '../reading.ts';
import { elixir } from './language.ts';
import { isConfig, usesOfAttributes, usesOfConfig } from './settings.ts';

const about = /redis|redix|valkey|\bexq\b/i;
const helper = /\bSystem\.(?:get|fetch)_env|^\s*config :/m;

/** Reads connection settings from Elixir sources and `config/*.exs`. */
export const elixirReader: Reader = {
  id: 'elixir',
  detect: (path) =>
    /\.exs?$/.test(path) && isOwnSource(path) && !/(?:^|\/)(?:deps\/|(?:mix|\.\w+)\.exs$)|_test\.exs$/.test(path),
  read: (paths, files) =>
    readCode(paths, files, {
      language: { ...elixir, isSettings: isConfig },
      libraries: elixirLibraries,
      about,
      helper,
      more: (source, own) => [...usesOfConfig(source, own), ...usesOfAttributes(source, own)],
    }),
};
