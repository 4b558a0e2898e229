/** A token's claims. Nothing here is verified: that is the server's job. */
export interface TokenContents {
  /** In ms since 1970; null if it doesn't say. */
  expiresAt: number | null;
  /** Entra's object ID, which Azure wants as the user name. */
  objectId: string | null;
  /** The part to hide wherever it occurs. The rest has names of caches and users, which reports show. */
  secret: string;
}

/** Knows JSON web tokens and the signed URLs of AWS. */
export const contentsOf = (token: string): TokenContents =>
  ofWebToken(token) ?? ofSignedUrl(token) ?? { expiresAt: null, objectId: null, secret: token };

function ofWebToken(token: string): TokenContents | null {
  const [, payload, signature] = /^eyJ[\w-]+\.([\w-]+)\.([\w-]+)$/.exec(token) ?? [];
  if (payload === undefined || signature === undefined) return null;
  try {
    const { exp, oid }: Record<string, unknown> = JSON.parse(Buffer.from(payload, 'base64url').toString());
    return {
      expiresAt: typeof exp === 'number' ? exp * 1000 : null,
      objectId: typeof oid === 'string' ? oid : null,
      secret: signature,
    };
  } catch {
    return null;
  }
}

function ofSignedUrl(token: string): TokenContents | null {
  const query = new URLSearchParams(token.slice(token.indexOf('?') + 1));
  const secret = query.get('X-Amz-Signature');
  if (!secret) return null;
  const signedAt = query.get('X-Amz-Date')?.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)/, '$1-$2-$3T$4:$5:');
  const expiresAt = Date.parse(signedAt ?? '') + Number(query.get('X-Amz-Expires') ?? Number.NaN) * 1000;
  return { expiresAt: Number.isFinite(expiresAt) ? expiresAt : null, objectId: null, secret };
}
