import type { Store } from '../store/index.ts';
import type { Notice } from './notice.ts';

/** The state of one incident on one channel. */
export interface Entry {
  channel: string;
  /** The newest that has to be sent; null where everything has arrived. */
  waiting: Notice | null;
  /** Since when, how often it was tried, and when it is tried again. */
  since: number;
  attempts: number;
  notBefore: number;
  /** The last notice that was delivered. */
  sent: Notice | null;
  sentAt: number;
}

/** Keeps what waits over a restart. Both run in the agent's loop: they have to be fast. */
export interface Journal {
  load(): readonly Entry[];
  /** All entries: they replace those of before. */
  save(entries: readonly Entry[]): void;
}

export function memoryJournal(): Journal {
  let text = '[]';
  return {
    load: () => JSON.parse(text) as Entry[],
    save: (entries) => {
      text = JSON.stringify(entries);
    },
  };
}

const storeId = 'notices';

/** Keeps the messages that wait in the agent's store. */
export async function storedJournal(store: Pick<Store, 'entries' | 'saveEntry'>): Promise<Journal> {
  const saved = (await store.entries()).find((each) => each.id === storeId)?.entry as unknown as Entry[] | undefined;
  return {
    load: () => saved ?? [],
    save: (entries) => void store.saveEntry({ id: storeId, entry: entries as never }).catch(() => undefined),
  };
}
