export { Database, type Value } from './database.ts';
export { type Failure, failureOf } from './failure.ts';
export { transaction, undo } from './transaction.ts';
