import type { Locator, Page } from 'playwright-core';

const clickable = ['button', 'link', 'tab', 'menuitem', 'checkbox', 'radio', 'switch', 'option'] as const;

/** Where a person would look for something: the likeliest first. */
type Locators = (page: Page, text: string, exact: boolean) => Locator[];

export const field: Locators = (page, text, exact) => [
  page.getByLabel(text, { exact }),
  page.getByPlaceholder(text, { exact }),
  page.getByRole('textbox', { name: text, exact }),
];

export const target: Locators = (page, text, exact) => [
  ...clickable.map((role) => page.getByRole(role, { name: text, exact })),
  page.getByText(text, { exact }),
  page.getByLabel(text, { exact }),
  page.getByTitle(text, { exact }),
];

export const words: Locators = (page, text, exact) => (exact ? [] : [page.getByText(text)]);

/** Waits until something is visible there, and takes the likeliest. `css=…` names it. Null: there is nothing. */
export async function find(locators: Locators, page: Page, text: string, withinMs: number): Promise<Locator | null> {
  const all = text.startsWith('css=')
    ? [page.locator(text)]
    : [...locators(page, text, true), ...locators(page, text, false)];
  const visible = all.map((each) => each.locator('visible=true').first());
  const any = visible.reduce((one, other) => one.or(other)).first();
  try {
    await any.waitFor({ timeout: withinMs });
  } catch {
    return null;
  }
  for (const each of visible) if ((await each.count()) > 0) return each;
  return any;
}
