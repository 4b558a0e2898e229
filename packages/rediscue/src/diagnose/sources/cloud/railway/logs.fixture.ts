interface Line {
  deploymentId: string;
  timestamp: string;
  message: string;
  attributes: { key: string; value: string }[];
}

interface Query {
  deploymentId: string;
  limit?: number;
  startDate?: string;
}

/** Logs as Railway's schema describes them, and as its client reads them: the value of an attribute is JSON. */
export class RailwayLogs {
  readonly #lines: Line[] = [];
  isDenied = false;

  /** One line of text, or the fields of a line of JSON. */
  write(deployment: { id: string } | undefined, written: string | Record<string, unknown>, minutesAgo = 0): void {
    const { message = '', ...fields } = typeof written === 'string' ? { message: written } : written;
    this.#lines.push({
      deploymentId: deployment?.id ?? '',
      timestamp: new Date(Date.now() - minutesAgo * 60_000).toISOString().replace('Z', '204817Z'),
      message: String(message),
      attributes: Object.entries({ level: 'error', ...fields }).map(([key, value]) => ({
        key,
        value: JSON.stringify(value),
      })),
    });
  }

  readonly read = ({ deploymentId, limit = 100, startDate = '1970' }: Query): Line[] => {
    if (this.isDenied) throw new Error('Not Authorized');
    if (limit > 5000) throw new Error('Error in limit - Invalid input');
    return this.#lines
      .filter((each) => each.deploymentId === deploymentId && Date.parse(each.timestamp) >= Date.parse(startDate))
      .slice(-limit);
  };
}
