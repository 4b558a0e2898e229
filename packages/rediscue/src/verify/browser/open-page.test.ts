import { expect, test, vi } from 'vitest';
import { openPage } from './open-page.ts';

function pageWith(...messages: string[]) {
  const goto = vi.fn().mockResolvedValue(null);
  for (const message of messages) goto.mockRejectedValueOnce(new Error(`page.goto: ${message}`));
  return { goto, waitForTimeout: async () => undefined };
}

const changed = 'net::ERR_NETWORK_CHANGED';
const interrupted = 'Navigation to "http://shop/" is interrupted by another navigation';

test('a page is opened again after the network has changed', async () => {
  await expect(openPage(pageWith(changed, interrupted), 'http://shop/')).resolves.toBeNull();
});

test('a network that keeps changing is reported', async () => {
  await expect(openPage(pageWith(...Array(5).fill(changed)), 'http://shop/')).rejects.toThrow(changed);
});

test.each(['net::ERR_CONNECTION_REFUSED', interrupted])('a fault of the app is reported at once: %s', async (fault) => {
  const page = pageWith(fault);
  await expect(openPage(page, 'http://shop/')).rejects.toThrow(fault);
  expect(page.goto).toHaveBeenCalledOnce();
});
