import { usualCategories } from '../config/schema/verify-categories.ts';

export { usualCategories };

/** These take long or interrupt the app. They run last, and only if they are named. */
const furtherCategories = ['persistence', 'soak'] as const;

export const categories = [...usualCategories, ...furtherCategories] as const;
export type Category = (typeof categories)[number];

export const titles: Readonly<Record<Category, string>> = {
  foundation: 'Foundation',
  network: 'Network',
  client: 'Client',
  'end-to-end': 'End to end',
  observability: 'Observability',
  persistence: 'Persistence',
  soak: 'Soak',
};
