/** One command that MONITOR shows. Texts have one character for each byte. */
export interface MonitoredCommand {
  /** `127.0.0.1:51000`, `[::1]:51000`, `unix:/run/redis.sock`, or `lua` for a command inside a script. */
  client: string;
  database: number;
  /** Without a last word that was cut off. */
  words: readonly string[];
}

const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', a: '\x07', b: '\b' };

/**
 * A line of MONITOR: `1766440000.123456 [0 127.0.0.1:51000] "set" "key" "value"`. Source: `replicationFeedMonitors` and
 * `sdscatrepr` of the server. The end may be missing. Null if it isn't such a line, or has no whole word.
 */
export function parseMonitorLine(line: string): MonitoredCommand | null {
  const head = /^\d+\.\d+ \[(\w+) (.*?)\](?= ")/s.exec(line);
  if (head === null) return null;
  const words: string[] = [];
  const word = / "((?:[^"\\]|\\x[\da-f]{2}|\\[^x])*)"/sy;
  word.lastIndex = head[0].length;
  for (let found = word.exec(line); found !== null; found = word.exec(line)) words.push(unescaped(found[1] ?? ''));
  // Kvrocks has the name of a namespace in the place of the database.
  return words.length === 0 ? null : { client: head[2] ?? '', database: Number(head[1]) || 0, words };
}

const unescaped = (text: string): string =>
  text.replace(/\\(?:x([\da-f]{2})|(.))/gs, (_, byte: string | undefined, character: string) =>
    byte === undefined ? (controls[character] ?? character) : String.fromCharCode(Number.parseInt(byte, 16)),
  );
