import { connect, type IncomingHttpHeaders } from 'node:http2';

const path = '/opentelemetry.proto.collector.metrics.v1.MetricsService/Export';
/** A flag for compression, and the length. */
const prefixBytes = 5;
const maxAnswerBytes = 65_536;

export interface GrpcAnswer {
  httpStatus: number;
  /** 0 is success. Null: the answer isn't one of gRPC. */
  status: number | null;
  message: Buffer;
}

/** One call of the Export method, on a connection of its own. Rejects if the connection fails. */
export function exportByGrpc(
  url: string,
  headers: Readonly<Record<string, string>>,
  message: Buffer,
  signal: AbortSignal,
): Promise<GrpcAnswer> {
  const session = connect(new URL(url).origin);
  return new Promise<GrpcAnswer>((resolve, reject) => {
    session.on('error', reject);
    const own = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' };
    const call = session.request({ ...headers, ...own }, { signal });
    const said: IncomingHttpHeaders = {};
    let body = Buffer.alloc(0);
    // A refusal has its status in the headers, and an answer in the trailers.
    for (const event of ['response', 'trailers']) call.on(event, (fields) => Object.assign(said, fields));
    call.on('data', (part: Buffer) => {
      if (body.length < maxAnswerBytes) body = Buffer.concat([body, part]);
    });
    call.on('error', (error) => reject(signal.aborted ? signal.reason : error));
    call.on('close', () => {
      if (said[':status'] === undefined) return reject(new Error('closed', { cause: { code: 'ECONNRESET' } }));
      const status = said['grpc-status'] === undefined ? null : Number(said['grpc-status']);
      resolve({ httpStatus: Number(said[':status']), status, message: body.subarray(prefixBytes) });
    });
    const prefix = Buffer.alloc(prefixBytes);
    prefix.writeUInt32BE(message.length, 1);
    call.end(Buffer.concat([prefix, message]));
  }).finally(() => session.destroy());
}
