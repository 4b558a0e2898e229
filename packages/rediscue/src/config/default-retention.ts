/** What `backup prune` keeps by default, on the command line and in a schedule. */
export const defaultRetention = { days: 7, least: 3, daily: 0, weekly: 4, monthly: 0, yearly: 0 } as const;
