import { clean } from '../../common/text/layout.ts';
import { code, escapedPart, list, page } from '../../common/text/markdown.ts';
import type { IncidentStory } from '../history/contract.ts';
import type { FollowUp, Section } from './contract.ts';

interface Content {
  title: string;
  /** `cache, incident 3f9a01c2` */
  about: string;
  opened: string;
  sections: readonly Section[];
  followUps: readonly FollowUp[];
  timeline: IncidentStory['timeline'];
}

const maxTimelineEntries = 60;

/** One page, with times in UTC. Nothing in a text of others becomes a link, a mention or a heading. */
export function markdownOf({ title, about, opened, sections, followUps, timeline }: Content): string {
  const say = (text: string) => prose(text, opened);
  const left = timeline.length - maxTimelineEntries;
  const blocks = [
    `# ${say(title)}`,
    `${say(about)}, ${opened.slice(0, 10)}. All times are UTC.`,
    ...sections.flatMap((section) => [`## ${say(section.title)}`, list(...section.lines.map(say))]),
    ...(followUps.length === 0
      ? []
      : ['## Follow-up', list(...followUps.map((each) => `${tick(each)} ${task(each, say)}`))]),
    '## Timeline',
    list(
      ...timeline.slice(0, maxTimelineEntries).map(({ at, says, more }) => {
        const [when, what, detail] = [clock(at, opened), say(says), more === null ? '' : ` (${say(aside(more))})`];
        return `${when} ${what}${detail}`;
      }),
      ...(left > 0 ? [`${left} more`] : []),
    ),
  ];
  return page(blocks);
}

/** Between brackets, no sentence begins. */
export const aside = (text: string): string =>
  text.replace(/\.$/, '').replace(/^(?:It|The|Note|Change)\b/, (word) => word.toLowerCase());

const tick = ({ done }: FollowUp): string => (done === null ? '[ ]' : '[x]');

function task({ what, command, who, due, doneBy }: FollowUp, say: (text: string) => string): string {
  const end = doneBy === null ? `${who === null ? '' : `${say(who)}, `}until ${due}` : `done by ${say(doneBy)}`;
  return `${say(what)}${command === null ? '' : `: ${code(command)}`} (${end})`;
}

/** `03:04:18`, with its date where that is another day. */
function clock(at: string, opened: string): string {
  const time = at.slice(11, 19);
  return at.slice(0, 10) === opened.slice(0, 10) ? time : `${at.slice(0, 10)} ${time}`;
}

/** Times, commands between backticks, and what a code host would turn into a link or a mention. */
const special = new RegExp(
  '(`[^`]+`|\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z|' +
    '[^\\s()]*(?:@|://|\\bwww\\.|(?:#|!|&|\\$|GH-)\\d|[~%^]\\w)[^\\s()]*[^\\s().,;:!?\'"])',
);

export function prose(text: string, opened: string): string {
  const parts = clean(text).split(special);
  const said = parts.map((part, index) => {
    if (index % 2 === 0) return escapedPart(part);
    if (part.startsWith('`')) return code(part.slice(1, -1));
    return /^\d{4}-.*Z$/.test(part) ? clock(part, opened) : code(part);
  });
  // At the beginning of a line, these would make a list or a heading.
  return said
    .join('')
    .replace(/^(\d+)([.)])(?=\s)/, '$1\\$2')
    .replace(/^[-+=]/, '\\$&');
}
