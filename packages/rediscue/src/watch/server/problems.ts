/** An invalid or forbidden request. Clients get it as JSON. */
export class Problem extends Error {
  readonly status: number;
  /** Stable, for programs. */
  readonly code: string;
  readonly hint: string | null;
  constructor(status: number, code: string, message: string, hint: string | null = null) {
    super(message);
    this.name = 'Problem';
    this.status = status;
    this.code = code;
    this.hint = hint;
  }
}

export const problems = {
  noPage: () => new Problem(404, 'http/not-found', 'There is nothing at this address.'),
  wrongMethod: (allowed: readonly string[]) =>
    new Problem(405, 'http/wrong-method', `This address takes ${allowed.join(' and ')} only.`),
  badUrl: () => new Problem(400, 'http/bad-url', 'The address has an invalid character or escape.'),
  noHttp: () => new Problem(400, 'http/broken', "The request isn't valid HTTP."),
  largeHeaders: () => new Problem(431, 'http/large-headers', 'The headers are too large.'),
  notJson: () =>
    new Problem(415, 'http/not-json', 'The content has to be JSON.', 'Send content-type: application/json.'),
  badJson: () => new Problem(400, 'http/bad-json', "The content isn't valid JSON."),
  tooLarge: (bytes: number) => new Problem(413, 'http/too-large', `The content is larger than ${bytes / 1024} KiB.`),
  otherHost: () =>
    new Problem(
      403,
      'http/other-host',
      'This agent is not known by that name.',
      'Use its IP address, or configure the name.',
    ),
  otherOrigin: () => new Problem(403, 'http/other-origin', 'Other web pages may not use this agent.'),
  otherPeer: () => new Problem(403, 'http/other-peer', 'This agent is reached through its proxy only.'),
  notEncrypted: () => new Problem(403, 'http/not-encrypted', 'The proxy was reached without TLS.'),
  noLogin: () =>
    new Problem(
      401,
      'http/no-login',
      'You are not logged in.',
      'Programs send the token as authorization: Bearer TOKEN.',
    ),
  usedLink: () =>
    new Problem(
      401,
      'http/used-link',
      'This login link has expired or was already used.',
      'Ask the agent for a new one.',
    ),
  noTarget: () =>
    new Problem(
      400,
      'scrape/no-target',
      'The parameter target is missing.',
      'For example /scrape?target=127.0.0.1:6379',
    ),
  unknownTarget: (known: readonly string[]) => {
    const shown = `${known.slice(0, 10).join(', ')}${known.length > 10 ? ` and ${known.length - 10} more` : ''}`;
    const hint = known.length === 0 ? 'It watches none yet.' : `It watches ${shown}.`;
    return new Problem(404, 'scrape/unknown-target', 'This agent does not watch that target.', hint);
  },
  unknownParameter: (known: readonly string[]) =>
    new Problem(
      400,
      'api/unknown-parameter',
      'This address has no such parameter.',
      known.length === 0 ? 'It takes none.' : `It takes ${known.join(', ')}.`,
    ),
  badParameter: (name: string, right: string) =>
    new Problem(400, 'api/bad-parameter', `The parameter ${name} is missing or invalid.`, `It has to be ${right}.`),
  badContent: (why: string) => new Problem(400, 'api/bad-content', why),
  unknownIncident: () => new Problem(404, 'api/unknown-incident', 'There is no such incident.'),
  unknownFollowUp: () => new Problem(404, 'api/unknown-follow-up', 'This incident has no such follow-up.'),
  noProcedure: () =>
    new Problem(404, 'api/no-procedure', 'No procedure is followed for this incident.', 'Set `watch.procedure`.'),
  unknownServer: () => new Problem(404, 'api/unknown-server', 'This agent watches no such server.'),
  unknownGroup: () => new Problem(404, 'api/unknown-group', 'This agent watches no such group.'),
  notKept: () =>
    new Problem(
      404,
      'api/not-kept',
      'No history of that metric is kept.',
      'If it exists, its present value is at /metrics.',
    ),
  noDiagnosis: () => new Problem(503, 'api/no-diagnosis', 'The first diagnosis is still running.'),
  tooSlow: () => new Problem(503, 'http/too-slow', 'The answer took too long.'),
  internal: () => new Problem(500, 'http/internal', 'The agent failed to answer. Its log says why.'),
};
