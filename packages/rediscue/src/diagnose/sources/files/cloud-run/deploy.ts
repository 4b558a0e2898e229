import { dirname } from 'node:path/posix';
import { mayBeSecretName } from '../../../../common/secrets/index.ts';
import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { isRelevant } from '../shell/index.ts';

export interface CallWord {
  /** Without quotes; variables stay as they are written. */
  text: string;
  place: FilePlace;
}

/** A command with its arguments. */
export interface Call {
  words: CallWord[];
  /** The known values of variables in the command. */
  known: ReadonlyMap<string, string>;
}

const network = /^--(?:vpc-connector|vpc-egress|network|subnet|flags-file)\b/;
const variables = /^--(?:set|update)-env-vars(?:=([\s\S]*))?$/;

/** An option whose value is the next word. */
const takesNext = (option = ''): boolean =>
  /^--?[\w-]+$/.test(option) &&
  !/^--(?:no-|quiet|allow-|async|use-http2|cpu-|session-|execute-|tag-)|^-q$/.test(option);

/** The service that a `gcloud run deploy` with variables of Redis makes; null for any other command. */
export function serviceOf({ words, known }: Call): ObjectOf<'cloud-service'> | null {
  const start = words.findIndex(({ text }, index) => text === 'run' && words[index + 1]?.text === 'deploy');
  const deploy = words[start + 1];
  if (start === -1 || deploy === undefined) return null;
  const options = words.slice(start + 2);
  const filled = (text: string) => text.replace(/\$\{?(\w+)\}?/g, (whole, name: string) => known.get(name) ?? whole);
  const redis = options.flatMap(({ text, place }, index) => {
    const given = variables.exec(text);
    const next = options[index + 1];
    const pairs = given?.[1] === undefined ? given && next : { text: given[1], place };
    return pairs?.text
      ? pairsIn(pairs.text).map(([name, value]) => ({ name, value: filled(value), place: pairs.place }))
      : [];
  });
  const own = redis.filter(isRelevant);
  if (own.length === 0) return null;
  const free = options.filter(
    (_, index) => !takesNext(options[index - 1]?.text) && !options[index]?.text.startsWith('-'),
  );
  const [service, ...unknown] = free;
  const name = filled(service?.text ?? 'the service');
  // A variable may hold any options.
  const mayHaveNetwork =
    unknown.some(({ text }) => text.startsWith('$')) || options.some(({ text }) => network.test(text));
  return {
    kind: 'cloud-service',
    name,
    place: deploy.place,
    data: {
      root: dirname(deploy.place.file),
      variant: null,
      cloud: 'google',
      complete: true,
      region: null,
      redis: own.map((each) => ({ variable: each.name, value: hostOf(each), place: each.place })),
      access: {
        state: mayHaveNetwork ? 'maybe' : 'none',
        connector: null,
        connectorRegion: null,
        network: null,
        egress: null,
        place: deploy.place,
      },
      instances: [],
      secrets: [],
    },
  };
}

/** `A=1,B=2`, or `^@^A=1@B=2` with a separator of its own. */
function pairsIn(text: string): [string, string][] {
  const [, separator = ',', rest = text] = /^\^([^^]+)\^([\s\S]*)$/.exec(text) ?? [];
  return rest.split(separator).flatMap((pair): [string, string][] => {
    const [, name, value] = /^\s*(\w+)=([\s\S]*)$/.exec(pair) ?? [];
    return name === undefined || value === undefined ? [] : [[name, value]];
  });
}

/** The host alone: the rest may be a password. */
function hostOf({ name, value }: { name: string; value: string }): string | null {
  const host = /^(?:rediss?:\/\/(?:[^@/]*@)?)?([\w.-]+)(?::\d+)?(?:\/\d*)?$/.exec(value)?.[1];
  return host === undefined || mayBeSecretName(name) ? null : host;
}
