import type { Deployment } from '../deployment.ts';
import { proxyName } from '../server/proxy.ts';
import { rolloutSeconds } from '../server/times.ts';
import { yamlText } from '../yaml.ts';
import facts from './actions.json' with { type: 'json' };
import type { Commands } from './commands.ts';

/** The machine of all jobs, with its version, because `ubuntu-latest` changes without notice. */
const machine = 'ubuntu-24.04';
const expression = (text: string): string => `\${{ ${text} }}`;
const isPullRequest = "github.event_name == 'pull_request'";
const isPushed = "github.event_name != 'pull_request'";

type Step = Record<string, unknown>;

type Action = keyof typeof facts;

/** Pinned by commit, which nobody can move, with the version as a comment. */
const use = (action: Action): string => `${action}@${facts[action].commit}`;

/** For people who update the pins. */
const withVersions = (text: string): string =>
  Object.entries(facts).reduce(
    (all, [action, { commit, version }]) => all.replaceAll(`${action}@${commit}`, `$& # ${version}`),
    text,
  );

const checkout: Step = { uses: use('actions/checkout'), with: { 'persist-credentials': false } };

/** Vercel builds from the sources. */
const hasImage = ({ app }: Deployment): boolean => app.runsOn !== 'vercel';

/** The pipeline: test, build, try, deploy, and roll back when that fails. */
export function workflowText(deployment: Deployment, commands: Commands, redisUrl: string | null): string {
  const { app } = deployment;
  const { name = 'app', health = '/health' } = app;
  const workflow = {
    name: 'Deliver',
    on: { push: { branches: ['main'], tags: ['v*.*.*'] }, pull_request: {}, workflow_dispatch: {} },
    permissions: { contents: 'read' },
    // Only the last run of a pull request matters. A deployment is never interrupted by the next one.
    concurrency: {
      group: `${expression('github.workflow')}-${expression('github.ref')}`,
      'cancel-in-progress': expression(isPullRequest),
    },
    env: { APP: name, HEALTH: health },
    jobs: {
      test: testJob(deployment, commands, redisUrl),
      ...(hasImage(deployment) && { image: imageJob(deployment), try: tryJob(deployment, redisUrl) }),
      deploy: deployJob(deployment, commands),
      report: reportJob(deployment),
    },
  };
  return withVersions(yamlText(workflow, 'Rendered by `rediscue render github-actions` from rediscue.yaml.'));
}

const startRedis = (url: string | null): Step => ({
  name: 'Start Redis as in production',
  run: `.github/redis/redis.sh${url === null ? '' : ` ${url}`}`,
});

const setUp = (node: Commands['node']): Step[] =>
  node === null
    ? []
    : [
        {
          uses: use('actions/setup-node'),
          with: node.versionFile === null ? { 'node-version': 'lts/*' } : { 'node-version-file': node.versionFile },
        },
        { name: 'Install', run: node.install },
      ];

function testJob({ app }: Deployment, { node, unit, integration }: Commands, redisUrl: string | null) {
  return {
    'runs-on': machine,
    'timeout-minutes': 20,
    ...(app.variables === undefined ? {} : { env: app.variables }),
    steps: [
      checkout,
      ...setUp(node),
      startRedis(redisUrl),
      { name: 'Unit tests', run: unit },
      ...(integration === null ? [] : [{ name: 'Integration tests', run: integration }]),
      {
        name: 'Keep the coverage',
        if: expression("!cancelled() && hashFiles('coverage/**') != ''"),
        uses: use('actions/upload-artifact'),
        with: { name: 'coverage', path: 'coverage', 'if-no-files-found': 'error' },
      },
    ],
  };
}

/** The workflow can log in to GitHub's own registry. Others need an account. */
const login = ({ app }: Deployment): Step => {
  const [first = ''] = (app.image ?? 'ghcr.io').split('/');
  // As Docker reads it: in `acme/shop`, the first part is an account at Docker Hub.
  const registry = /[.:]|^localhost$/.test(first) ? first : 'docker.io';
  const isGitHub = registry === 'ghcr.io';
  return {
    if: expression(isPushed),
    uses: use('docker/login-action'),
    with: {
      registry,
      username: expression(isGitHub ? 'github.actor' : 'vars.REGISTRY_USERNAME'),
      password: expression(isGitHub ? 'github.token' : 'secrets.REGISTRY_PASSWORD'),
    },
  };
};

const imageJob = (deployment: Deployment) => ({
  needs: 'test',
  'runs-on': machine,
  'timeout-minutes': 30,
  permissions: { contents: 'read', packages: 'write' },
  outputs: {
    image: expression('fromJSON(steps.names.outputs.json).tags[0]').concat(
      '@',
      expression('steps.build.outputs.digest'),
    ),
  },
  steps: [
    checkout,
    { uses: use('docker/setup-qemu-action') },
    { uses: use('docker/setup-buildx-action') },
    login(deployment),
    {
      id: 'names',
      uses: use('docker/metadata-action'),
      with: {
        images: deployment.app.image ?? `ghcr.io/${expression('github.repository')}`,
        tags: 'type=ref,event=branch\ntype=ref,event=pr\ntype=semver,pattern={{version}}\ntype=sha\n',
      },
    },
    {
      id: 'build',
      uses: use('docker/build-push-action'),
      with: {
        context: '.',
        platforms: 'linux/amd64,linux/arm64',
        push: expression(isPushed),
        tags: expression('steps.names.outputs.tags'),
        labels: expression('steps.names.outputs.labels'),
        'cache-from': 'type=gha',
        'cache-to': 'type=gha,mode=max',
      },
    },
  ],
});

