import { expect, test } from 'vitest';
import { type AnswerFacts, Answers } from './answers.ts';

/** Words: a status answers a new request, `=200` the last one; `4s` is idle time; a command is replied to. */
function after(story: string): AnswerFacts {
  const answers = new Answers();
  let [nowMs, request] = [0, 0];
  for (const word of story.replace(/(?<!=)\b\d{3}\b/g, 'other =$&').split(' ')) {
    nowMs += 1;
    if (word === 'page' || word === 'stream' || word === 'other')
      answers.add(1, { event: 'request', request: ++request, kind: word }, nowMs);
    else if (word.startsWith('=')) answers.add(1, { event: 'answer', request, status: Number(word.slice(1)) }, nowMs);
    else if (word === 'left' || word === 'dropped')
      answers.add(1, { event: 'request-closed', request, isDropped: word === 'dropped' }, nowMs);
    else if (word === 'exit') answers.abandon(1, nowMs);
    else if (word.endsWith('s')) {
      const ms = Number.parseInt(word, 10) * 1000;
      nowMs += ms;
      answers.addIdleTime(ms, nowMs);
    } else answers.add(1, { event: 'replied', connection: 1, command: word }, nowMs);
  }
  return answers.result();
}

test.each([
  ['GET 200 101 302 404 429 501', []],
  ['500 GET 200', [500]],
  ['503 GET', []],
  ['GET 503 60s 502 200', []],
  ['GET 200 503 2s 200', []],
  ['GET 503 503 404', [503]],
  ['GET 200 60s 503 200', [503]],
  ['GET 503 200 1s 503 200 1s 503 200', [503]],
  ['GET 200 503 7s 200 503 7s 200 503 7s 200 200', []],
  ['other dropped', [null]],
  ['other left =500', []],
  ['200 other 4s left =500', []],
])('the failed requests of "%s"', (story, statuses) => {
  expect(after(story).failedRequests?.map(({ status }) => status) ?? []).toEqual(statuses);
});

test.each([
  ['other 4s', 1],
  ['other 2s other 2s', 1],
  ['page 2s', 0],
  ['200 page 4s left', 1],
  ['page left 4s', 0],
  ['page exit 4s', 0],
  ['page 4s =200', 0],
  ['stream 9s', 0],
  ['other SUBSCRIBE 9s', 0],
  ['200 other 2s other 4s', 2],
  ['SUBSCRIBE 200 other 2s other 4s', 0],
  ['SUBSCRIBE 200 other 4s left other 4s left', 2],
  ['other BRPOP 4s', 0],
  ['BRPOP other BRPOP 4s', 1],
  ['stream other 4s', 1],
  ['200 other 2s left other 2s left other 2s left =500', 3],
  ['other 2s left other 2s left other 2s left 200', 0],
  ['200 other other other 9s', 0],
  ['other 2s other 4s 200', 0],
  ['other 9s =200 other 2s other 4s', 0],
])('the hanging requests of "%s"', (story, count) => {
  expect(after(story).hangingRequests ?? 0).toBe(count);
});
