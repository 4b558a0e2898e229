import { container } from './container.ts';
import { go } from './go.ts';
import { ioredis } from './ioredis.ts';
import { java } from './java.ts';
import { nodeRedis } from './node-redis.ts';
import { python } from './python.ts';
import type { ClientRecipe } from './recipe.ts';
import { redisCli } from './redis-cli.ts';

export { accessTo } from './access.ts';
export { environmentText } from './environment.ts';
export type { ClientRecipe } from './recipe.ts';
export { writeAccess } from './write.ts';

/** All recipes. The one that needs no library comes first. */
export const recipes: readonly ClientRecipe[] = [redisCli, nodeRedis, ioredis, python, java, go, container];
