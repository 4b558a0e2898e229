import { isDeepStrictEqual } from 'node:util';
import { type SchemaNode, settingsSchema } from '../../packages/rediscue/src/config/schema/index.ts';
import type { Generated } from './generated.ts';
import { notice, text } from './markdown.ts';

/** The reference of rediscue.yaml, from the schema that also checks it. */
export function configurationPage(): Generated {
  const { description = '', properties = {} } = settingsSchema();
  const blocks = [
    notice,
    '# rediscue.yaml',
    text(description),
    "You don't need this file. To create one in your project folder, run `rediscue init`. If a setting is " +
      'unknown or has an invalid value, commands print its line and stop (exit code 2). Editors can complete and ' +
      'check the file with [its schema](rediscue.schema.json).',
    [
      '```yaml',
      'targets:',
      '  cache:',
      '    url: rediss://app@cache.internal:6380/0',
      '    passwordEnv: REDIS_PASSWORD',
      '  sessions: redis://sessions.internal',
      'audit:',
      '  ignore: legacy/**',
      '```',
    ].join('\n'),
    [
      '| you write | it means |',
      '| --- | --- |',
      '| `~/backups` in a path | In your home folder. Other paths count from this file. |',
      '| `${NAME}` or `${NAME:-default}` in a path | The variable, from the environment, .env.local or .env. Without a ' +
        'value, `watch` and the commands that need this path fail. A file or folder that really has such a name is ' +
        'used as it is. |',
      '| `${NAME}` in an address, such as `host`, `port` or `context` | The variable, if it is set. |',
      '| `url: ${NAME}`, `password: ${NAME}` | `urlEnv: NAME`, `passwordEnv: NAME`, and so for all secrets. A variable ' +
        "that is only a part of them isn't replaced. |",
      '| `Production`, `24H` | The same in lowercase. Names of settings have to match exactly. |',
      '| `2gb` or `2GiB`, `2g` | 2 × 1024³ bytes, and 2 × 1000³ bytes, as for Redis. |',
    ].join('\n'),
    ...Object.entries(properties).flatMap(([name, node]) => section(name, node)),
  ];
  return { file: 'docs/reference/configuration.md', text: `${blocks.join('\n\n')}\n` };
}

function section(name: string, node: SchemaNode): string[] {
  const isNamed = typeof node.additionalProperties === 'object';
  const keys = mapOf(isNamed ? (node.additionalProperties as SchemaNode) : node)?.properties ?? {};
  const intro = isNamed ? 'Each has a name of your own, and is a URL or a map of these settings.' : null;
  return [
    `## ${name}`,
    text(node.description ?? ''),
    ...(intro === null ? [] : [intro]),
    table(keys),
    ...Object.entries(keys).flatMap(([key, { items }]) => kinds(key, items?.oneOf ?? [])),
  ];
}

const table = (keys: Record<string, SchemaNode>): string =>
  ['| setting | default | meaning |', '| --- | --- | --- |', ...rows(keys, '')].join('\n');

/** The entries of a list whose settings depend on one of them, such as `service: slack`. Shared ones come first. */
function kinds(list: string, forms: readonly SchemaNode[]): string[] {
  const settings = forms.map(({ properties = {} }) => Object.entries(properties));
  const isShared = (setting: [string, SchemaNode]): boolean =>
    settings.every((others) => others.some((other) => isDeepStrictEqual(other, setting)));
  const shared = settings[0]?.filter(isShared) ?? [];
  return [
    ...(shared.length > 0 ? [`### ${list}, every entry`, table(Object.fromEntries(shared))] : []),
    ...settings.flatMap((all) => {
      const [key, name] = all.find(([, node]) => node.const !== undefined) ?? [];
      const own = all.filter((setting) => setting[0] !== key && !isShared(setting));
      return [`### ${list}, \`${key}: ${name?.const}\``, table(Object.fromEntries(own))];
    }),
  ];
}

function mapOf(node: SchemaNode): SchemaNode | undefined {
  if (node.items !== undefined) return mapOf(node.items);
  return node.properties ? node : node.anyOf?.find(({ properties }) => properties);
}

const rows = (keys: Record<string, SchemaNode>, above: string): string[] =>
  Object.entries(keys).flatMap(([key, node]) => [
    `| \`${above}${key}\` | ` +
      `${node.default === undefined ? '' : `\`${JSON.stringify(node.default).replaceAll('"', '')}\``} | ` +
      `${text(node.description ?? '').replaceAll('|', '\\|')} |`,
    ...rows(mapOf(node)?.properties ?? {}, `${above}${key}.`),
    ...(typeof node.additionalProperties === 'object'
      ? rows(mapOf(node.additionalProperties)?.properties ?? {}, `${above}${key}.NAME.`)
      : []),
  ]);
