export { type Lines, linesOf } from '../lines.ts';
export { oncePerLine } from './distinct.ts';
export { type Meaning, meaningOf, meansOf, useOf, useOfVariable } from './meaning.ts';
export { wordsOf } from './name-parts.ts';
export { tooDeepJsonAt } from './nesting.ts';
export { meaningBeside, usesOfClient, usesOfSetting } from './uses.ts';
export {
  anyOf,
  type ClientPart,
  joinedValue,
  none,
  orElse,
  textValue,
  unknown,
  type Value,
  variablesIn,
  variableValue,
} from './value.ts';
