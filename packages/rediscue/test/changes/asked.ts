import type { ServerState } from './observe.ts';

/** Whether a server is as the command has asked. `words` are the groups of its pattern. */
type Test = (now: ServerState, words: string[], before: ServerState) => boolean;

const inBytes = (value: string): string => value.replace(/^(\d+)mb$/, (_, count) => String(count * 1024 ** 2));
const rulesOf = ({ users }: ServerState, user: string): string[] => users[user]?.split(' ') ?? [];
const passwordsOf = ({ users }: ServerState): string[] => Object.values(users).join(' ').match(/#\w+/g) ?? [];

const hasSettings: Test = ({ settings }, [pairs = '']) =>
  [...pairs.matchAll(/([\w-]+)=(\S*)/g)].every(([, name = '', value = '']) => settings[name] === inBytes(value));

const requests: readonly (readonly [command: RegExp, servers: 'every' | 'some', test: Test])[] = [
  [/^(?:config apply|run config) (.*)/, 'every', hasSettings],
  [/raise-memory-limit --set to=(\S+)/, 'every', ({ settings }, [to = '']) => settings.maxmemory === inBytes(to)],
  [/enable-persistence/, 'some', ({ settings }) => settings.appendonly === 'yes'],
  [/allow-failover/, 'some', ({ settings }) => settings['cluster-replica-no-failover'] === 'no'],
  [/^acl apply (\w+) (\S+)/, 'every', (now, [user = '', rule = '']) => lacksOrHas(rulesOf(now, user), rule)],
  [
    /deny-command (\w+) --set user=(\w+)/,
    'every',
    (now, [command = '', user = '']) => lacksOrHas(rulesOf(now, user), `-${command.toLowerCase()}`),
  ],
  [/rotate|set-app-password/, 'some', (now, _, old) => passwordsOf(now).some((one) => !passwordsOf(old).includes(one))],
  [/remove-old-passwords/, 'some', (now, _, old) => passwordsOf(now).length < passwordsOf(old).length],
  [/set-replica-password/, 'every', ({ isLinked }) => isLinked !== false],
  [/promote-replica|^failover/, 'some', (now, _, old) => now.isLinked === null && old.isLinked !== null],
  [/^(?:failover |.* to=)[\d.]+:(\d+)/, 'some', ({ port, isLinked }, [to]) => port === Number(to) && isLinked === null],
];

/** A server without the user needs no rule. */
const lacksOrHas = (rules: readonly string[], rule: string): boolean => rules.length === 0 || rules.includes(rule);

/** Whether the servers have the values, rules or roles that the command names. */
export function isAsAsked(command: string, before: readonly ServerState[], now: readonly ServerState[]): boolean {
  return requests.every(([pattern, servers, test]) => {
    const words = pattern.exec(command)?.slice(1);
    return words === undefined || now[servers]((server, index) => test(server, words, before[index] ?? server));
  });
}
