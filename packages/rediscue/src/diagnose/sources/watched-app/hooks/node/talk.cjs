'use strict';
// Pairs the commands of one connection with their replies.
const { setTimeout } = require('node:timers');
const { callOf } = require('./clients.cjs');
const { framesOf, safely, send, stackOf } = require('./report.cjs');
const { RespReader } = require('./resp.cjs');

const withSubcommand = new Set(
  'ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB SCRIPT SENTINEL SLOWLOG XGROUP XINFO'.split(
    ' ',
  ),
);
const subscription = /^[PS]?(?:UN)?SUBSCRIBE$/;
const maxWaiting = 1_000_000;
const maxRefusalsPerFlush = 20;
const flushMs = 250;

/** Those with replies that are counted and not yet reported. */
const unflushed = new Set();
let hasTimer = false;
function flushAll() {
  hasTimer = false;
  for (const talk of unflushed) safely(() => talk.flush());
}
process.on('exit', flushAll);

class Talk {
  constructor(connection, client) {
    this.connection = connection;
    this.client = client;
    this.commands = new RespReader(
      (value) => this.onCommand(value),
      ({ words }) => words.length < 2 || /^(?:AUTH|HELLO)$/i.test(words[0]),
    );
    this.replies = new RespReader(
      (value) => this.onReply(value),
      ({ type, words }) => words.length === 0 && ('-!>'.includes(type) || (type === '*' && this.hasSubscribed)),
    );
    /** The commands without a reply begin at `next`. */
    this.waiting = [];
    this.next = 0;
    /** For each command whose last reply was good: how many more there were since it was reported. */
    this.counts = new Map();
    this.refusals = 0;
    this.hasSent = false;
    this.hasReply = false;
    this.hasSubscribed = false;
    /** Replies can no longer be paired with commands. */
    this.isLost = false;
  }

  write(bytes) {
    if (!this.isLost && !this.commands.feed(bytes)) this.isLost = true;
  }

  read(bytes) {
    if (this.isLost || this.replies.feed(bytes)) return;
    this.isLost = true;
    if (this.hasReply || !this.hasSent) return;
    if (bytes[0] === 0x15 || bytes[0] === 0x16) this.send('not-resp', { looksLike: 'tls' });
    else this.send('not-resp', { looksLike: bytes.toString('latin1', 0, 5) === 'HTTP/' ? 'http' : 'other' });
  }

  /** Whether it has sent commands and never got a reply. */
  isWaiting() {
    return this.hasSent && !this.hasReply;
  }

  unanswered() {
    return this.isLost ? undefined : this.waiting[this.next]?.command;
  }

  onCommand({ words, length }) {
    const [word = '', first = ''] = words;
    const name = /^[a-z][\w.-]{0,39}$/i.test(word) ? word.toUpperCase() : 'UNKNOWN';
    const hasSubcommand = withSubcommand.has(name) && /^[a-z][\w-]{0,39}$/i.test(first);
    const command = hasSubcommand ? `${name} ${first.toUpperCase()}` : name;
    if (!this.hasSent) this.send('sent', { command });
    this.hasSent = true;
    if (name === 'AUTH' && length > 1)
      this.send('login', length > 2 ? { user: first, password: words[2] } : { password: first });
    if (name === 'HELLO') {
      const at = words.findIndex((each) => each.toUpperCase() === 'AUTH');
      if (at !== -1 && words.length > at + 2) this.send('login', { user: words[at + 1], password: words[at + 2] });
    }
    if (name === 'SELECT' && /^-?\d{1,9}$/.test(first)) this.send('select', { database: Number(first) });
    const isSubscription = subscription.test(name);
    this.hasSubscribed ||= isSubscription;
    // Each channel is confirmed by itself.
    const confirmations = isSubscription ? Math.max(1, length - 1) : 0;
    this.waiting.push({ command, confirmations, trace: this.client && callOf(this.client, name, first) });
    if (command === 'CLIENT REPLY' || this.waiting.length > maxWaiting) this.isLost = true;
  }

  onReply({ type, length, words: [word = ''] }) {
    this.hasReply = true;
    const call = this.waiting[this.next];
    const kind = type === '>' || type === '*' ? word.toUpperCase() : '';
    if (type === '>' || subscription.test(kind) || /^[PS]?MESSAGE$/.test(kind)) {
      if (call?.command !== kind || --call.confirmations > 0) return;
    }
    if (call !== undefined && ++this.next * 2 >= this.waiting.length) {
      this.waiting = this.waiting.slice(this.next);
      this.next = 0;
    }
    if (type === '-' || type === '!') this.onRefusal(call, word);
    else if (call?.command === 'SENTINEL GET-MASTER-ADDR-BY-NAME' && (type === '_' || length === -1))
      this.onRefusal(call, 'ERR No such master with that name');
    else if (call !== undefined) this.onGoodReply(call.command);
  }

  onGoodReply(command) {
    const count = this.counts.get(command);
    this.counts.set(command, count === undefined ? 0 : count + 1);
    if (count === undefined) this.send('replied', { command });
    else this.flushSoon();
  }

  onRefusal(call, reply) {
    // Earlier good replies must not arrive later: they would seem to have healed it.
    const wasGood = this.counts.has(call?.command);
    if (wasGood) this.flush();
    this.counts.delete(call?.command);
    this.flushSoon();
    if (++this.refusals > maxRefusalsPerFlush && call?.command === this.lastRefused && !wasGood) return;
    this.lastRefused = call?.command;
    const stack = call?.trace && stackOf(framesOf(call.trace));
    this.send('refused', { command: call?.command, reply: reply.slice(0, 300), stack });
  }

  flushSoon() {
    unflushed.add(this);
    if (!hasTimer) setTimeout(flushAll, flushMs).unref();
    hasTimer = true;
  }

  flush() {
    unflushed.delete(this);
    this.refusals = 0;
    for (const [command, count] of this.counts) {
      if (count > 0) this.send('replied', { command, count });
      this.counts.set(command, 0);
    }
  }

  send(event, details) {
    send({ event, connection: this.connection, ...details });
  }
}

module.exports = { Talk };
