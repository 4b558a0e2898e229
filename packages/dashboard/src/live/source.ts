import { recordedAnswer, recordingIn } from './recording.ts';

const recorded = recordingIn(document);

/** The page shows a recording: no agent is asked. */
export const isDemo: boolean = recorded !== null;

/** Why the agent did not do what was asked, in its own words. */
export class ApiError extends Error {
  readonly hint: string | null;
  readonly status: number;
  /** `cli/several-targets` */
  readonly code: string | null;

  constructor(status: number, message: string, hint: string | null, code: string | null = null) {
    super(message);
    this.status = status;
    this.hint = hint;
    this.code = code;
  }
}

/** Asks the agent. Throws an `ApiError`, or a `TypeError` if it doesn't answer. */
export async function ask<T>(path: string, method = 'GET', content?: unknown): Promise<T> {
  if (recorded !== null) return replay(path, method) as T;
  const response = await fetch(`/api/v1/${path}`, {
    method,
    ...(content !== undefined && { body: JSON.stringify(content), headers: { 'content-type': 'application/json' } }),
  });
  const document = await response.json().catch(() => null);
  if (response.ok) return document as T;
  const { message = `The agent answered with status ${response.status}.`, hint, code } = document?.error ?? {};
  throw new ApiError(response.status, message, hint ?? null, code ?? null);
}

function replay(path: string, method: string): unknown {
  const found = method === 'GET' ? recordedAnswer(recorded ?? {}, path) : undefined;
  if (found !== undefined) return found;
  throw new ApiError(
    409,
    'This is a recording: only what was recorded can be shown',
    'Run `rediscue watch` in your project.',
  );
}
