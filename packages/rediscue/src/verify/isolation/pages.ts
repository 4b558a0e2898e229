import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import type { StepSettings } from '../../config/schema/verify-browser.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { evidence } from '../browser/evidence.ts';
import { openPage } from '../browser/open-page.ts';
import type { AppUser } from '../browser/users.ts';
import { Visitor } from '../browser/visitor.ts';
import type { Subject } from '../subject.ts';

/** Data may arrive late, for example over a WebSocket. */
const minWatchMs = 500;
const everyMs = 100;

/**
 * Both users do the same, each with a word of their own. Then each opens the page of the other. Neither may ever
 * receive the other's word, whether the page shows it or not. Throws CheckFailed.
 */
export async function separatePages(
  browser: Browser,
  users: readonly [AppUser, AppUser],
  flow: readonly StepSettings[],
  subject: Subject,
): Promise<string> {
  const writes = flow.some(({ fill }) => Object.values(fill ?? {}).some((text) => text.includes('$RANDOM')));
  if (!writes || !flow.some(({ see }) => see?.includes('$RANDOM')))
    throw new CheckFailed(
      "The users write nothing that only they know, so it can't be recognised.",
      'Use $RANDOM in `verify.flow`: in a text that is filled in, and in a `see` after it.',
    );
  const [first, second] = await Promise.all([
    Visitor.arrive(browser, users[0], subject),
    Visitor.arrive(browser, users[1], subject),
  ]);
  const both = [
    { reader: first, writer: second, received: new WordWatcher(first.page, second.word) },
    { reader: second, writer: first, received: new WordWatcher(second.page, first.word) },
  ];
  await Promise.all([first.follow(flow), second.follow(flow)]);
  const addresses = new Map([first, second].map((visitor) => [visitor, visitor.page.url()]));
  const tookMs = await Promise.all([first.findsAgain(), second.findsAgain()]);
  await Promise.all(both.map(({ reader, writer }) => visit(reader, writer, addresses)));
  const until = performance.now() + Math.max(minWatchMs, ...tookMs);
  do {
    for (const { reader, writer, received } of both)
      if (await received.hasReceived())
        throw new CheckFailed(
          `The user ${reader.name} can read what ${writer.name} wrote${received.from}.`,
          await evidence(reader.page, 'Their keys or channels in Redis may lack the ID of the user.', subject),
        );
    await sleep(everyMs, undefined, { signal: subject.signal });
  } while (performance.now() < until);
  return `${first.name} and ${second.name} don't receive what the other writes.`;
}

/** Opens the page of another user, unless it is the same. */
async function visit(reader: Visitor, writer: Visitor, addresses: ReadonlyMap<Visitor, string>): Promise<void> {
  const address = addresses.get(writer) ?? '';
  // A page that doesn't exist may repeat its address.
  if (address === addresses.get(reader) || address.toLowerCase().includes(writer.word)) return;
  // Being refused is what should happen.
  await openPage(reader.page, address).catch(() => undefined);
}

/** Looks for a word in everything that a page receives. */
class WordWatcher {
  readonly #page: Page;
  readonly #word: string;
  #address: string | null = null;

  constructor(page: Page, word: string) {
    this.#page = page;
    this.#word = word;
    page.on('response', (response) => {
      // Redirects have no text, and streams may have no end.
      response.text().then(
        (text) => this.#read(text, response.url()),
        () => undefined,
      );
    });
    page.on('websocket', (socket) => {
      socket.on('framereceived', ({ payload }) => this.#read(payload.toString(), socket.url()));
    });
  }

  /** `: http://…/messages sends it`, where that is known. */
  get from(): string {
    if (this.#address === null) return '';
    const { origin, pathname } = new URL(this.#address);
    return `: ${origin}${pathname} sends it`;
  }

  async hasReceived(): Promise<boolean> {
    return this.#address !== null || isIn(await this.#page.content().catch(() => ''), this.#word);
  }

  #read(text: string, address: string): void {
    if (isIn(text, this.#word)) this.#address ??= address;
  }
}

/** An app may show texts in capitals. */
const isIn = (text: string, word: string): boolean => text.toLowerCase().includes(word);
