// Which commands can lock a client out, judged by their words alone.
import { bindsLoopbackOnly } from '../../../common/network/own-machine.ts';
import type { Step } from './action.ts';

export type Lockout =
  /** The user's clients need a new password. */
  | { by: 'password'; user: string }
  /** `rules` are those of ACL SETUSER. */
  | { by: 'rights'; user: string; rules: readonly string[] }
  /** All users get what a file says. */
  | { by: 'file' }
  /** `closesNetwork`: it refuses only the clients of other machines. */
  | { by: 'setting'; name: string; value: string; closesNetwork: boolean };

export const takesAway = (rule: string): boolean => /^(off|reset\w*|nocommands|clearselectors|[-<!].*)$/i.test(rule);

/** Null: every client that works before this step still works after it. */
export function lockoutBy(step: Step): Lockout | null {
  if (step.do !== 'command') return null;
  const [command, subcommand, name = '', ...rest] = step.words;
  if (command === 'ACL' && subcommand === 'LOAD') return { by: 'file' };
  if (command === 'ACL' && subcommand === 'DELUSER') return { by: 'rights', user: name, rules: ['off'] };
  if (command === 'ACL' && subcommand === 'SETUSER') {
    if (!rest.some(takesAway)) return null;
    return step.secret ? { by: 'password', user: name } : { by: 'rights', user: name, rules: rest };
  }
  if (command !== 'CONFIG' || subcommand !== 'SET') return null;
  const [value = ''] = rest;
  if (name === 'requirepass') return step.secret || value !== '' ? { by: 'password', user: 'default' } : null;
  const closesNetwork = name === 'bind' ? bindsLoopbackOnly(value) : name === 'protected-mode' && value === 'yes';
  const closesPort = /^(tls-)?port$/.test(name) || (name === 'tls-auth-clients' && value === 'yes');
  return closesNetwork || closesPort ? { by: 'setting', name, value, closesNetwork } : null;
}
