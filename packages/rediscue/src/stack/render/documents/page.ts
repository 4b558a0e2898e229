import { page } from '../../../common/text/markdown.ts';

const notice = '<!-- Rendered by `rediscue render docs` from rediscue.yaml. -->';

/** Empty blocks are left out. */
export const renderedPage = (title: string, ...blocks: readonly string[]): string =>
  page([`# ${title}`, notice, ...blocks.filter((block) => block !== '')]);
