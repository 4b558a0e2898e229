'use strict';
// Follows the requests of the app's HTTP servers. They show that it was in use, and how it answered.
const { subscribe } = require('node:diagnostics_channel');
const { clearInterval, setInterval } = require('node:timers');
const { safely, send } = require('./report.cjs');

const everyMs = 250;
/** With more processor time than this, the app is at work: a page that is being compiled doesn't hang. */
const idleMs = everyMs / 10;
/** How long an answer is still looked for after its caller has left. */
const lateMs = 60_000;

/** By response: the requests that have no answer yet. */
const waiting = new Map();
let lastId = 0;
let timer = null;
let usedMs = 0;

function processorMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function watchRequests() {
  subscribe('http.server.request.start', ({ request, response }) => safely(() => follow(request, response)));
  subscribe('http.server.response.finish', ({ response }) => safely(() => reportAnswer(response)));
}

function kindOf({ accept = '' }) {
  if (accept.startsWith('text/event-stream')) return 'stream';
  return accept.startsWith('text/html') ? 'page' : 'other';
}

function follow({ headers }, response) {
  waiting.set(response, { request: ++lastId, closedMs: 0 });
  send({ event: 'request', request: lastId, kind: kindOf(headers) });
  if (timer !== null) return;
  usedMs = processorMs();
  timer = setInterval(() => safely(poll), everyMs).unref();
}

function reportAnswer(response) {
  const request = waiting.get(response)?.request;
  if (waiting.delete(response)) send({ event: 'answer', request, status: Number(response.statusCode) });
}

/** The headers count as the answer, as a stream of events never ends. Nothing announces them, so they are polled. */
function poll() {
  for (const [response, state] of waiting) {
    if (response.destroyed) {
      if (state.closedMs === 0) send({ event: 'request-closed', request: state.request });
      state.closedMs += everyMs;
    }
    // A stream of events may send its headers only with its first event.
    if (response.headersSent || `${response.getHeader('content-type')}`.startsWith('text/event-stream'))
      reportAnswer(response);
    else if (state.closedMs > lateMs) waiting.delete(response);
  }
  if (waiting.size === 0) {
    clearInterval(timer);
    timer = null;
  } else if (processorMs() - usedMs < idleMs) send({ event: 'idle', ms: everyMs });
  usedMs = processorMs();
}

module.exports = { watchRequests };
