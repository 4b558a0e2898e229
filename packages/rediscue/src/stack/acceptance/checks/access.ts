import { randomBytes } from 'node:crypto';
import { CheckFailed, CheckLeftOut } from '../../../redis/checks/check.ts';
import { RedisError } from '../../../redis/index.ts';
import type { StackCheck, Trial } from '../trial.ts';

const wrong = (): string => randomBytes(16).toString('hex');

export const encryption: StackCheck = {
  name: 'tls-required',
  what: 'TLS is required',
  run: async (trial) => {
    if (!trial.stack.tls)
      throw new CheckLeftOut('TLS is off, and only this machine can connect. Turn it on with --tls');
    for (const member of trial.members) {
      const plain = await trial.connect(member, { plain: true });
      // A server that requires TLS does not answer plain text, or closes the connection.
      const reply = await plain.ask('PING').catch((error: unknown) => {
        trial.signal.throwIfAborted();
        if (error instanceof CheckFailed) return null;
        throw error;
      });
      if (reply !== null) throw new CheckFailed(`${member.name} accepts connections without TLS`);
    }
    return `all ${trial.members.length} servers refuse connections without TLS`;
  },
};

export const password: StackCheck = {
  name: 'password-required',
  what: 'A password is required',
  run: (trial) => refused(trial, null, 'connections without a password'),
};

export const wrongPassword: StackCheck = {
  name: 'wrong-password-refused',
  what: 'Wrong passwords are refused',
  run: (trial) => refused(trial, ['AUTH', 'app', wrong()], 'a wrong password'),
};

export const defaultUser: StackCheck = {
  name: 'default-user-refused',
  what: 'The default user is disabled',
  run: (trial) => refused(trial, ['AUTH', wrong()], 'the default user'),
};

/** All members must refuse these credentials, and then the PING as well. */
async function refused(trial: Trial, login: readonly string[] | null, what: string): Promise<string> {
  for (const member of trial.members) {
    const admin = await trial.enter(member, 'admin');
    const before = await admin.call('ACL', 'LOG', '1');
    const stranger = await trial.connect(member);
    const replies = [...(login === null ? [] : [await stranger.ask(...login)]), await stranger.ask('PING')];
    // Our own refused logins are in the log too. They are no attack.
    if (Array.isArray(before) && before.length === 0) await admin.call('ACL', 'LOG', 'RESET');
    const accepted = replies.find(
      (reply) => !(reply instanceof RedisError && ['NOAUTH', 'WRONGPASS'].includes(reply.code)),
    );
    if (accepted !== undefined)
      throw new CheckFailed(
        `${member.name} ${accepted instanceof RedisError ? `answers: ${accepted.text}` : 'accepts the connection'}`,
      );
  }
  return `all ${trial.members.length} servers refuse ${what}`;
}
