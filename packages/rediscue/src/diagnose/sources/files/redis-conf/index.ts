export { readAclFile } from './acl-file.ts';
export { isModuleSetting } from './check-directive.ts';
export type { RedisConf } from './conf.ts';
export {
  isSwitchedOn,
  missingRights,
  rulesInAcl,
  rulesInAclFile,
  rulesInConf,
  takesPassword,
  type UserRules,
} from './login.ts';
export { isRedisConf, parseRedisConf, readRedisConf } from './read.ts';
export { redisConfReader } from './reader.ts';
export { shownDirectives } from './secrets.ts';
export { beyondFile, serverCommand } from './server-arguments.ts';
