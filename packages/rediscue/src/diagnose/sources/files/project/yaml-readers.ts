// Readers over YAML, together, so that its parser is loaded once.
import { circleciReader } from '../circleci/index.ts';
import { composeReader } from '../compose/index.ts';
import { githubActionsReader } from '../github-actions/index.ts';
import { gitlabCiReader } from '../gitlab-ci/index.ts';
import { grafanaReader } from '../grafana/index.ts';
import { helmReader } from '../helm/index.ts';
import { kubernetesReader } from '../kubernetes/index.ts';
import type { Reader } from '../reading.ts';
import { springReader } from '../spring/index.ts';
import { travisReader } from '../travis/index.ts';
import { yamlReader } from '../yaml/index.ts';

export const yamlReaders: readonly Reader[] = [
  circleciReader,
  composeReader,
  githubActionsReader,
  gitlabCiReader,
  grafanaReader,
  helmReader,
  kubernetesReader,
  springReader,
  travisReader,
  yamlReader,
];
