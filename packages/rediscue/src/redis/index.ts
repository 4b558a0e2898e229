export { type Command, Connection, ConnectionLost } from './connection.ts';
export {
  type Ask,
  countByScan,
  findUsedDatabases,
  hasKeyspaceSection,
  ignoresSelect,
  totalKeys,
  type UsedDatabase,
} from './databases.ts';
export { encodeCommand, encodeCommands } from './encode.ts';
export { type KeyPattern, keyPattern } from './key-pattern.ts';
export * from './replies/index.ts';
export {
  ProtocolError,
  Push,
  RedisError,
  type Reply,
  RespDecoder,
  text,
} from './resp.ts';
export { splitWords } from './words.ts';
