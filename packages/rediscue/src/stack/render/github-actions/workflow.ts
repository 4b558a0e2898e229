import type { Deployment } from '../deployment.ts';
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

/** The pipeline: test, build, try, deploy, and roll back when that fails. */
export function workflowText(deployment: Deployment, commands: Commands): string {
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
      test: testJob(deployment, commands),
      image: imageJob(deployment),
      try: tryJob(deployment),
      deploy: deployJob(deployment, commands),
      report: reportJob,
    },
  };
  return withVersions(yamlText(workflow, 'Rendered by `rediscue render github-actions` from rediscue.yaml.'));
}

const startRedis: Step = { name: 'Start Redis as in production', run: '.github/redis/redis.sh' };

function testJob({ app }: Deployment, { node, unit, integration }: Commands) {
  const setUp: Step[] =
    node === null
      ? []
      : [
          {
            uses: use('actions/setup-node'),
            with: node.versionFile === null ? { 'node-version': 'lts/*' } : { 'node-version-file': node.versionFile },
          },
          { name: 'Install', run: node.install },
        ];
  return {
    'runs-on': machine,
    'timeout-minutes': 20,
    ...(app.variables === undefined ? {} : { env: app.variables }),
    steps: [
      checkout,
      ...setUp,
      startRedis,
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
  const [registry = 'ghcr.io'] = (app.image ?? 'ghcr.io').split('/');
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
const tryJob = (deployment: Deployment) => ({
  needs: 'image',
  if: expression(isPushed),
  'runs-on': machine,
  'timeout-minutes': 10,
  permissions: { contents: 'read', packages: 'read' },
  steps: [
    checkout,
    login(deployment),
    startRedis,
    {
      name: 'Start the image and check it',
      run: '.github/deploy/try.sh',
      env: {
        IMAGE: expression('needs.image.outputs.image'),
        PORT: deployment.app.port ?? 8080,
        NAMES: Object.keys(deployment.app.variables ?? {}).join('|') || 'PORT',
        ...deployment.app.variables,
      },
    },
  ],
});

/** Secrets for the first step only, and variables for all steps. */
const targets = {
  kubernetes: ({ name, sentinels, cloud }: Deployment) => ({
    secrets: ['KUBECONFIG_TEXT'],
    variables: {
      REDIS: name,
      REDIS_SETS: cloud === null ? [name, ...(sentinels > 0 ? [`${name}-sentinel`] : [])].join(' ') : '',
    },
  }),
  compose: () => ({
    secrets: ['DEPLOY_KEY'],
    variables: Object.fromEntries(
      ['DEPLOY_HOST', 'DEPLOY_KNOWN_HOSTS', 'DEPLOY_FOLDER'].map((name) => [name, expression(`vars.${name}`)]),
    ),
  }),
};

function deployJob(deployment: Deployment, { migrate }: Commands) {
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
    needs: ['image', 'try'],
    if: expression("github.ref == 'refs/heads/main'"),
    'runs-on': machine,
    // Five minutes are for the application, and for rolling it back.
    'timeout-minutes': 5 + redisMinutes,
    environment: { name: 'production', url: expression('vars.APP_URL') },
    // One deployment at a time, whatever started it.
    concurrency: { group: 'production', 'cancel-in-progress': false },
    outputs: { result: expression('steps.record.outputs.result') },
    env: { IMAGE: expression('needs.image.outputs.image'), APP_URL: expression('vars.APP_URL'), ...variables },
    steps: [
      checkout,
      step('Connect, and keep what runs now', 'connect', {
        env: Object.fromEntries(secrets.map((name) => [name, expression(`secrets.${name}`)])),
      }),
      ...(deployment.cloud === null
        ? [step('Apply the settings of Redis', 'configure', { 'timeout-minutes': redisMinutes })]
        : []),
      ...(migrate === null ? [] : [step('Migrate the database', 'migrate', { env: { MIGRATE: migrate } })]),
      step('Deploy the image', 'release'),
      step('Check production', 'smoke'),
      step('Roll back', 'roll-back', {
        if: expression("(failure() || cancelled()) && steps.connect.outcome == 'success'"),
      }),
      step('Record the deployment', 'record', {
        if: expression("always() && steps.connect.outcome == 'success'"),
        env: { SMOKE: expression('steps.smoke.outcome'), ROLLED_BACK: expression('steps.roll-back.outcome') },
      }),
    ],
  };
}

const reportJob = {
  needs: ['test', 'image', 'try', 'deploy'],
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
        BUILD: expression('needs.image.result'),
        TRIAL: expression('needs.try.result'),
        DEPLOYMENT: expression('needs.deploy.result'),
        RESULT: expression('needs.deploy.outputs.result'),
        DEPLOY_WEBHOOK: expression('secrets.DEPLOY_WEBHOOK'),
      },
    },
  ],
};
