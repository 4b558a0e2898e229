import { encryptionErrors } from './errors.ts';
import { readIdentities, readPassphrase, readRecipients } from './key-files.ts';

/** How the names of encrypted files end. */
export const encryptedEnding = '.age';

/** Encrypts or decrypts content as it streams, no faster than it is read. */
export type ContentTransform = (content: AsyncIterable<Uint8Array>) => AsyncIterable<Buffer>;

/** A quarter of what age takes by default, since the memory of a backup is bounded. */
const scryptWorkFactor = 16;

export interface EncryptionKeys {
  /** Public keys (`age1…`) or files of them. Each of the private keys opens the backup. */
  recipients: readonly string[];
  /**
   * A file whose first line is the passphrase. Each object costs 64 MiB of memory and a moment to encrypt and to
   * decrypt, which makes guessing expensive.
   */
  passphraseFile?: string | undefined;
}

export interface DecryptionKeys {
  /** Files as `age-keygen` writes them. */
  identityFiles: readonly string[];
  passphraseFile?: string | undefined;
}

/**
 * Creates a transform that encrypts in the `age` format (https://age-encryption.org/v1), so that `age -d` opens it
 * without us; null without a key. Throws `encryption/…` for keys that cannot be used.
 */
export async function createEncryption({
  recipients,
  passphraseFile,
}: EncryptionKeys): Promise<ContentTransform | null> {
  if (recipients.length > 0 && passphraseFile !== undefined) throw encryptionErrors.twoWays({});
  if (recipients.length === 0 && passphraseFile === undefined) return null;
  const { Encrypter } = await import('./age.ts');
  const encrypter = new Encrypter();
  if (passphraseFile !== undefined) {
    encrypter.setPassphrase(await readPassphrase(passphraseFile));
    encrypter.setScryptWorkFactor(scryptWorkFactor);
  }
  for (const recipient of await readRecipients(recipients)) {
    try {
      encrypter.addRecipient(recipient);
    } catch (cause) {
      throw encryptionErrors.notARecipient({}, { cause });
    }
  }
  return (content) =>
    through(
      content,
      (stream) => encrypter.encrypt(stream),
      (cause) => cause,
    );
}

/** Encrypts for the keys that these private keys belong to. */
export async function createEncryptionLike({
  identityFiles,
  passphraseFile,
}: DecryptionKeys): Promise<ContentTransform | null> {
  const identities = (await Promise.all(identityFiles.map(readIdentities))).flat();
  const { identityToRecipient } = await import('./age.ts');
  const recipients = await Promise.all(identities.map((identity) => identityToRecipient(identity)));
  return createEncryption(recipients.length > 0 ? { recipients } : { recipients, passphraseFile });
}

/**
 * Creates a transform that decrypts content. With wrong keys or a changed bit it throws `encryption/wrong-key` and
 * `encryption/damaged` while it is read.
 */
export async function createDecryption({ identityFiles, passphraseFile }: DecryptionKeys): Promise<ContentTransform> {
  if (identityFiles.length === 0 && passphraseFile === undefined) throw encryptionErrors.noKey({});
  const { Decrypter } = await import('./age.ts');
  const decrypter = new Decrypter();
  if (passphraseFile !== undefined) decrypter.addPassphrase(await readPassphrase(passphraseFile));
  for (const file of identityFiles) {
    for (const identity of await readIdentities(file)) {
      try {
        decrypter.addIdentity(identity);
      } catch (cause) {
        throw encryptionErrors.keyFileUnusable({ file, why: 'a key in it is damaged' }, { cause });
      }
    }
  }
  const asOurs = (cause: unknown) =>
    cause instanceof Error && /no identity matched/i.test(cause.message)
      ? encryptionErrors.wrongKey({}, { cause })
      : encryptionErrors.damaged({}, { cause });
  return (content) => through(content, (stream) => decrypter.decrypt(stream), asOurs);
}

async function* through(
  content: AsyncIterable<Uint8Array>,
  transform: (stream: ReadableStream<Uint8Array>) => Promise<ReadableStream<Uint8Array>>,
  asOurs: (cause: unknown) => unknown,
): AsyncGenerator<Buffer> {
  // An error of the source is thrown as it is, and not as one of the content.
  const broken: unknown[] = [];
  async function* source(): AsyncGenerator<Uint8Array> {
    try {
      yield* content;
    } catch (error) {
      broken.push(error);
      throw error;
    }
  }
  const opened = source();
  try {
    for await (const chunk of await transform(ReadableStream.from(opened)))
      yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  } catch (error) {
    throw broken.length > 0 ? broken[0] : asOurs(error);
  } finally {
    // One that refuses the first bytes never ends what they came from.
    await opened.return(undefined);
  }
}