/** Checks the image before it is deployed. */
const tryJob = (deployment: Deployment, redisUrl: string | null) => ({
  needs: 'image',
  if: expression(isPushed),
  'runs-on': machine,
  'timeout-minutes': 10,
  permissions: { contents: 'read', packages: 'read' },
  steps: [
    checkout,
    login(deployment),
    // Production only has a URL with the proxy.
    startRedis(deployment.proxy ? redisUrl : null),
    {
      name: 'Start the image and check it',
      run: '.github/deploy/try.sh',
      env: {
        IMAGE: expression('needs.image.outputs.image'),
        PORT: deployment.app.port ?? 8080,
        NAMES: ['PORT', ...Object.keys(deployment.app.variables ?? {})].join('|'),
        ...deployment.app.variables,
      },
    },
  ],
});

const fromRepository = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [name, expression(`vars.${name}`)]));

/** Secrets for the first step only, and variables for all steps. */
const targets = {
  kubernetes: ({ name, sentinels, cloud, proxy }: Deployment) => ({
    secrets: ['KUBECONFIG_TEXT'],
    variables: {
      REDIS: name,
      REDIS_SETS: cloud === null ? [name, ...(sentinels > 0 ? [`${name}-sentinel`] : [])].join(' ') : '',
      ...(proxy && { REDIS_PROXY: proxyName({ name }) }),
    },
  }),
  compose: () => ({
    secrets: ['DEPLOY_KEY'],
    variables: fromRepository('DEPLOY_HOST', 'DEPLOY_KNOWN_HOSTS', 'DEPLOY_FOLDER'),
  }),
  vercel: () => ({ secrets: ['VERCEL_TOKEN'], variables: fromRepository('VERCEL_ORG_ID', 'VERCEL_PROJECT_ID') }),
};

const smokeTests = (run: string): Step => ({
  name: 'Smoke tests',
  id: 'smoke-tests',
  'timeout-minutes': 5,
  env: { REDIS_URL: expression('secrets.REDIS_URL') },
  run,
});

function deployJob(deployment: Deployment, { node, migrate, smoke }: Commands) {
  const isImage = hasImage(deployment);
  const { secrets, variables } = targets[deployment.app.runsOn ?? 'kubernetes'](deployment);
  // GitHub ends a job after six hours.
  const redisMinutes = deployment.cloud === null ? Math.min(355, Math.ceil(rolloutSeconds(deployment) / 60)) : 0;
  const step = (name: string, word: string, more: Step = {}): Step => ({
    name,
    id: word,
    ...more,
    run: `.github/deploy/deploy.sh ${word}`,
  });
  return {
    needs: isImage ? ['image', 'try'] : 'test',
    if: expression("github.ref == 'refs/heads/main'"),
    'runs-on': machine,
    // Five minutes are for the application, and for rolling it back. A build and smoke tests need more.
    'timeout-minutes': Math.min(360, 5 + redisMinutes + (isImage ? 0 : 20) + (smoke === null ? 0 : 10)),
    environment: { name: 'production', url: expression('vars.APP_URL') },
    // One deployment at a time, whatever started it.
    concurrency: { group: 'production', 'cancel-in-progress': false },
    outputs: { result: expression('steps.record.outputs.result') },
    env: {
      IMAGE: expression(isImage ? 'needs.image.outputs.image' : 'github.sha'),
      APP_URL: expression('vars.APP_URL'),
      ...variables,
    },
    steps: [
      checkout,
      ...(smoke === null ? [] : setUp(node)),
      step('Connect, and keep what runs now', 'connect', {
        env: Object.fromEntries(secrets.map((name) => [name, expression(`secrets.${name}`)])),
      }),
      ...(deployment.cloud === null
        ? [step('Apply the settings of Redis', 'configure', { 'timeout-minutes': redisMinutes })]
        : []),
      ...(migrate === null ? [] : [step('Migrate the database', 'migrate', { env: { MIGRATE: migrate } })]),
      step(isImage ? 'Deploy the image' : 'Build and deploy at Vercel', 'release'),
      step('Check production', 'smoke'),
      ...(smoke === null ? [] : [smokeTests(smoke)]),
      step('Roll back', 'roll-back', {
        if: expression("(failure() || cancelled()) && steps.connect.outcome == 'success'"),
      }),
      step('Record the deployment', 'record', {
        if: expression("always() && steps.connect.outcome == 'success'"),
        env: {
          SMOKE: expression(`steps.${smoke === null ? 'smoke' : 'smoke-tests'}.outcome`),
          ROLLED_BACK: expression('steps.roll-back.outcome'),
        },
      }),
    ],
  };
}

const reportJob = (deployment: Deployment) => ({
  needs: ['test', ...(hasImage(deployment) ? ['image', 'try'] : []), 'deploy'],
  if: expression(`always() && ${isPushed}`),
  'runs-on': machine,
  'timeout-minutes': 5,
  steps: [
    checkout,
    {
      name: 'Say how it ended',
      run: '.github/deploy/report.sh',
      env: {
        TESTS: expression('needs.test.result'),
        ...(hasImage(deployment)
          ? { BUILD: expression('needs.image.result'), TRIAL: expression('needs.try.result') }
          : { BUILD: 'success', TRIAL: 'success', REACHED: 'tested' }),
        DEPLOYMENT: expression('needs.deploy.result'),
        RESULT: expression('needs.deploy.outputs.result'),
        DEPLOY_WEBHOOK: expression('secrets.DEPLOY_WEBHOOK'),
      },
    },
  ],
});
