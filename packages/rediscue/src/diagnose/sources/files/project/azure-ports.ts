import type { ObjectOf } from '../../../../facts/index.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { Files } from '../reading.ts';

/** How Bicep and Terraform name the property `port` of a cache. */
const ports: readonly { file: RegExp; port: RegExp }[] = [
  { file: /\.bicep$/, port: /\$\{\w+\.properties\.port\}/ },
  { file: /\.tf$/, port: /\$\{(?:data\.)?azurerm_redis_cache\.\w+(?:\[\w+\])?\.port\}/ },
];
const tls = /\bssl=true\b|\brediss:\/\//i;

/** Connection strings with TLS that take their port from the property `port` of Azure's Redis. */
export const azurePorts = (files: Files): ObjectOf<'azure-tls-connection'>[] =>
  files.paths.flatMap((file) => {
    const known = ports.find((each) => each.file.test(file));
    const text = known && isOwnSource(file) ? files.text(file) : null;
    if (!known || !text) return [];
    return text.split('\n').flatMap((line, index): ObjectOf<'azure-tls-connection'>[] => {
      const name = /^\s*(?:\/\/|#)/.test(line) || !tls.test(line) ? undefined : known.port.exec(line)?.[0];
      return name === undefined
        ? []
        : [{ kind: 'azure-tls-connection', name, place: { file, line: index + 1 }, data: {} }];
    });
  });
