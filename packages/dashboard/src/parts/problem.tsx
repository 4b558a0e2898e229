import { ApiError } from '../live/source.ts';

/** Capitalises an error, which commands print in lower case after their own name. A name stays as it is. */
const sentence = (text: string): string =>
  /^[a-z]+(?:'[a-z]+)? /.test(text) ? `${text.charAt(0).toUpperCase()}${text.slice(1)}` : text;

/** Why something could not be done, in the agent's words. Read aloud at once. */
export const ProblemText = ({ problem }: { problem: Error }) => (
  <div role="alert">
    <p>{problem instanceof ApiError ? sentence(problem.message) : 'The agent doesn’t answer.'}</p>
    {problem instanceof ApiError && problem.hint !== null && <p class="dim">{problem.hint}</p>}
  </div>
);
