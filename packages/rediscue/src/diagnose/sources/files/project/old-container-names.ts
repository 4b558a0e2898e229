import { basename } from 'node:path/posix';
import type { ObjectOf } from '../../../../facts/index.ts';
import { callersIn } from '../compose/calls.ts';
import type { Files } from '../reading.ts';

const setting = /^\s*COMPOSE_COMPATIBILITY\s*=\s*["']?(?:1|true)\b/im;
/** Podman's own compose, an option of Docker's, or a release before 2. */
const call =
  /\bpodman-compose\b|\bcompose\b[^\n]*\s--compatibility\b|\bcompose\/releases\/download\/v?1\.|\bdocker-compose==1\./;

/** Settings and calls that make Compose name containers `shop_redis_1`, and not `shop-redis-1`. */
export const oldContainerNames = (files: Files): ObjectOf<'compose-old-names'>[] =>
  [
    ...files.paths.filter((path) => basename(path) === '.env').map((file) => ({ file, sign: setting })),
    ...callersIn(files).map((file) => ({ file, sign: call })),
  ].flatMap(({ file, sign }) => {
    const text = files.text(file) ?? '';
    const at = sign.exec(text)?.index;
    const line = text.slice(0, at).split('\n').length;
    return at === undefined ? [] : [{ kind: 'compose-old-names', name: file, place: { file, line }, data: {} }];
  });
