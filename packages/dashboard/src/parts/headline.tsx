import './headline.css';
import type { ComponentChildren } from 'preact';
import { AgentText } from './agent-text.tsx';
import { type State, StateIcon, tones } from './icon.tsx';
import { Long } from './long.tsx';

interface Headline {
  state: State;
  /** The subject, shown beside the symbol. */
  about: ComponentChildren;
  sentence: string;
  lead: string | null;
  children?: ComponentChildren;
}

/** The state of what a page is about: only something wrong gets a tint. */
export function Headline({ state, about, sentence, lead, children }: Headline) {
  return (
    <div class={`band is-${state}`}>
      <div class="wrap">
        <p class={`state ${tones[state]}`}>
          <StateIcon state={state} />
          {about}
        </p>
        <Long tag="h1" lines={4}>
          <AgentText text={sentence} />
        </Long>
        {lead !== null && (
          <Long tag="p" class="lead" lines={3}>
            <AgentText text={lead} />
          </Long>
        )}
        {children}
      </div>
    </div>
  );
}
