export { type Environment, readAddress } from './address.ts';
export {
  buildTarget,
  noParts,
  noTlsFiles,
  type Parts,
  type Problem,
  partsOfTarget,
  problem,
  type Source,
} from './build.ts';
export { inDatabase } from './in-database.ts';
export { readDatabase } from './location.ts';
export { secretLeftover } from './login.ts';
export { hasOptions, meantOption, passwordOptionIn } from './options-text.ts';
export { isTorn, parseTarget, readParts } from './parse.ts';
export { announcedAt, comparable, endpointAt, endpointOfSocket, originOf, render } from './render.ts';
export { schemeNamed, schemeOf } from './schemes.ts';
export {
  type Credentials,
  type DeclaredServer,
  type Endpoint,
  type ReachedTarget,
  type Rival,
  reachedPort,
  type Target,
  type TlsFiles,
  type TokenProvider,
  type TokenSource,
} from './types.ts';
