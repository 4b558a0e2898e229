const launcher = /^(?:(?:\S*\/)?(?:ba)?sh -\w*c |exec |npx |bunx |(?:npm|yarn|pnpm|bun)(?: run| exec)? |--?[\w-]+ )*/;
/** Programs that only read or move the files of an app. */
const tool = new RegExp(
  String.raw`^(?:\S*/)?(?:webpack(?:-dev-server)?|rollup|esbuild|tsc|sass|tailwindcss|eslint|prettier|` +
    'tar|zip|cp|rsync|chown|chmod|mkdir|cd|echo)(?: |$)',
);
const packageScript = /^(?:build|lint|test|install|ci)(?!\S*:(?:start|serve|run|integration|e2e))(?:[: ]|$)/;

/** Whether a command only builds, tests or packs the code. Its image has the app, but the app isn't started. */
export const runsOnlyTools = (command: readonly string[]): boolean =>
  command
    .join(' ')
    .trim()
    .split(/[&|;\n]+/)
    .map((step) => step.trim().replace(launcher, ''))
    .every((step) => tool.test(step) || packageScript.test(step));
