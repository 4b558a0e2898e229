import { second, time } from './time.ts';

const parts = /(`[^`]+`|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/;

/**
 * Shows a sentence of the agent, with times in the reader's zone, and text between backticks as code. `isExact` adds
 * seconds if the day is known.
 */
export function AgentText({ text, isExact = false }: { text: string; isExact?: boolean }) {
  return (
    <>
      {text.split(parts).map((part, index) => {
        if (index % 2 === 0) return part;
        if (part.startsWith('`')) return <code key={part}>{part.slice(1, -1)}</code>;
        return (
          <time key={part} dateTime={part}>
            {isExact ? second(part) : time(part)}
          </time>
        );
      })}
    </>
  );
}
