export { applyLive, differences } from './differences.ts';
export { prepare } from './prepare.ts';
export { refuseUnreadable } from './refuse-unreadable.ts';
export { restoreFiles } from './restore.ts';
export { hasSecrets, type Secrets, secretsOf, type UserName } from './secrets.ts';
export { versionOf } from './server-program.ts';
export { stackOf } from './stack-of.ts';
export { channelLimit } from './users.ts';
