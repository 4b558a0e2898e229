import { test } from 'vitest';
import * as rediscue from '../../src/index.ts';
import { libraries } from '../matrix/matrix.ts';
import { endings, runSilentNode } from './silent-node.ts';

test.each(endings)('a silent primary stops only its own shard, until %s', (ending) =>
  runSilentNode(rediscue, libraries, ending),
);
