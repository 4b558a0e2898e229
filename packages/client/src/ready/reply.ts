export type Reply = string | number | null | Reply[] | ReplyError;

export class ReplyError extends Error {
  override name = 'ReplyError';
}

/** Another program answers, or Redis with TLS. */
export class NotRedis extends Error {
  readonly isTls: boolean;
  constructor(isTls = false) {
    super();
    this.isTls = isTls;
  }
}

/** More than any answer to a probe. */
const maxReplyBytes = 65_536;
const deepest = 4;

/** The reply that begins at `from`, and where it ends; null until all of it has arrived. */
export function parseReply(bytes: Buffer, from = 0, depth = 0): { reply: Reply; end: number } | null {
  if (from >= bytes.length) return null;
  const kind = String.fromCharCode(bytes[from] as number);
  if (!'+-:$*'.includes(kind) || depth > deepest || bytes.length > maxReplyBytes) throw new NotRedis(kind === '\x15');
  const stop = bytes.indexOf('\r\n', from);
  if (stop === -1) return null;
  const line = bytes.toString('utf8', from + 1, stop);
  const end = stop + 2;
  if (kind === '+') return { reply: line, end };
  if (kind === '-') return { reply: new ReplyError(line), end };
  if (!/^-?\d{1,19}$/.test(line)) throw new NotRedis();
  const count = Number(line);
  if (kind === ':') return { reply: count, end };
  if (count < 0) return { reply: null, end };
  if (kind === '$')
    return bytes.length < end + count + 2
      ? null
      : { reply: bytes.toString('utf8', end, end + count), end: end + count + 2 };
  const items: Reply[] = [];
  let next = end;
  while (items.length < count) {
    const item = parseReply(bytes, next, depth + 1);
    if (item === null) return null;
    items.push(item.reply);
    next = item.end;
  }
  return { reply: items, end: next };
}
