export { cutOff, maxEntries, namesVariables, usesOfEntries } from './entries.ts';
export { isPlainSettings } from './paths.ts';
export { settingsUser } from './user.ts';
