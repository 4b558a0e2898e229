import type { TargetFact } from './target.ts';

/** Why a server that needs a password got none, as a clause, and what helps. */
export function withheldPasswordText(withheld: NonNullable<TargetFact['withheldPassword']>): {
  why: string;
  fix: string;
} {
  const { name, place, addressIn, isUnsure } = withheld;
  const reason = isUnsure ? 'nothing shows that your app loads both files' : "your app doesn't load both files";
  const why = `${name} in ${place.file}:${place.line} was not sent: this address is from ${addressIn}, and ${reason}`;
  const fix = isUnsure
    ? `Set ${name} in your shell to this server's password, or keep the address and the password in one file`
    : `Set ${name} in ${addressIn} to this server's password`;
  return { why, fix };
}
