// Passwords that may be plain words. They are masked in what others wrote, such as logs and notes. Our own reports only
// hide what looks random (`known-secrets.ts`): there, a plain word may be the name of a host or a file.

/** Shorter ones are part of many words. */
const minPasswordLength = 6;
/** More is no password: a key or a whole file was given for one. */
const maxPasswordLength = 1_024;

interface KnownPasswords {
  values: Set<string>;
  /** Matches all of them; null until it is needed. */
  pattern: RegExp | null;
  hasUnmaskable: boolean;
}

const known: KnownPasswords = { values: new Set(), pattern: null, hasUnmaskable: false };

/** `isCommonWord`: such as `password` or `postgres`. Masking it would garble logs, and give it away. */
export function addKnownPassword(value: string, isCommonWord = false): void {
  if (value.length < minPasswordLength || isCommonWord) known.hasUnmaskable = true;
  else if (value.length <= maxPasswordLength && !known.values.has(value)) {
    known.values.add(value);
    known.pattern = null;
  }
}

export const knownPasswords = (): string[] => [...known.values];

/** Whether a password was too short or too common to be masked wherever it occurs. */
export const hasUnmaskablePassword = (): boolean => known.hasUnmaskable;

export function forgetPasswords(): void {
  known.values.clear();
  known.pattern = null;
  known.hasUnmaskable = false;
}

/** The text without any known password. */
export function hidePasswords(text: string): string {
  if (known.values.size === 0) return text;
  known.pattern ??= new RegExp(
    [...new Set([...known.values].flatMap(writtenForms))]
      .toSorted((one, other) => other.length - one.length)
      .map(RegExp.escape)
      .join('|'),
    'g',
  );
  return text.replace(known.pattern, '***');
}

/** As it is, and as URLs, JSON and dumps have it. */
export function writtenForms(password: string): string[] {
  const bytes = Buffer.from(password);
  const hex = bytes.toString('hex');
  const escaped = [encodeURIComponent(password.toWellFormed()), JSON.stringify(password).slice(1, -1)];
  return [password, ...escaped, hex, hex.toUpperCase(), bytes.toString('base64').replace(/=+$/, '')];
}
