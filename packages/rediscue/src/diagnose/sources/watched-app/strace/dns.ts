import { SocketAddress } from 'node:net';

export interface DnsAnswer {
  name: string;
  /** The server said that the name doesn't exist, or failed to find out. */
  isFailure: boolean;
  addresses: string[];
}

const [typeA, typeAaaa] = [1, 28];

/** The answer to a question for a name's addresses (RFC 1035), or null for anything else. */
export function parseDnsAnswer(packet: Buffer): DnsAnswer | null {
  try {
    if (packet.readUInt8(2) < 0x80 || packet.readUInt16BE(4) !== 1) return null;
    const labels: string[] = [];
    let at = 12;
    for (let size = packet.readUInt8(at++); size > 0; size = packet.readUInt8(at++)) {
      labels.push(packet.toString('latin1', at, at + size));
      at += size;
    }
    if (labels.length === 0 || ![typeA, typeAaaa].includes(packet.readUInt16BE(at))) return null;
    at += 4;
    const addresses: string[] = [];
    for (let left = packet.readUInt16BE(6); left > 0; left--) {
      while (packet.readUInt8(at) > 0 && packet.readUInt8(at) < 0xc0) at += packet.readUInt8(at) + 1;
      at += packet.readUInt8(at) === 0 ? 1 : 2;
      const [type, size] = [packet.readUInt16BE(at), packet.readUInt16BE(at + 8)];
      const data = packet.subarray(at + 10, at + 10 + size);
      if (type === typeA && data.length === 4) addresses.push(data.join('.'));
      if (type === typeAaaa && data.length === 16) {
        const address = data.toString('hex').replace(/.{4}(?!$)/g, '$&:');
        addresses.push(new SocketAddress({ address, family: 'ipv6' }).address);
      }
      at += 10 + size;
    }
    return { name: labels.join('.'), isFailure: (packet.readUInt8(3) & 0xf) !== 0, addresses };
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
