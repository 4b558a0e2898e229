const dotNetServer = String.raw`[\w.-]+(?::\d{1,5})?`;
const dotNetOption = String.raw`password|user|name|ssl|abortConnect|allowAdmin|defaultDatabase|connect\w+|sync\w+`;
/** `cache.example:6380,password=…,ssl=True`, as clients for .NET are given their server. */
const ofDotNet = new RegExp(String.raw`^(${dotNetServer})(?:,${dotNetServer})*,\s*(?:${dotNetOption})\s*=`, 'i');

/** The first server of a connection string for .NET; null where the value is none. */
export const serverOfDotNet = (value: string): string | null => ofDotNet.exec(value.trim())?.[1] ?? null;

const ofPassword = /(PASS|PASSWD|PASSWORD|ACCESS_?KEY|PRIMARY_?KEY|REDIS_?KEY|AUTH|AUTH_?TOKEN|SECRET)$/i;

/** What a variable says of its connection, without the password itself. */
export function connectionOf(name: string, value: string | null): { tls: boolean | null; hasPassword: boolean } {
  const text = value?.trim() ?? '';
  const scheme = /^(?:redis|valkey)(s?):\/\//i.exec(text);
  if (scheme) return { tls: scheme[1] !== '', hasPassword: /^[a-z]+:\/\/[^/?#@]*:[^/?#@]+@/i.test(text) };
  if (serverOfDotNet(text) !== null) {
    const ssl = /,\s*ssl\s*=\s*(true|false)/i.exec(text)?.[1]?.toLowerCase();
    return { tls: ssl === undefined ? null : ssl === 'true', hasPassword: /,\s*password\s*=\s*[^,\s]/i.test(text) };
  }
  return { tls: null, hasPassword: ofPassword.test(name) && (value === null || text !== '') };
}
