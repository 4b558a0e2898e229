import type { Page, Response } from 'playwright-core';

const attempts = 5;
const pauseMs = 200;

/**
 * Opens an address. Chromium cancels connections that are being made whenever any network of its machine changes, such
 * as when a container starts. That says nothing about the app, so it tries again.
 */
export async function openPage(
  page: Pick<Page, 'goto' | 'waitForTimeout'>,
  address: string,
  options: { timeout?: number } = {},
): Promise<Response | null> {
  for (let attempt = 1; ; attempt += 1)
    try {
      return await page.goto(address, options);
    } catch (error) {
      const { message } = error as Error;
      // Chromium opens its error page a moment after the failure, which may interrupt the next attempt.
      const isLate = attempt > 1 && message.includes('interrupted by another navigation');
      if (attempt === attempts || !(isLate || message.includes('net::ERR_NETWORK_CHANGED'))) throw error;
      await page.waitForTimeout(attempt * pauseMs);
    }
}
