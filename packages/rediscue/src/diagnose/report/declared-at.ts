import { addressText } from '../../common/network/address.ts';
import { plural } from '../../common/text/layout.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import type { FactData, FilePlace } from '../../facts/index.ts';
import { writtenAt } from '../../facts/targets/source-name.ts';
import type { Report, RootCause } from './contract.ts';
import { filesToEdit } from './same-cause.ts';
import { observedIn } from './text/watched.ts';

type Source = FactData<'target'>['sources'][number];

/** The places that set a target's address, the winning one first. */
export const sourcesOf = (report: Report, target: string | null): Source[] => factOf(report, target)?.sources ?? [];

const factOf = ({ evidence }: Report, target: string | null): Partial<FactData<'target'>> | undefined =>
  evidence.find((entry) => entry.probe === 'target' && entry.target === target)?.data as
    | Partial<FactData<'target'>>
    | undefined;

/** The app is configured to run without this target, so nothing depends on whether it works. */
export const isSwitchedOff = ({ evidence }: Report, target: string): boolean =>
  evidence.some(
    ({ probe, target: of, data }) =>
      probe === 'target' &&
      of === target &&
      (data as Partial<FactData<'target'>> | null)?.problems?.some(({ kind }) => kind === 'disabled'),
  );

/** `.env, line 1` */
export const inWords = ({ file, line }: FilePlace): string => (line === undefined ? file : `${file}, line ${line}`);

/** `Set in .env, line 1: REDIS_URL=redis://cache:6379`; the value only where it is a whole URL. */
export function setIn(report: Report, root: RootCause): string | null {
  const [first, ...more] = root.where;
  const sources = sourcesOf(report, root.target).flatMap((each) => (each.urlVariable ? [writtenAt(each), each] : each));
  // The lines of a watched app's clients are shown above, and the setting isn't.
  const isOnlyClient = sources[0]?.kind === 'environment' && observedIn(report) !== undefined;
  if (first === undefined || (isOnlyClient && !showsValue(root.summary, first.file))) {
    const [source] = sources;
    const isOfAddress = /^(?:network|tls|auth|config)\//.test(root.code);
    // The sentence may name the variable itself, or another one that matters more.
    if (sources.some(({ name }) => name !== null && showsValue(root.summary, name))) return null;
    return isOfAddress && source?.kind === 'environment' ? `Set in the environment${settingText(source, root)}` : null;
  }
  // The sentence may name the place itself.
  const isWhole = first.line === undefined || first.line === 1;
  if (showsValue(root.summary, isWhole ? first.file : `${first.file}:`)) return null;
  const source = sources.find(({ place }) => place?.file === first.file && place.line === first.line);
  if (source?.implicit) {
    const text = source.implicit === 'name' ? fixedText(source, factOf(report, root.target)) : '';
    return `${text === '' ? 'In' : 'Set in'} ${inWords(first)}${text}`;
  }
  // A question about the port is about the port's line, if the host has another.
  const port = root.question && source?.part === 'host' ? sources.find(({ part }) => part === 'port') : undefined;
  if (port?.place && !port.implicit) return `Set in ${inWords(port.place)}${settingText(port, root)}`;
  if (source) return `Set in ${inWords(first)}${settingText(source, root)}`;
  // The step names the line to change.
  if (filesToEdit(root).includes(first.file)) return null;
  return `See ${inWords(first)}${more.length === 0 ? '' : ` (and ${plural(more.length, 'more place')})`}`;
}

/** A value that is hard-coded has no name: `: localhost:6379`. */
function fixedText({ part }: Source, { addresses = [] }: Partial<FactData<'target'>> = {}): string {
  const [address, ...more] = addresses;
  if (!address || more.length > 0) return '';
  if (part === undefined) return `: ${addressText(address)}`;
  return part === 'host' || part === 'port' ? `: ${address[part]}` : '';
}

function settingText({ name, part }: Source, { target }: RootCause): string {
  if (name === null) return '';
  // REDIS_HOST holds a part of the target alone.
  const isUrl = part === undefined && /^\w*(?:UR[IL]|DSN)\w*$/i.test(name);
  return isUrl && target !== null ? `: ${name}=${target}` : `: ${name}`;
}
