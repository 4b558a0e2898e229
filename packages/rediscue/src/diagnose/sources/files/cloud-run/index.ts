import { basename } from 'node:path/posix';
import { isForeign } from '../path-kinds.ts';
import type { Files, Reader } from '../reading.ts';
import { linesOf } from '../settings/index.ts';
import { callsOf, literalOf } from '../shell/index.ts';
import { parseYaml } from '../spring/yaml-format.ts';
import { type Call, type CallWord, serviceOf } from './deploy.ts';

const isPipeline = (path: string): boolean =>
  /^cloudbuild[^/]*\.ya?ml$/.test(basename(path)) || /^\.github\/workflows\/[^/]+\.ya?ml$/.test(path);

/** How a project gives a Cloud Run service its network, beside the command that deploys it. */
const givesNetwork =
  /vpc-access|vpc_access|--vpc-connector|--vpc-egress|network-interfaces|google_vpc_access_connector/;
const mayGiveNetwork = /\.(?:ya?ml|sh|bash|tf|md|json)$|(?:^|\/)Makefile$/;

/** Services that `gcloud` deploys to Cloud Run, from pipelines and scripts. */
export const cloudRunReader: Reader = {
  id: 'cloud-run',
  detect: (path) => (isPipeline(path) || /\.(?:sh|bash)$/.test(path)) && !isForeign(path),
  read(paths, files) {
    const services = paths.flatMap((path) => {
      const text = files.text(path);
      if (!text || !/\bdeploy\b/.test(text) || !/redis|valkey/i.test(text)) return [];
      return callsIn(path, text).flatMap((call) => serviceOf(call) ?? []);
    });
    const isGiven = services.length > 0 && hasNetwork(files);
    return { objects: isGiven ? [] : services, problems: [] };
  },
};

const hasNetwork = (files: Files): boolean =>
  files.paths.some((path) => mayGiveNetwork.test(path) && givesNetwork.test(files.text(path) ?? ''));

const callsIn = (path: string, text: string): Call[] =>
  isPipeline(path) ? callsOfPipeline(path, text) : callsOfScript(text, (line) => ({ file: path, line }));

function callsOfScript(text: string, place: (line: number) => CallWord['place']): Call[] {
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  const calls = callsOf(text);
  const known = new Map(
    calls.flatMap(({ assignments }) =>
      assignments.flatMap(({ name, value }): [string, string][] => {
        const literal = literalOf(value);
        return literal === null ? [] : [[name, literal]];
      }),
    ),
  );
  return calls.map(({ words }) => ({
    words: words.map((word) => ({
      text: literalOf(word) ?? text.slice(word.from, word.to).replace(/["']/g, ''),
      place: place(lineAt(word.from)),
    })),
    known,
  }));
}

type Step = Map<string, CallWord>;

/** Steps of Cloud Build and of GitHub Actions: a list of arguments, a script, or Google's own action. */
function callsOfPipeline(path: string, text: string): Call[] {
  const lines = linesOf(path, text);
  const steps = new Map<string, Step>();
  const substitutions = new Map<string, string>();
  for (const { key, value, at } of parseYaml(text).documents.flat()) {
    const [, step, field] = /^((?:jobs\..+?\.)?steps\[\d+\])\.(.+)$/.exec(key) ?? [];
    const own = steps.get(step ?? '') ?? new Map();
    if (step !== undefined && field !== undefined)
      steps.set(step, own.set(field, { text: value, place: lines.at(at) }));
    else if (key.startsWith('substitutions.')) substitutions.set(key.slice('substitutions.'.length), value);
  }
  return [...steps.values()].flatMap((step) =>
    callsOfStep(step).map(({ words, known }) => ({ words, known: new Map([...substitutions, ...known]) })),
  );
}

function callsOfStep(step: Step): Call[] {
  const words = [...step].flatMap(([field, word]) => (/^args(?:\[\d+\])?$/.test(field) ? [word] : []));
  if (step.get('uses')?.text.startsWith('google-github-actions/deploy-cloudrun')) return [callOfAction(step)];
  const script =
    step.get('run') ?? step.get('script') ?? words.find(({ text }) => /\s/.test(text) && /\bgcloud\b/.test(text));
  return script ? callsOfScript(script.text, () => script.place) : [{ words, known: new Map() }];
}

/** https://github.com/google-github-actions/deploy-cloudrun */
function callOfAction(step: Step): Call {
  const start = step.get('uses') as CallWord;
  const word = (text: string, place = start.place) => ({ text, place });
  const variables = step.get('with.env_vars');
  const flags = step.get('with.flags');
  return {
    words: [
      ...['run', 'deploy', step.get('with.service')?.text ?? 'the service'].map((text) => word(text)),
      ...(variables?.text.split(/[\n,]/) ?? []).map((each) => word(`--set-env-vars=${each.trim()}`, variables?.place)),
      ...(flags?.text.split(/\s+/) ?? []).map((each) => word(each, flags?.place)),
    ],
    known: new Map(),
  };
}
