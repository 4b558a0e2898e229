'use strict';
// Follows the requests of the app's HTTP servers. They show that it was in use, and whether it answered.
const { subscribe } = require('node:diagnostics_channel');
const { clearInterval, setInterval } = require('node:timers');
const { safely, send } = require('./report.cjs');

const everyMs = 250;
const overdueMs = 3000;
/** With more processor time than this, the app is at work: a page that is being compiled doesn't hang. */
const idleMs = everyMs / 10;

function processorMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function watchRequests() {
  subscribe('http.server.request.start', ({ request, response }) => safely(() => follow(request, response)));
}

/** The headers count as the answer, as a stream of events never ends. Nothing announces them, so they are polled. */
function follow(request, response) {
  const isPage = request.headers.accept?.startsWith('text/html') === true;
  let waitedMs = 0;
  let usedMs = processorMs();
  send({ event: 'request' });
  const timer = setInterval(() => {
    const isOverdue = waitedMs >= overdueMs;
    if (processorMs() - usedMs < idleMs) waitedMs += everyMs;
    usedMs = processorMs();
    // A stream of events may send its headers only with its first event.
    const isAnswered = response.headersSent || `${response.getHeader('content-type')}`.startsWith('text/event-stream');
    // A caller that left early may never get an answer. One that left after a long wait has given up.
    if (isAnswered || (response.destroyed && !isOverdue)) {
      clearInterval(timer);
      if (isOverdue) safely(() => send({ event: 'request-overdue', isPage, change: -1 }));
    } else if (!isOverdue && waitedMs >= overdueMs) safely(() => send({ event: 'request-overdue', isPage, change: 1 }));
  }, everyMs).unref();
}

module.exports = { watchRequests };
