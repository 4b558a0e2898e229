/** What to do about a cause that an alert names, until a diagnosis knows more. Commands have no target. */
export type UsualStep = { text: string; runbook: string } | { text?: string; command?: string };

export const readLog = { text: "Read why in the server's log", command: 'rediscue logs search' } satisfies UsualStep;

export const seeTraffic = (first = ''): UsualStep => ({
  text: `${first}See which commands and clients are behind it`,
  command: 'rediscue top',
});

export const seeKeys = (first = ''): UsualStep => ({
  text: `${first}See what takes the memory`,
  command: 'rediscue keys',
});
