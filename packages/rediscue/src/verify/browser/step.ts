import type { Page } from 'playwright-core';
import { milliseconds } from '../../common/text/layout.ts';
import type { StepSettings } from '../../config/schema/verify-browser.ts';
import { field, find, target, words } from './find.ts';
import { openPage } from './open-page.ts';
import type { Site } from './site.ts';
import type { AppUser } from './users.ts';

/** Why a step fails, as a sentence without secrets. */
export class StepFailed extends Error {
  readonly advice: string | null;
  constructor(message: string, advice: string | null = null) {
    super(message);
    this.name = 'StepFailed';
    this.advice = advice;
  }
}

/** What `$…` in a step stands for. */
export interface Placeholders {
  user: AppUser | null;
  word: string;
}

interface StepContext {
  secrets: Placeholders;
  site: Site;
  withinMs: number;
}

type Verb = keyof StepSettings;
type StepAction = (page: Page, text: string, context: StepContext) => Promise<void>;

/** Throws StepFailed. */
export async function runStep(step: StepSettings, page: Page, context: StepContext): Promise<void> {
  const [[verb, what] = []] = Object.entries(step).filter(([, value]) => value !== undefined);
  if (verb === 'fill' || verb === 'choose')
    for (const [label, value] of Object.entries(what as Record<string, string>))
      await enter(verb, page, label, value, context);
  else await verbs[verb as keyof typeof verbs](page, withWords(what as string, context.secrets), context);
}

const verbs = {
  open: async (page, text, { secrets, site, withinMs }) => {
    if (!URL.canParse(text, site.url.href)) throw new StepFailed(`"${text}" is no address.`);
    const { href, origin, pathname } = new URL(text, site.url);
    const address = new URL(withSecret(text, secrets), site.url).href;
    if (address !== href) refuseOtherOrigin(address, site);
    // Without what `$TOKEN` stands for.
    const shown = `${origin}${pathname}`;
    const response = await openPage(page, address, { timeout: withinMs }).catch(({ name, message }: Error) => {
      if (name === 'TimeoutError') throw new StepFailed(`${shown} doesn't load within ${milliseconds(withinMs)}.`);
      const [code = 'the browser refuses'] = /ERR_\w+/.exec(message) ?? [];
      throw new StepFailed(`${shown} can't be opened (${code}).`);
    });
    const status = response?.status() ?? 200;
    if (status >= 500) throw new StepFailed(`${shown} answers ${status}.`);
  },
  click: async (page, text, { withinMs }) => {
    const found = await find(target, page, text, withinMs);
    if (found === null) throw new StepFailed(`The page has no "${text}" to click.`);
    await done(found.click({ timeout: withinMs }), `"${text}" can't be clicked.`);
  },
  press: (page, text) => done(page.keyboard.press(text), `There is no key "${text}".`),
  see: async (page, text, { withinMs }) => {
    if ((await find(words, page, text, withinMs)) === null)
      throw new StepFailed(`"${text}" isn't on the page after ${milliseconds(withinMs)}.`);
  },
} as const satisfies Record<Exclude<Verb, 'fill' | 'choose'>, StepAction>;

async function enter(verb: 'fill' | 'choose', page: Page, label: string, given: string, context: StepContext) {
  const { secrets, site, withinMs } = context;
  const found = await find(field, page, label, withinMs);
  // Hold on to the element: after a navigation, the locator could match a field on another site.
  const element = await found?.elementHandle({ timeout: withinMs }).catch(() => null);
  if (element == null) throw new StepFailed(`The page has no field "${label}".`);
  const plain = withWords(given, secrets);
  const value = withSecret(plain, secrets);
  if (value !== plain) refuseOtherOrigin(page.url(), site);
  const options = { timeout: withinMs };
  const entered = verb === 'fill' ? element.fill(value, options) : element.selectOption(value, options);
  await done(entered, verb === 'fill' ? `Nobody can type into "${label}".` : `"${label}" has no such choice.`);
}

/** Playwright's messages may repeat what was typed. */
async function done(action: Promise<unknown>, problem: string): Promise<void> {
  try {
    await action;
  } catch {
    throw new StepFailed(problem);
  }
}

const withWords = (text: string, { user, word }: Placeholders): string =>
  text.replace(/\$(USER|RANDOM)\b/g, (_, name) => (name === 'USER' ? (user?.name ?? '') : word));

function withSecret(text: string, { user }: Placeholders): string {
  return text.replace(/\$(PASSWORD|TOKEN)\b/g, (name) => {
    if (user?.secret.kind === name.slice(1).toLowerCase()) return user.secret.value;
    throw new StepFailed(`${name} isn't known.`, `Set it for a user in \`verify.users\`.`);
  });
}

function refuseOtherOrigin(address: string, site: Site): void {
  if (site.mayHaveSecrets(address)) return;
  const { origin } = new URL(address);
  throw new StepFailed(
    `The password or token would go to ${origin}, which isn't your app.`,
    `If users log in there, set \`verify.loginOrigin: ${origin}\` in rediscue.yaml.`,
  );
}
