import type { TargetFact } from './target.ts';

/** Why a server that needs a password got none, as a clause, and what helps. */
export function withheldPasswordText({ name, place, addressIn }: NonNullable<TargetFact['withheldPassword']>) {
  return {
    why:
      `${name} in ${place.file}:${place.line} was not sent: this address is from ${addressIn}, and nothing shows ` +
      'that your app loads both files',
    fix: `Set ${name} in ${addressIn} to this server's password`,
  };
}
