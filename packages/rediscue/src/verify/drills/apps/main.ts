// The program of an app that writes all the time, one write after the other. It gets a `Setup`, and answers when it
// writes, or exits if it can't. After the next message it answers when it writes again: with what it waited meanwhile.
import { once } from 'node:events';
import { testKey } from '../../../redis/checks/writer.ts';
import type { ClientWait } from '../../../stack/contract.ts';
import { type AppSetup, clientOf, LibraryWriter } from './client.ts';

/** A failover must not wait for an app that can't reach Redis. */
const startMs = 5000;
/** A client that needs longer has given up. */
const recoveredMs = 25_000;

process.on('disconnect', () => process.exit());
const [setup] = (await once(process, 'message')) as [AppSetup];
const client = clientOf(setup);
// Without a listener, an error would end the process.
client.on('error', () => undefined);

// A client that never connects must not keep the drill waiting.
const giveUp = setTimeout(() => process.exit(), startMs);
await client.connect().catch(() => undefined);
const writer = new LibraryWriter(client, testKey('drill', setup.tag, `app:${process.pid}`), 1);
await writer.nextWrite();
clearTimeout(giveUp);
// Waits and failures from before the start don't count.
writer.longestWaitMs = 0;
writer.failed = 0;
process.send?.('started');
await once(process, 'message');
const isWriting = await writer.nextWrite(undefined, recoveredMs);
const wait: ClientWait = { by: setup.by, waitedMs: isWriting ? writer.longestWaitMs : null, errors: writer.failed };
await writer.deleteKey();
process.send?.(wait);
