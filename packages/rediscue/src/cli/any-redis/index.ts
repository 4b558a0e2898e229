// Commands of the local stack for a Redis that `rediscue up` didn't start, in one part of the published program.

export { withHarm } from '../../watch/commands/stack-status.ts';
export { refuseRedisCli, splitRedisCli } from '../redis-cli-options.ts';
export { runTargetLogs } from './logs.ts';
export { appsText } from './other-apps.ts';
export { runTargetStatus } from './status.ts';
export { readWithHabits, withDatabase } from './typed-server.ts';
export { withoutStack, withStoppedStack } from './without-stack.ts';
export { withoutTarget } from './without-target.ts';
