import type { Notice } from './notice.ts';

/**
 * A service that delivers notices. Each is a file in `services/`; `npm run docs` puts it into the index. The message is
 * made without sending it, so that it can be checked alone.
 */
export interface Service<Settings = object, Message = unknown> {
  name: string;
  /** Its limits. Each service's file says where they are documented. */
  limits: {
    /** The least time between two messages, in milliseconds. */
    everyMs: number;
  };
  /** It only handles incidents, so a summary would page someone. */
  incidentsOnly?: true;
  /** Each message opens an incident that calls people, and escalates until it is resolved. */
  pages?: true;
  /** An incident that is open is sent again after this time: the service takes silence for its end. */
  repeatMs?: number;
  /** `before` is the last notice that it got of the same incident. */
  message(notice: Notice, before: Notice | null): Message;
  send(message: Message, settings: Settings, sending: SendOptions): Promise<Delivery>;
}

export interface SendOptions {
  now: number;
  signal: AbortSignal;
}

/** Whether it arrived, as far as the service says. `waitMs`: it wants no other message before. */
export type Delivery = { ok: true; waitMs?: number } | Refusal;

export interface Refusal {
  ok: false;
  /** A clause without secrets: `the connection was refused`. */
  why: string;
  /** Whether the same message may arrive later: not with a wrong key. */
  mayRetry: boolean;
  /** Other settings for the next try of this message, where a part of it has arrived. */
  retryWith?: object;
  waitMs?: number;
}

export const defineService = <Settings, Message>(service: Service<Settings, Message>): Service<Settings, Message> =>
  service;
