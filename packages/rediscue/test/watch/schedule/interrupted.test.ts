import { describe, expect, it } from 'vitest';
import { Agent, berlin, day, hour, minute } from './timed-agent.fixture.ts';

describe('an agent that was killed', () => {
  it('tries again what it was doing, and knows that it failed', async () => {
    const agent = new Agent({ backup: '02:00', verify: '02:00' }, '2026-12-21T00:59Z');
    await agent.start();
    await agent.clock.pass(5 * minute);
    agent.kill();
    await agent.clock.pass(minute);
    await agent.start();
    expect(agent.headlines).toEqual(['The backup failed: `rediscue watch` was stopped.']);
    await agent.clock.pass(hour);
    expect(agent.headlines).toEqual([]);
    const planned = '2026-12-21 02:00';
    expect(agent.outcomes).toEqual([
      ['backup', planned, planned, 'failed'],
      // It waited for the backup when the agent was killed.
      ['verify', planned, '2026-12-21 02:05', 'succeeded'],
      ['backup', planned, '2026-12-21 02:15', 'succeeded'],
    ]);
  });

  it('knows of a failed backup before its schedule starts again', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-21T00:59Z');
    agent.result = () => ({ ok: false, summary: 'The disk is full.' });
    await agent.start();
    await agent.clock.pass(12 * minute);
    agent.kill();
    await agent.load();
    await agent.clock.pass(day);
    expect(agent.headlines).toEqual(['The backup failed: The disk is full.']);
    expect(agent.begun).toHaveLength(1);
  });

  it('does not try for ever what kills it', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-21T00:59Z');
    await agent.start();
    for (let kills = 0; kills < 10; kills++) {
      await agent.clock.pass(2 * hour + 9 * minute);
      agent.kill();
      await agent.start();
    }
    expect(agent.memory.all.length).toBeLessThanOrEqual(4);
  });

  it('says what it missed, and makes up for it once', async () => {
    const agent = new Agent({ backup: '02:00', verify: 'sunday 04:00' }, '2026-12-18T12:00Z');
    await agent.start();
    await agent.clock.pass(hour);
    agent.kill();
    await agent.clock.pass(3 * day);
    await agent.start();
    expect(agent.scheduler.problems()).toMatchObject([
      {
        headline: "The backup of 2026-12-19 01:00 UTC didn't run: `rediscue watch` was stopped.",
        since: Date.parse('2026-12-19T01:00Z'),
        cause: 'backup/stale',
        next: 'It runs now instead.',
      },
      { task: 'verify', cause: 'backup/unverified' },
    ]);
    await agent.clock.pass(hour);
    expect(agent.headlines).toEqual([]);
    expect(agent.outcomes.map(([name, planned, , outcome]) => [name, planned, outcome])).toEqual([
      ['backup', '2026-12-21 02:00', 'missed'],
      ['verify', '2026-12-20 04:00', 'missed'],
      ['backup', '2026-12-21 02:00', 'succeeded'],
      ['verify', '2026-12-20 04:00', 'succeeded'],
    ]);
  });

  it('has missed nothing of a schedule that is new, or was changed', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-18T12:00Z');
    await agent.start();
    agent.kill();
    await agent.clock.pass(3 * day);
    await agent.start({ backup: '03:00', verify: '04:00', timeZone: berlin });
    await agent.clock.pass(hour);
    expect(agent.headlines).toEqual([]);
    expect(agent.outcomes).toEqual([]);
  });
});

it('stops what runs when the agent stops, and goes on after the next start', async () => {
  const agent = new Agent({ backup: '02:00', verify: '02:00' }, '2026-12-21T00:59Z');
  await agent.start();
  await agent.clock.pass(5 * minute);
  await agent.scheduler.stop();
  expect(agent.running.size).toBe(0);
  await agent.clock.pass(day / 2);
  expect(agent.outcomes).toEqual([['backup', '2026-12-21 02:00', '2026-12-21 02:00', 'failed']]);
  await agent.start();
  await agent.clock.pass(hour);
  expect(agent.outcomes.slice(1).map(([name, , , outcome]) => [name, outcome])).toEqual([
    ['backup', 'succeeded'],
    ['verify', 'succeeded'],
  ]);
});

describe('a machine that sleeps', () => {
  it('makes up for what it missed', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-21T20:00Z');
    await agent.start();
    await agent.clock.pass(minute);
    agent.clock.jump(12 * hour);
    await agent.clock.pass(minute);
    const why = 'the machine slept, or its clock was changed';
    expect(agent.headlines).toEqual([`The backup of 2026-12-22 01:00 UTC didn't run: ${why}.`]);
    await agent.clock.pass(hour);
    expect(agent.headlines).toEqual([]);
    expect(agent.begun).toHaveLength(1);
  });

  it('waits for the next time when that is near', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-21T20:00Z');
    await agent.start();
    await agent.clock.pass(minute);
    agent.clock.jump(day + 4.5 * hour);
    await agent.clock.pass(minute);
    expect(agent.scheduler.problems()).toMatchObject([{ next: 'It runs at 2026-12-23 01:00 UTC.' }]);
    await agent.clock.pass(day / 2);
    expect(agent.begun).toEqual(['backup 2026-12-23 02:00']);
  });
});

describe('a clock that jumps', () => {
  const jumps = [-1, -hour, -1.4 * hour, -11 * hour, -day, -3.2 * day];
  it.each([
    ['02:00', day],
    ['every 1h', hour],
    ['every 36h', 1.5 * day],
  ])('back starts nothing twice, and leaves nothing out: %s', async (at, usual) => {
    for (const jump of jumps) {
      const agent = new Agent({ backup: at }, '2026-12-18T12:00Z');
      agent.takesMs = minute;
      await agent.start();
      await agent.clock.pass(usual * 2.3);
      const before = agent.memory.all.map(({ started }) => Number(started));
      agent.clock.jump(jump);
      await agent.clock.pass(usual * 4);
      const after = agent.memory.all.slice(before.length).map(({ started }) => Number(started) - jump);
      // By a clock that never jumped.
      const starts = [...before, ...after];
      const distances = starts.slice(1).map((start, index) => (start - Number(starts[index])) / usual);
      expect(after.length).toBeGreaterThanOrEqual(3);
      expect(Math.min(...distances)).toBeGreaterThanOrEqual(0.49);
      expect(Math.max(...distances)).toBeLessThanOrEqual(1.51);
      expect(agent.outcomes.every(([, , , outcome]) => outcome === 'succeeded')).toBe(true);
    }
  });

  it('forward and back starts nothing twice', async () => {
    for (const jump of jumps.map((ms) => -ms)) {
      const agent = new Agent({ backup: '02:00' }, '2026-12-18T12:00Z');
      agent.takesMs = minute;
      await agent.start();
      await agent.clock.pass(12.5 * hour);
      agent.clock.jump(jump);
      await agent.clock.pass(10 * minute);
      agent.clock.jump(-jump);
      await agent.clock.pass(3 * day);
      expect(new Set(agent.begun).size).toBe(agent.begun.length);
      expect(agent.begun.length).toBeGreaterThanOrEqual(3);
    }
  });

  it('also while the agent is stopped', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-21T00:59Z');
    await agent.start();
    await agent.clock.pass(hour);
    await agent.scheduler.stop();
    agent.clock.jump(-2 * hour);
    await agent.start();
    await agent.clock.pass(20 * hour);
    expect(agent.begun).toEqual(['backup 2026-12-21 02:00']);
    await agent.clock.pass(10 * hour);
    expect(agent.begun).toEqual(['backup 2026-12-21 02:00', 'backup 2026-12-22 02:00']);
  });
});
