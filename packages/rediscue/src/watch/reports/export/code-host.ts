/** An issue, as every code host has it. */
export interface Issue {
  number: number;
  url: string;
  body: string;
}

interface NewIssue {
  title: string;
  body: string;
  labels: readonly string[];
}

export interface Project {
  kind: 'github' | 'gitlab';
  /** `github:example/shop`: the same wherever it is typed. */
  name: string;
  /** The base URL of its API. */
  api: string;
  /** `example/shop` */
  path: string;
}

/** The differences between code hosts. */
export interface CodeHost {
  title: string;
  tokenName: string;
  /** The variable that says which server the token is for; without it, the public one. */
  serverName: string;
  /** Paths below the API's address. */
  issues: (project: string) => string;
  /** The parameters that list all issues with a label. */
  listed: (label: string) => Record<string, string>;
  create: (issue: NewIssue) => object;
  update: { method: 'PATCH' | 'PUT'; content: (body: string) => object };
  /** Null: it is no issue. */
  read: (answer: Readonly<Record<string, unknown>>) => Issue | null;
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');

export const codeHosts: Readonly<Record<Project['kind'], CodeHost>> = {
  github: {
    title: 'GitHub',
    tokenName: 'GITHUB_TOKEN',
    serverName: 'GITHUB_SERVER_URL',
    issues: (project) => `repos/${project}/issues`,
    listed: (label) => ({ labels: label, state: 'all', per_page: '100' }),
    create: ({ title, body, labels }) => ({ title, body, labels }),
    update: { method: 'PATCH', content: (body) => ({ body }) },
    // The list has pull requests, too.
    read: ({ number, html_url: url, body, pull_request: request }) =>
      request || typeof number !== 'number' ? null : { number, url: text(url), body: text(body) },
  },
  gitlab: {
    title: 'GitLab',
    tokenName: 'GITLAB_TOKEN',
    serverName: 'GITLAB_HOST',
    issues: (project) => `projects/${encodeURIComponent(project)}/issues`,
    listed: (label) => ({ labels: label, scope: 'all', per_page: '100' }),
    create: ({ title, body, labels }) => ({ title, description: body, labels: labels.join(',') }),
    update: { method: 'PUT', content: (body) => ({ description: body }) },
    read: ({ iid: number, web_url: url, description }) =>
      typeof number !== 'number' ? null : { number, url: text(url), body: text(description) },
  },
};

const hostOf = (server: string): string =>
  server
    .replace(/^https?:\/\//, '')
    .replace(/\/.*$/s, '')
    .toLowerCase();

/** The server of a project: `github.com`, or `git.example.com:8443`. */
export const serverOf = ({ kind, name }: Pick<Project, 'kind' | 'name'>): string =>
  hostOf(/^\w+:(https?:\/\/.+)$/.exec(name)?.[1] ?? `${kind}.com`);

/** Whether a token may go there. `server`: the one that it is for, as its variable names it. */
export const isTokenFor = (project: Pick<Project, 'kind' | 'name'>, server: string | undefined): boolean =>
  serverOf(project) === hostOf(server || `${project.kind}.com`);

const local = /^(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])$/;

/** `github:OWNER/REPO`, `gitlab:GROUP/PROJECT` or the same with the address of your server; null for anything else. */
export function projectIn(written: string): Project | null {
  const [, kind, rest = ''] = /^(github|gitlab):(.+)$/.exec(written) ?? [];
  if (kind !== 'github' && kind !== 'gitlab') return null;
  const isAddress = /^https?:\/\//.test(rest);
  const whole = isAddress ? rest : `https://${kind}.com/${rest}`;
  if (!URL.canParse(whole)) return null;
  const { protocol, host, hostname, pathname, username, password, search, hash } = new URL(whole);
  const path = pathname.replace(/^\/|\/$|\.git$/g, '').replace(/\/$/, '');
  const parts = path.split('/');
  const hasPath = kind === 'github' ? parts.length === 2 : parts.length >= 2;
  if (!hasPath || !parts.every((part) => /^[\w.-]+$/.test(part) && !/^\.+$/.test(part))) return null;
  if (`${username}${password}${search}${hash}` !== '') return null;
  // The token would be readable on its way.
  if (protocol === 'http:' && !local.test(hostname)) return null;
  if (host === `${kind}.com`)
    return {
      kind,
      path,
      name: `${kind}:${path}`,
      api: kind === 'github' ? 'https://api.github.com' : 'https://gitlab.com/api/v4',
    };
  const api = `${protocol}//${host}/api/${kind === 'github' ? 'v3' : 'v4'}`;
  return { kind, path, name: `${kind}:${protocol}//${host}/${path}`, api };
}
