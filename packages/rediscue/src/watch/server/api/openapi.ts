import { version } from '../../../common/version.ts';
import { type components, reference, schemas } from './components.ts';
import { type Operation, operations } from './operations.ts';

/** The description of the API in OpenAPI 3.1. */
export function openApi(): object {
  const paths: Record<string, object> = {};
  for (const operation of operations)
    paths[operation.path] = { ...paths[operation.path], [operation.method]: described(operation) };
  return {
    openapi: '3.1.0',
    info: {
      title: 'rediscue watch',
      version,
      description:
        'The API of the agent. Programs send the token of the file `.rediscue/watch/token`. More may be added; what ' +
        'stands here keeps its meaning.',
    },
    security: [{ token: [] }],
    paths,
    components: {
      schemas: schemas(),
      securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
    },
  };
}

function described({ path, id, what, parameters = [], takes, answers, status = 200 }: Operation): object {
  const inPath = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'string' },
  }));
  const inQuery = parameters.map(({ name, what: description, schema = { type: 'string' }, isRequired, isObject }) => ({
    name,
    in: 'query',
    description,
    ...(isRequired && { required: true }),
    ...(isObject && { style: 'deepObject' }),
    schema: isObject ? { type: 'object', additionalProperties: { type: 'string' } } : schema,
  }));
  const all = [...inPath, ...inQuery];
  return {
    operationId: id,
    summary: what,
    ...(all.length > 0 && { parameters: all }),
    ...(takes && { requestBody: { required: true, content: contentOf(takes) } }),
    responses: { [status]: answer(answers, 'The answer.'), default: answer('Error', 'Why there is none.') },
  };
}

const answer = (name: keyof typeof components, description: string): object => ({
  description,
  content: contentOf(name),
});

const contentOf = (name: keyof typeof components): object => ({
  'application/json': { schema: { $ref: reference(name) } },
});
