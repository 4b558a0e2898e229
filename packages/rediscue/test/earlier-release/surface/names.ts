import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** What has names, such as an object of a JSON document, and these names. */
export type Names = Map<string, Set<string>>;

export interface Schema {
  $ref?: string;
  properties?: Record<string, Schema>;
  items?: Schema;
  additionalProperties?: Schema | boolean;
  anyOf?: Schema[];
  oneOf?: Schema[];
  allOf?: Schema[];
}

type Bodies = Record<string, { schema?: Schema }>;

interface Route {
  parameters?: { name: string }[];
  requestBody?: { content: Bodies };
  responses: Record<string, { content?: Bodies }>;
}

export interface McpTool {
  name: string;
  inputSchema: Schema;
  outputSchema: Schema;
}

const libraryEntries = { '': 'index.ts', '/test': 'testkit/index.ts', '/browser': 'guards/browser.ts' };

/** The public names of a checkout: settings, fields of JSON documents, routes, MCP tools, codes and exports. */
export function publicNames(root: string, tools: readonly McpTool[], causes: readonly string[]): Names {
  const names: Names = new Map();
  const reference = join(root, 'docs/reference');
  const read = (file: string) => readFileSync(join(reference, file), 'utf8');
  for (const file of readdirSync(reference).filter((each) => each.endsWith('.schema.json')))
    addFields(names, file, JSON.parse(read(file)));
  addRoutes(names, JSON.parse(read('openapi.json')));
  for (const { name, inputSchema, outputSchema } of tools) {
    add(names, 'MCP', name);
    addFields(names, `MCP ${name} input`, inputSchema);
    addFields(names, `MCP ${name} output`, outputSchema);
  }
  for (const [, code = '', exit] of read('errors.md').matchAll(/^\| `(.+?)` \| (\d+) \|/gm))
    add(names, `errors with exit code ${exit}`, code);
  for (const code of causes) add(names, 'causes', code);
  for (const [entry, file] of Object.entries(libraryEntries))
    for (const name of exportsIn(readFileSync(join(root, 'packages/client/src', file), 'utf8')))
      add(names, `@rediscue/client${entry}`, name);
  return names;
}

function add(names: Names, owner: string, name: string): void {
  names.set(owner, (names.get(owner) ?? new Set<string>()).add(name));
}

function addFields(names: Names, owner: string, schema: Schema, document: object = schema): void {
  const visit = (part: Schema, path: string, references: readonly string[]): void => {
    const { $ref, properties = {}, items, additionalProperties, anyOf = [], oneOf = [], allOf = [] } = part;
    if ($ref !== undefined && !references.includes($ref)) visit(resolve(document, $ref), path, [...references, $ref]);
    for (const branch of [...anyOf, ...oneOf, ...allOf]) visit(branch, path, references);
    if (items) visit(items, `${path}[]`, references);
    if (typeof additionalProperties === 'object') visit(additionalProperties, `${path}.*`, references);
    for (const [name, field] of Object.entries(properties)) {
      add(names, `${owner} ${path}`.trim(), name);
      visit(field, `${path}.${name}`, references);
    }
  };
  visit(schema, '', []);
}

const resolve = (document: object, reference: string): Schema =>
  reference
    .split('/')
    .slice(1)
    .reduce((part, key) => Reflect.get(part, key), document);

function addRoutes(names: Names, api: { paths: Record<string, Record<string, Route>> }): void {
  for (const [path, methods] of Object.entries(api.paths))
    for (const [method, { parameters = [], requestBody, responses }] of Object.entries(methods)) {
      const route = `${method.toUpperCase()} ${path}`;
      for (const { name } of parameters) add(names, `${route} parameters`, name);
      for (const status of Object.keys(responses)) add(names, route, status);
      for (const [part, bodies] of Object.entries({ request: requestBody, response: responses[200] }))
        for (const { schema = {} } of Object.values(bodies?.content ?? {}))
          addFields(names, `${route} ${part}`, schema, api);
    }
}

/** From the source, because types don't exist at run time. */
const exportsIn = (source: string): string[] =>
  [...source.matchAll(/^export (?:(?:type )?\{([^}]+)\}|(?:async function|function|interface) (\w+))/gm)].flatMap(
    ([, list, single]) => (list ?? single)?.replaceAll('type ', '').match(/\w+/g) ?? [],
  );
