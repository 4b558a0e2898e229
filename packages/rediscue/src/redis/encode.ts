/** Commands as RESP arrays of bulk strings. */

type Part = string | Buffer;

/** Up to this length, a loop is quicker than a call into the runtime, and makes no garbage. */
const shortPart = 64;
const arrayMark = 42;
const bulkMark = 36;

export const encodeCommand = (parts: readonly Part[]): Buffer => encodeCommands([parts]);

/** Commands in one piece, as they are sent. */
export function encodeCommands(commands: readonly (readonly Part[])[]): Buffer {
  const out = Buffer.allocUnsafe(encodedBytes(commands));
  let at = 0;
  for (const parts of commands) {
    at = writeLength(out, at, arrayMark, parts.length);
    for (const part of parts) {
      const bytes = bytesOf(part);
      at = writeLength(out, at, bulkMark, bytes);
      writePart(out, at, part, bytes);
      at = endLine(out, at + bytes);
    }
  }
  return out;
}

export function encodedBytes(commands: readonly (readonly Part[])[]): number {
  let size = 0;
  for (const parts of commands) {
    size += digitsOf(parts.length) + 3;
    for (const part of parts) {
      const bytes = bytesOf(part);
      size += digitsOf(bytes) + 3 + bytes + 2;
    }
  }
  return size;
}

function bytesOf(part: Part): number {
  if (typeof part !== 'string') return part.length;
  if (part.length > shortPart) return Buffer.byteLength(part);
  for (let index = 0; index < part.length; index++) if (part.charCodeAt(index) > 127) return Buffer.byteLength(part);
  return part.length;
}

function digitsOf(number: number): number {
  let digits = 1;
  for (let next = 10; next <= number; next *= 10) digits++;
  return digits;
}

function writePart(out: Buffer, at: number, part: Part, bytes: number): void {
  if (typeof part !== 'string') out.set(part, at);
  else if (bytes > shortPart || bytes !== part.length) out.write(part, at);
  else for (let index = 0; index < bytes; index++) out[at + index] = part.charCodeAt(index);
}

/** Like `endLine`, it returns where the next byte belongs. */
function writeLength(out: Buffer, at: number, mark: number, length: number): number {
  out[at] = mark;
  const last = at + digitsOf(length);
  for (let place = last, left = length; place > at; place--, left = Math.floor(left / 10))
    out[place] = 48 + (left % 10);
  return endLine(out, last + 1);
}

function endLine(out: Buffer, at: number): number {
  out[at] = 13;
  out[at + 1] = 10;
  return at + 2;
}
