import { passwordInAddress } from '../../../common/secrets/password-in-address.ts';
import { mayHavePassword } from '../../../common/secrets/without-password.ts';
import { envFileOf } from '../../../diagnose/causes/fixes/compose-password.ts';
import { parseEnvFile } from '../../../diagnose/files/compose/env-file.ts';
import type { Files } from '../../../diagnose/files/reading.ts';
import type { Edit } from '../../../diagnose/fixes/action.ts';
import type { Override } from './split.ts';

/** A value as a compose file may have it, with the edits of the env file that it needs. */
export interface ComposeValue {
  text: string;
  edits: Edit[];
}

const escaped = (text: string): string => text.split('$').join('$$');

/**
 * A compose file is committed, so it only refers to a password. Null if the password isn't in the one env file that
 * Compose fills references from: a service's `env_file` doesn't count for these.
 */
export function composeValue({ program, value }: Override, files: Files): ComposeValue | null {
  const match = passwordInAddress.exec(value);
  if (match === null) return mayHavePassword(value.replace(':@', '')) ? null : { text: escaped(value), edits: [] };
  const [password] = match;
  const [start, end] = [value.slice(0, match.index), value.slice(match.index + password.length)];
  if (mayHavePassword(`${start.replace(/=$/, '')}${end.slice(1)}`)) return null;
  const referringTo = (variable: string): string => `${escaped(start)}\${${variable}}${escaped(end)}`;
  const file = envFileOf(program);
  const { assignments } = parseEnvFile(file, files.text(file) ?? '');
  const isOfRedis = (name: string): boolean =>
    /redis|valkey|^PASSWORD_IN_/i.test(name) || assignments.some(({ text }) => text?.startsWith(`${start}\${${name}}`));
  const own = assignments.find(({ name, text }) => text === password && isOfRedis(name));
  if (own !== undefined) return { text: referringTo(own.name), edits: [] };
  const url = assignments.find(({ text }) => passwordInAddress.exec(text ?? '')?.[0] === password);
  if (url === undefined || refusesNewVariables(files)) return null;
  // A usual name, such as REDIS_PASSWORD, may have a meaning for the app or for the server's image.
  const name = `PASSWORD_IN_${url.name.replace(/_UR[LI]$/, '')}_LINE`;
  return {
    text: referringTo(name),
    edits: [{ file, line: url.line, insertBelow: `${name}='***'`, copiesPassword: true }],
  };
}

/** By default, pydantic-settings fails on a variable in `.env` that the app doesn't declare. */
const refusesNewVariables = ({ paths, text }: Files): boolean =>
  paths.some((path) => {
    const code = path.endsWith('.py') ? (text(path) ?? '') : '';
    return code.includes('pydantic_settings') && !/extra\W+(?:ignore|allow)/.test(code);
  });
