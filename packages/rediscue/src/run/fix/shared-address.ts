import type { Edit } from '../../diagnose/fixes/action.ts';
import type { ComposeModel } from './compose-model.ts';

const thisMachine = /localhost|127\.0\.0\.1|::1|host\.docker\.internal/;
/** The host or the port changes, and not only credentials or options. */
const changesAddress = (find: string, replace: string): boolean =>
  thisMachine.exec(find)?.[0] !== thisMachine.exec(replace)?.[0] || portIn(find) !== portIn(replace);
const portIn = (text: string) => /(?:^|:)(\d{4,5})(?![\w@])/.exec(text)?.[1];

/**
 * A service with `network_mode: host` reaches Redis at another address than the others do. If both kinds take it from
 * one line, as through an anchor, a variable, `env_file` or `extends`, no value is right for both. Returns a clause
 * that says so; otherwise null.
 */
export function sharedAddress(edit: Edit, compose: ComposeModel): string | null {
  if (!('find' in edit) || !changesAddress(edit.find, edit.replace) || !compose.hasHostNetwork()) return null;
  const changed = compose.changedBy(edit);
  // Finding out who uses Redis reads all the code.
  if (changed.every(({ program }) => program.hostNetwork)) return null;
  for (const { program: onHost } of changed.filter((each) => each.program.hostNetwork && each.usesRedis())) {
    // The same service in another file is another way to run it.
    const other = changed.find(
      ({ program, usesRedis }) => !program.hostNetwork && program.name !== onHost.name && usesRedis(),
    )?.program;
    if (other !== undefined)
      return (
        `\`${other.name}\` and \`${onHost.name}\` share the address in ${edit.file}:${edit.line}, but only ` +
        `\`${onHost.name}\` has \`network_mode: host\`. Give each service its own address`
      );
  }
  return null;
}
