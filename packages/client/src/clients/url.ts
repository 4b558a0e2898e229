/** The parts of a server's URL, as both libraries read them. */
export interface UrlParts {
  host: string;
  port?: number;
  tls: boolean;
  username?: string;
  password?: string;
}

export function partsOf(url: string): UrlParts {
  const { protocol, hostname, port, username, password } = new URL(url);
  return {
    host: hostname.replace(/^\[|\]$/g, ''),
    ...(port && { port: Number(port) }),
    tls: protocol === 'rediss:',
    ...(username && { username: decodeURIComponent(username) }),
    ...(password && { password: decodeURIComponent(password) }),
  };
}
