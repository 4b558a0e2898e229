import { isSourceCode } from './source-code.ts';

export const isEnvFile = (file: string): boolean => /(^|[/.])env(\.|$)/.test(file) && !isSourceCode(file);

/** An env file, or a file of a server. Each machine can have its own, so git can do without it. */
export const isSettingsFile = (file: string): boolean => isEnvFile(file) || /\.(conf|acl)$/.test(file);
