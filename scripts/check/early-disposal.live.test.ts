import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Node, NodeFlags } from 'typescript/ast';
import { isForOfStatement, isFunctionLikeDeclaration, isReturnStatement, isVariableStatement } from 'typescript/ast/is';
import { API, type Checker } from 'typescript/sync';
import { expect, onTestFinished, test } from 'vitest';

const isUsing = ({ flags }: Node): boolean => (flags & NodeFlags.Using) !== 0;

/** The values that are returned while a `using` of the same function is in effect. */
function returnedUnderUsing(node: Node, isUnder = false): Node[] {
  const found: Node[] = isUnder && isReturnStatement(node) && node.expression ? [node.expression] : [];
  let holds = (isUnder && !isFunctionLikeDeclaration(node)) || (isForOfStatement(node) && isUsing(node.initializer));
  node.forEachChild((child) => {
    found.push(...returnedUnderUsing(child, holds));
    holds ||= isVariableStatement(child) && isUsing(child.declarationList);
  });
  return found;
}

function mayBePromise(value: Node, checker: Checker): boolean {
  const type = checker.getTypeAtLocation(value);
  const types = type?.isUnionType() ? (type.getTypes() ?? []) : [type];
  return types.some((each) => each !== undefined && checker.getPropertyOfType(each, 'then') !== undefined);
}

/** `return work()` under `using` disposes of the resource while the work still runs. The linter has no rule for it. */
function earlyDisposals(folder: string, pattern: string): string[] {
  const api = new API({ cwd: folder });
  onTestFinished(() => api.close());
  const [project] = api.createSnapshot({ openProjects: [join(folder, 'tsconfig.json')] }).getProjects();
  if (project === undefined) throw new Error(`${folder} has no tsconfig.json`);
  return globSync(pattern, { cwd: folder, exclude: ['**/node_modules', '**/dist'] }).flatMap((file) => {
    const text = readFileSync(join(folder, file), 'utf8');
    const source = /\busing \w+/.test(text) ? project.program.getSourceFile(join(folder, file)) : undefined;
    return (source === undefined ? [] : returnedUnderUsing(source))
      .filter((value) => mayBePromise(value, project.checker))
      .map(({ pos }) => `${file}:${text.slice(0, pos).split('\n').length}`);
  });
}

test('a promise that is returned under `using` is awaited', () => {
  expect(earlyDisposals(join(import.meta.dirname, '../..'), '**/*.ts')).toEqual([]);
});

test('the check knows promises by their type, and the scope of a `using`', () => {
  const folder = mkdtempSync(join(tmpdir(), 'early-disposal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bodies = [
    'using _ = null; return work();',
    'await using _ = null; if (flag) return flag ? work() : 1;',
    'for (using _ of [null]) return work();',
    'using _ = null; return await work();',
    'using _ = null; return String(1);',
    'if (flag) return work(); using _ = null;',
    '{ using _ = null; } return work();',
    'using _ = null; await (() => { return work(); })();',
  ];
  const lines = bodies.map((body) => `async (work: () => Promise<number>, flag: boolean) => { ${body} };`);
  writeFileSync(join(folder, 'a.ts'), lines.join('\n'));
  writeFileSync(join(folder, 'tsconfig.json'), '{ "compilerOptions": { "target": "esnext" } }');
  expect(earlyDisposals(folder, '*.ts')).toEqual(['a.ts:1', 'a.ts:2', 'a.ts:3']);
});
