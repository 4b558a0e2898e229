import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

const settings = {
  'Program.cs':
    'using StackExchange.Redis;\nConnectionMultiplexer.Connect(configuration.GetConnectionString("Redis"));',
  'appsettings.json': '{ "ConnectionStrings": { "Redis": "redis:6379" } }',
  'appsettings.Development.json': '{ "ConnectionStrings": { "Redis": "localhost:6380" } }',
};
const launched = {
  'Properties/launchSettings.json':
    '{ "profiles": { "http": { "environmentVariables": { "ASPNETCORE_ENVIRONMENT": "Development" } } } }',
};
const service = (...lines: string[]) => ({
  'compose.yaml': `services:\n  api:\n    build: .\n    environment:\n      A: b\n${lines.map((line) => `      ${line}\n`).join('')}`,
  Dockerfile: 'FROM mcr.microsoft.com/dotnet/aspnet:8.0\nENTRYPOINT ["dotnet", "Api.dll"]\n',
});

async function targets(texts: Record<string, string>): Promise<string[]> {
  const files = filesOf({ ...settings, ...texts });
  return projectModel(files, await readersFor(files.paths)).targets.map(({ target }) => target.fact.name);
}

test.each([
  ['a container runs in production', service(), ['redis://redis:6379']],
  ['in development where it says so', service('ASPNETCORE_ENVIRONMENT: Development'), ['redis://localhost:6380']],
  ['a variable wins', service('ConnectionStrings__Redis: "other:1,ssl=true"'), ['rediss://other:1']],
  ['a variable wins in any spelling', service('CONNECTIONSTRINGS__REDIS: other:1'), ['redis://other:1']],
  ['as Azure names it', service('CUSTOMCONNSTR_Redis: other:1'), ['redis://other:1']],
  ['started by hand, production too', {}, ['redis://redis:6379']],
  ['started by hand as launchSettings.json says', launched, ['redis://localhost:6380']],
] as [string, Record<string, string>, string[]][])('%s', async (_, texts, expected) => {
  expect((await targets(texts)).slice(0, 1)).toEqual(expected);
});

test.each([
  ['redis', []],
  ['redis,ssl=true,password=enough', []],
  ['redis://redis:6379', ['url']],
])('a client of .NET takes a host, perhaps with a port and options: %s', async (text, parts) => {
  const files = filesOf({ ...settings, 'appsettings.json': JSON.stringify({ ConnectionStrings: { Redis: text } }) });
  const [found] = projectModel(files, await readersFor(files.paths)).targets;
  expect(found?.target.fact.problems.map(({ part }) => part)).toEqual(parts);
});
