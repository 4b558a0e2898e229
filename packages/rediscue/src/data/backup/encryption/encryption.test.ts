import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { type ContentTransform, createDecryption, createEncryption } from './index.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

function file(name: string, text: string): string {
  const path = join(world.folder, name);
  writeFileSync(path, text);
  return path;
}
async function* pieces(...chunks: (string | Uint8Array)[]): AsyncGenerator<Buffer> {
  for (const chunk of chunks) yield Buffer.from(chunk);
}
async function whole(through: ContentTransform | null, content: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of through?.(content) ?? []) chunks.push(chunk);
  return Buffer.concat(chunks);
}
async function pair() {
  const identity = await generateX25519Identity();
  return {
    recipient: await identityToRecipient(identity),
    identityFile: file(`${identity.slice(-8)}.txt`, `# created: today\n${identity}\n`),
  };
}

describe('encryption', () => {
  it("doesn't print a private key that was given instead of a file", async () => {
    const key = await generateX25519Identity();
    const refusal = { code: 'encryption/bad-key-file', message: expect.not.stringContaining(key) };
    await expect(createDecryption({ identityFiles: [key] })).rejects.toMatchObject(refusal);
    await expect(createEncryption({ recipients: [key] })).rejects.toMatchObject(refusal);
  });

  it('is opened by each of the keys that it was made for, and by no other', async () => {
    const [one, other, stranger] = [await pair(), await pair(), await pair()];
    const recipients = [one.recipient, file('team.txt', `# the team\n${other.recipient}\n`)];
    const content = Array.from({ length: 40 }, (_, index) => Buffer.alloc(9999, index));
    const encrypted = await whole(await createEncryption({ recipients }), pieces(...content));
    for (const { identityFile } of [one, other]) {
      expect(
        (
          await whole(
            await createDecryption({ identityFiles: [stranger.identityFile, identityFile] }),
            pieces(encrypted),
          )
        ).equals(Buffer.concat(content)),
      ).toBe(true);
    }
    await expect(
      whole(await createDecryption({ identityFiles: [stranger.identityFile] }), pieces(encrypted)),
    ).rejects.toMatchObject({ code: 'encryption/wrong-key' });
  });

  it('notices every change and a missing end', async () => {
    const { recipient, identityFile } = await pair();
    const encrypted = await whole(
      await createEncryption({ recipients: [recipient] }),
      pieces(Buffer.alloc(200_000, 'x')),
    );
    const open = await createDecryption({ identityFiles: [identityFile] });
    const flipped = Buffer.from(encrypted);
    flipped[150_000] = (flipped[150_000] ?? 0) ^ 1;
    for (const damaged of [
      flipped,
      encrypted.subarray(0, -1),
      encrypted.subarray(0, 100),
      encrypted.subarray(0, encrypted.indexOf('---') + 60 + 2 * (65_536 + 16)),
    ])
      await expect(whole(open, pieces(damaged))).rejects.toMatchObject({ code: 'encryption/damaged' });
  });

  it('opens what the age program wrote', async () => {
    const identityFile = file(
      'key.txt',
      'AGE-SECRET-KEY-1DV0C8QEL7N00P4G5RAR0HRVEQJMDNVNXE4QDUJMMS3ATS05H6HPQ750MFL\n',
    );
    expect(
      String(
        await whole(
          await createDecryption({ identityFiles: [identityFile] }),
          pieces(
            Buffer.from(
              'YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBCU1JNZUxLSTYyTys3aHdEdzc1UWxzWEZYM0xmTVNBVGdaOW5DTWlIQXlFCnY4MHpuNExWVWFZVnFlL1ErVHlGdVJ2YUoyOFNGajBWRkE4QW03WHZDb0UKLS0tIGhRcjBFUmxMVE1OUWVUZTFrM29JcDhUemlxQlhnWHVJc2p6RlBsUTh2WHcKg98NbdDwMR7ctryZpszPafhqBu+2ldYXZgnoiFCdasFSYIw7JWmzm8MPdT+FWtTi',
              'base64',
            ),
          ),
        ),
      ),
    ).toBe('a backup of old\n');
  });

  it('throws an error of the source as it is', async () => {
    const { recipient } = await pair();
    async function* torn(): AsyncGenerator<Buffer> {
      yield Buffer.alloc(100_000);
      throw new Error('the server went away');
    }
    await expect(whole(await createEncryption({ recipients: [recipient] }), torn())).rejects.toThrow(
      'the server went away',
    );
  });

  it('says which file is wrong and where, and never shows its content', async () => {
    const secret = world.secret();
    const mixed = file('mixed.txt', `# keys\n${secret}\n`);
    const attempts = [
      createEncryption({ recipients: [mixed] }),
      createDecryption({ identityFiles: [mixed] }),
      createDecryption({ identityFiles: [file('torn.txt', 'AGE-SECRET-KEY-1QQQ')] }),
      createEncryption({ recipients: [], passphraseFile: file('empty.txt', '\n') }),
      createEncryption({ recipients: [join(world.folder, 'missing.txt')] }),
    ];
    const messages = (await Promise.allSettled(attempts)).map((result) =>
      result.status === 'rejected'
        ? `${result.reason.code} ${result.reason.message}`.replaceAll(world.folder, '')
        : 'fulfilled',
    );
    expect(messages).toEqual([
      "encryption/bad-key-file can't use /mixed.txt: line 2 is not a public key of age (age1…)",
      "encryption/bad-key-file can't use /mixed.txt: line 2 is not a key of age (AGE-SECRET-KEY-…)",
      "encryption/bad-key-file can't use /torn.txt: a key in it is damaged",
      "encryption/bad-key-file can't use /empty.txt: its first line is empty",
      "encryption/bad-key-file can't use /missing.txt: there is no such file or folder",
    ]);
    await expect(createEncryption({ recipients: ['age1nonsense'] })).rejects.toMatchObject({
      code: 'encryption/bad-recipient',
    });
  });

  it('works with a passphrase', async () => {
    const passphraseFile = file('passphrase.txt', `${world.secret()}\n`);
    const encrypted = await whole(await createEncryption({ recipients: [], passphraseFile }), pieces('kept'));
    expect(String(await whole(await createDecryption({ identityFiles: [], passphraseFile }), pieces(encrypted)))).toBe(
      'kept',
    );
  });
});
