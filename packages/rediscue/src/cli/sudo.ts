import { againWithSudo } from '../common/os/root.ts';
import { pastable } from '../common/text/quoted.ts';
import type { World } from './command.ts';

const sentence = new RegExp(`(${againWithSudo.slice(0, -1).replaceAll(' ', '\\s+')})\\.+(?=\\S*$)`, 'm');

/** They only serve the shell of `rediscue ssh`. */
const ofSsh = /^REDISCUE_(?:BIN|SHELL|SUDO|ARGUMENTS)$/;

/** Adds the call itself to the advice to repeat it with sudo, unless it may have a password. */
export function withSudoCall(text: string, argv: readonly string[]): string {
  if (argv.length === 0 || argv.some((word) => /[@?]|(pass|secret|token).*=/i.test(word))) return text;
  return text.replace(sentence, (_, words: string) => `${words}:\n    sudo rediscue ${argv.map(pastable).join(' ')}`);
}

/** sudo drops the variables that name a Redis, and finds only programs in the system's folders: not those of nvm. */
export function withOwnSudo(
  text: string,
  environment: World['environment'],
  programs: readonly string[] = process.argv.slice(0, 2),
): string {
  return text.replace(/\bsudo (?=(?:npx )?rediscue [a-z])/g, () => {
    // The text may ask the person to set a password first.
    const asked = text.match(/(?<=Set\s+)REDIS(?:CLI_AUTH|_PASSWORD)/g) ?? [];
    const names = [...new Set([...Object.keys(environment), ...asked])].filter(
      (name) =>
        /^\w+$/.test(name) &&
        !ofSsh.test(name) &&
        (/REDIS|VALKEY/.test(name) || /^(redis|valkey)s?:/.test(environment[name] ?? '')),
    );
    // The shell of `rediscue ssh` has a sudo that finds us.
    const isFound =
      environment.REDISCUE_SUDO !== undefined || programs.every((path) => /^\/usr(\/local)?\/bin\/[^/]+$/.test(path));
    return `sudo ${names.length > 0 ? `--preserve-env=${names.join(',')} ` : ''}${isFound ? '' : 'env "PATH=$PATH" '}`;
  });
}
