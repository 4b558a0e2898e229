import { percentDecoded } from '../../common/url-login.ts';

interface Secrets {
  url?: string;
  username?: string;
  key?: string;
  token?: string;
  password?: string;
}

/**
 * What a service answers, without the secrets of its channel. `hideSecrets` knows those that look random; here the
 * exact values are known, so that plain words are hidden too.
 */
export function hideSettings(text: string, settings: Secrets): string {
  const { url, username = '', key = '', token = '', password = '' } = settings;
  const secrets = [key, token, password, ...(url === undefined ? [] : secretsOfUrl(url))];
  // As SMTP sends them.
  if (password !== '') secrets.push(base64(password), base64(`\0${username}\0${password}`));
  return secrets
    .filter((secret) => secret !== '')
    .toSorted((a, b) => b.length - a.length)
    .reduce((shown, secret) => shown.replaceAll(secret, '…'), text);
}

function secretsOfUrl(address: string): string[] {
  const { pathname, search, username, password } = new URL(address);
  const path = pathname === '/' ? [] : [pathname, pathname.slice(1)];
  const login =
    password === ''
      ? []
      : [password, percentDecoded(password), base64(`${percentDecoded(username)}:${percentDecoded(password)}`)];
  return [...path, search, ...login];
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');
