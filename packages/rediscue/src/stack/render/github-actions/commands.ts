import { missingScripts, packagesOf } from '../../../diagnose/sources/files/package-scripts/index.ts';
import type { Deployment } from '../deployment.ts';
import { renderErrors } from '../errors.ts';

/** The commands that set up and test the project, using its own scripts. */
export interface Commands {
  /** Null for a project without JavaScript. */
  node: { versionFile: string | null; install: string } | null;
  unit: string;
  /** Null when there are only unit tests. */
  integration: string | null;
  /** Runs against production, after a deployment. */
  smoke: string | null;
  migrate: string | null;
}

const usual = {
  unit: ['test:coverage', 'test:unit', 'unit', 'test-unit', 'test'],
  integration: ['test:integration', 'integration', 'test-integration', 'test:e2e', 'e2e'],
  smoke: ['test:smoke'],
} as const;

/** By the project's lock file. */
const installers: readonly (readonly [file: string, command: string])[] = [
  ['package-lock.json', 'npm ci'],
  ['pnpm-lock.yaml', 'corepack enable && pnpm install --frozen-lockfile'],
  ['yarn.lock', 'corepack enable && yarn install --frozen-lockfile'],
];

/** Throws `render/cannot-work` for a script that the project does not have. */
export function commandsOf({ app, project }: Deployment): Commands {
  const files = project.files();
  const packages = packagesOf(files);
  const own = packages.in('.');
  const makefile = files.text('Makefile') ?? '';
  const targets = new Set(makefile.match(/^[\w.-]+( [\w.-]+)*(?=\s*:(?!=))/gm)?.flatMap((names) => names.split(' ')));
  // Included files and pattern rules have more targets.
  const areAllKnown = !/^(-?include |\S*%\S*:)/m.test(makefile);
  const has = (file: string) => files.kind(file) === 'file';
  const found = (kind: keyof typeof usual): string | null => {
    const script = usual[kind].find((name) => own?.scripts.has(name));
    if (script !== undefined) return script === 'test' ? 'npm test' : `npm run ${script}`;
    const target = usual[kind].find((name) => targets.has(name));
    return target === undefined ? null : `make ${target}`;
  };
  const checked = (kind: 'unit' | 'integration' | 'migrate'): string | null => {
    const command = app.commands?.[kind];
    if (command === undefined) return null;
    const [, target] = (areAllKnown ? /^make (\w[\w.-]*)$/.exec(command) : null) ?? [];
    const missing =
      target !== undefined && !targets.has(target) ? target : missingScripts(command, '.', packages, files)[0]?.name;
    if (missing === undefined) return command;
    const known = target === undefined ? [...(own?.scripts.keys() ?? [])] : [...targets];
    throw renderErrors.cannotRender({
      setting: `stack.deploy.app.commands.${kind}`,
      why: `${target === undefined ? 'package.json has no script' : 'the Makefile has no target'} ${missing}`,
      right: known.length === 0 ? 'It has none.' : `It has ${known.join(', ')}.`,
    });
  };
  const unit = checked('unit') ?? found('unit');
  if (unit === null)
    throw renderErrors.cannotRender({
      setting: 'stack.deploy.app.commands.unit',
      why: 'the project has no tests, and what is untested must not be deployed',
      right: 'Add a script `test` to package.json, a target `test` to the Makefile, or set the command.',
    });
  const integration = checked('integration') ?? found('integration');
  const versionFile =
    ['.nvmrc', '.node-version'].find(has) ??
    (/"engines"\s*:\s*\{[^}]*"node"/.test(files.text('package.json') ?? '') ? 'package.json' : null);
  return {
    node: own === null ? null : { versionFile, install: installers.find(([file]) => has(file))?.[1] ?? 'npm install' },
    unit,
    integration: integration === unit ? null : integration,
    smoke: found('smoke'),
    migrate: checked('migrate'),
  };
}
