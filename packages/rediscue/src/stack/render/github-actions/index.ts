import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectionVariables } from '../../connect/environment.ts';
import { compose } from '../compose/index.ts';
import type { Deployment } from '../deployment.ts';
import { renderErrors } from '../errors.ts';
import type { Format, RenderedFile } from '../format.ts';
import { inProduction, proxyUrl } from '../reach.ts';
import { serverContainers } from '../server/containers.ts';
import { proxyContainers } from '../server/proxy.ts';
import { commandsOf } from './commands.ts';
import { workflowText } from './workflow.ts';

/** Beside this file in a checkout, and beside the program in the published package. */
const script = (name: string, path: string): RenderedFile => ({
  path,
  text: readFileSync(join(import.meta.dirname, name), 'utf8'),
  executable: true,
});

/** The same stack on the machine that runs the tests. Its passwords are created there, for that run only. */
function redisForTests(deployment: Deployment): RenderedFile[] {
  const here = asSeen(deployment);
  const reach = inProduction(here);
  const lines = (all: readonly string[]) => `${all.join('\n')}\n`;
  return [
    ...compose.render(here).files.filter(({ secret, path }) => !secret && path !== 'restart.sh'),
    // Servers announce the names of their containers, so these have to resolve.
    {
      path: 'hosts',
      text: lines([...serverContainers(here), ...proxyContainers(here)].map(({ name }) => `127.0.0.1 ${name}`)),
    },
    { path: 'variables', text: lines(reach === null ? [] : connectionVariables(reach)) },
  ];
}

/** The first server starts as the primary. A client for one server can't use a cluster, so that has no URL. */
function urlForTests(deployment: Deployment): string | null {
  const here = asSeen(deployment);
  if (here.topology === 'cluster' || here.app.variables?.REDIS_URL !== undefined) return null;
  if (here.proxy) return proxyUrl(here);
  const first = inProduction({ ...here, topology: 'standalone' })?.entryPoints[0];
  return first === undefined ? null : `${here.tls ? 'rediss' : 'redis'}://${first.host}:${first.port}`;
}

/** A cloud provider has one address for clients, and always TLS. */
function asSeen(deployment: Deployment): Deployment {
  const onCompose = {
    ...deployment,
    monitoring: false,
    agent: null,
    runner: 'compose' as const,
    app: { ...deployment.app, runsOn: 'compose' as const },
  };
  if (deployment.cloud === null) return onCompose;
  const managed = { ...onCompose, cloud: null, tls: true };
  return deployment.topology === 'cluster'
    ? managed
    : { ...managed, topology: 'standalone', replicas: 0, sentinels: 0, quorum: 0 };
}

export const githubActions: Format = {
  name: 'github-actions',
  what: 'A GitHub workflow that tests, builds, deploys and rolls back your application',
  folder: '.github',
  render: (deployment) => {
    const { runsOn = 'kubernetes' } = deployment.app;
    if (runsOn === 'vercel' && deployment.app.commands?.migrate !== undefined)
      throw renderErrors.cannotRender({
        setting: 'stack.deploy.app.commands.migrate',
        why: 'Vercel has no image to run it in',
        right: "Move it to your project's build command.",
      });
    if (runsOn !== 'vercel' && deployment.project.files().kind('Dockerfile') !== 'file')
      throw renderErrors.cannotRender({
        setting: 'Dockerfile',
        why: 'the project has none, so no image can be built',
        right: 'Add one, or set stack.deploy.app.runsOn to vercel. Then render again.',
      });
    return {
      files: [
        {
          path: 'workflows/deliver.yml',
          text: workflowText(deployment, commandsOf(deployment), urlForTests(deployment)),
        },
        script('deployment.sh', 'deploy/deploy.sh'),
        script(`${runsOn}.sh`, 'deploy/place.sh'),
        ...(runsOn === 'vercel' ? [] : [script('try.sh', 'deploy/try.sh')]),
        script('report.sh', 'deploy/report.sh'),
        script('redis.sh', 'redis/redis.sh'),
        ...redisForTests(deployment).map((file) => ({ ...file, path: `redis/${file.path}` })),
      ],
      byHand: byHand(deployment),
      next: ['git add .github', 'git commit --message "Deliver by pipeline"'],
    };
  },
};

const accounts = {
  kubernetes: 'the secret KUBECONFIG_TEXT: a kubeconfig whose account may change the application and the stack',
  compose:
    'the secret DEPLOY_KEY (an SSH key), and the variables DEPLOY_HOST (user@server), DEPLOY_KNOWN_HOSTS and ' +
    'DEPLOY_FOLDER',
  vercel: 'the secret VERCEL_TOKEN, and the variables VERCEL_ORG_ID and VERCEL_PROJECT_ID',
};

function byHand({ app, cloud, project }: Deployment): string[] {
  const { runsOn = 'kubernetes', name = 'app', image } = app;
  // The workflow runs restart.sh, which a folder of Rediscue 0.1.0 doesn't have.
  const isRendered = runsOn === 'compose' && project.files().kind('deploy/compose') !== null;
  const missing = isRendered ? 'deploy/compose/restart.sh' : `deploy/${runsOn}`;
  const isOwnRegistry = image !== undefined && !image.startsWith('ghcr.io/');
  return [
    'Create the environment `production` in the settings of the repository, and say who must approve.',
    `Give it the variable APP_URL (where people reach the application) and ${accounts[runsOn]}.`,
    'Set the secret DEPLOY_WEBHOOK to the webhook of your chat. It gets the result of each deployment.',
    ...(isOwnRegistry ? ['Set the variable REGISTRY_USERNAME and the secret REGISTRY_PASSWORD.'] : []),
    {
      kubernetes: `The application has to be a Deployment \`${name}\` with a container \`${name}\`.`,
      compose: 'Log in to the registry on your server: docker login',
      vercel: 'At Vercel, set REDIS_URL, deploy once, and turn off its own deployments of the branch main.',
    }[runsOn],
    ...(runsOn === 'compose' && project.files().kind('compose.production.yaml') === null
      ? ['Commit compose.production.yaml too: rediscue render env']
      : []),
    ...(cloud === null && project.files().kind(missing) === null
      ? [`Commit ${missing} too: rediscue render ${runsOn}`]
      : []),
  ];
}
