import type { ComponentChildren } from 'preact';
import { ApiError } from '../live/source.ts';
import type { LoadedDocument } from '../live/use-document.ts';

/** A page made of one document: while the agent is away, the last one stays, greyed. */
export function Page<T>({
  loaded,
  children,
}: {
  loaded: LoadedDocument<T>;
  children: (document: T) => ComponentChildren;
}) {
  const { document, problem } = loaded;
  if (document === null && problem === null) return <main class="wrap page" aria-busy="true" />;
  // A proxy answers in place of an agent that is away, but not with one of the agent's codes.
  const isRefused = problem instanceof ApiError && problem.code !== null;
  if (document !== null && !isRefused) return <main class={problem ? 'stale' : undefined}>{children(document)}</main>;
  return (
    <main>
      <div class="band is-unknown">
        <div class="wrap">
          <h1>{problem instanceof ApiError ? problem.message : "This page needs the agent, which doesn't answer"}</h1>
          {problem instanceof ApiError && problem.hint !== null && <p class="lead">{problem.hint}</p>}
        </div>
      </div>
    </main>
  );
}
