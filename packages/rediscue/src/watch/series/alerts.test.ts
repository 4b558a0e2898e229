import { describe, expect, test } from 'vitest';
import { hours, minutes } from '../../diagnose/judge/causes/alerts/index.ts';
import { Fleet } from './fleet.fixture.ts';

/** A primary on one machine, its replica on another. */
const pair = (group: string, primaryHost: string, replicaHost: string) => [
  { group, host: primaryHost, name: `${group}-1`, replicas: 1 },
  { group, host: replicaHost, name: `${group}-2`, role: 'slave' as const },
];
const range = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

describe('nothing is said', () => {
  test('of five primaries that have nothing to do with each other, and a cluster of three shards', () => {
    const alone = range(5).map((index) => ({ group: `alone-${index}`, host: 'one', name: `alone-${index}` }));
    const cluster = range(6).map((index) => ({
      group: 'cluster',
      host: `host-${index}`,
      name: `cluster-${index}`,
      isClustered: true,
      ...(index <= 3 ? { replicas: 1 } : { role: 'slave' as const }),
    }));
    const fleet = new Fleet([...alone, ...cluster]);
    expect(fleet.run(minutes(30), 5)).toEqual([]);
    expect(fleet.alerts.alerts).toEqual([]);
  });

  test('of a failover that is over before the third probe', () => {
    const fleet = new Fleet(pair('shop', 'one', 'two'));
    fleet.run(minutes(2));
    fleet.server('shop-1').isDown = true;
    fleet.run(1);
    Object.assign(fleet.server('shop-2'), { role: 'master', replicas: 0 });
    expect(fleet.run(5)).toEqual([]);
    Object.assign(fleet.server('shop-1'), { isDown: false, role: 'slave', replicas: 0 });
    fleet.server('shop-2').replicas = 1;
    expect(fleet.run(minutes(20))).toEqual([]);
  });

  test('of a replica whose primary is not watched, until it loses it', () => {
    const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-2', role: 'slave' }]);
    expect(fleet.run(minutes(2))).toEqual([]);
    fleet.server('shop-2').values = { redis_master_link_up: 0 };
    expect(fleet.run(10)).toEqual(['page unavailable shop']);
    fleet.server('shop-2').values = {};
    expect(fleet.run(minutes(1))).toEqual(['resolved unavailable shop']);
  });

  test.each([true, false])(
    'of a new replica that copies for half an hour (its primary is watched: %s)',
    (isWatched) => {
      const fleet = new Fleet(pair('shop', 'one', 'two').slice(isWatched ? 0 : 1));
      fleet.server('shop-2').values = { redis_master_link_up: 0, redis_master_sync_in_progress: 1 };
      expect(fleet.run(minutes(30), 5)).toEqual([]);
      fleet.server('shop-2').values = { redis_master_link_up: 0 };
      expect(fleet.run(minutes(2), 5)).toContain(
        isWatched ? 'ticket replica-link-down shop-2' : 'page unavailable shop',
      );
    },
  );

  test('twice of a replica that copies again after its link was down', () => {
    const fleet = new Fleet(pair('shop', 'one', 'two'));
    fleet.run(minutes(1));
    const replica = fleet.server('shop-2');
    replica.values = { redis_master_link_up: 0 };
    expect(fleet.run(minutes(2), 5)).toContain('ticket replica-link-down shop-2');
    replica.values = { redis_master_link_up: 0, redis_master_sync_in_progress: 1 };
    expect(fleet.run(minutes(10), 5)).toEqual([]);
    replica.values = {};
    expect(fleet.run(minutes(1), 5)).toContain('resolved replica-link-down shop-2');
  });

  test('of a replica that had lost its primary, and takes over', () => {
    const fleet = new Fleet(pair('shop', 'one', 'two'));
    fleet.run(minutes(1));
    fleet.server('shop-2').values = { redis_master_link_up: 0 };
    fleet.run(50);
    Object.assign(fleet.server('shop-2'), { role: 'master', replicas: 1, values: {} });
    Object.assign(fleet.server('shop-1'), { role: 'slave', replicas: 0 });
    expect(fleet.run(minutes(5))).toEqual([]);
  });
});

describe('a dead machine', () => {
  test.each([
    [1, 2],
    [15, 6],
  ])(
    'with 30 servers is one alert that names it, also when it comes back (probes every %i s, for %i min)',
    (every, deadMinutes) => {
      // Ten stand alone, ten are primaries and ten replicas of servers elsewhere.
      const fleet = new Fleet([
        ...range(10).map((index) => ({ group: `alone-${index}`, host: 'dead', name: `alone-${index}` })),
        ...range(10).flatMap((index) => pair(`a-${index}`, 'dead', 'other')),
        ...range(10).flatMap((index) => pair(`b-${index}`, 'other', 'dead')),
      ]);
      fleet.run(40 * every, every);
      fleet.deadHosts.add('dead');
      for (const index of range(10)) {
        fleet.server(`a-${index}-2`).values = { redis_master_link_up: 0 };
        fleet.server(`b-${index}-1`).replicas = 0;
      }
      expect(fleet.run(minutes(deadMinutes), every)).toEqual(['page host-down dead']);
      const [dead] = fleet.firing().filter(({ rule }) => rule === 'host-down');
      const explained = fleet.alerts.alerts.filter(({ explainedBy }) => explainedBy === dead?.key);
      expect(new Set(explained.flatMap(({ labels }) => labels.group ?? [])).size).toBe(30);

      // Its servers need half a minute more to start.
      for (const server of fleet.servers.filter(({ host }) => host === 'dead')) server.isDown = true;
      fleet.deadHosts.delete('dead');
      fleet.run(30, every);
      for (const server of fleet.servers) Object.assign(server, { isDown: false, values: {} });
      for (const index of range(10)) fleet.server(`b-${index}-1`).replicas = 1;
      // The error budget of six hours still has it.
      expect([...fleet.run(minutes(2), every), ...fleet.run(hours(7), 120)]).toEqual(['resolved host-down dead']);
      expect(fleet.firing()).toEqual([]);
    },
  );

  test('does not hide that another one fails, nor a server that does not come back', () => {
    const fleet = new Fleet([...pair('shop', 'one', 'two'), ...pair('cart', 'one', 'two')]);
    fleet.run(minutes(1));
    fleet.deadHosts.add('two');
    expect(fleet.run(minutes(1))).toEqual(['page host-down two']);
    fleet.server('shop-1').isDown = true;
    expect(fleet.run(10)).toEqual(['page unavailable shop']);
    fleet.server('cart-2').isDown = true;
    fleet.deadHosts.delete('two');
    expect(fleet.run(minutes(5))).toContain('ticket server-down cart-2');
  });
});

test('a primary that is gone is a page at its third failed probe', () => {
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
  fleet.run(minutes(1));
  fleet.server('shop-1').isDown = true;
  expect(fleet.run(2)).toEqual([]);
  expect(fleet.run(1)).toEqual(['page unavailable shop']);
  fleet.server('shop-1').isDown = false;
  expect(fleet.run(minutes(10))).toEqual(['resolved unavailable shop']);
});

test('many short outages are a page too', () => {
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
  fleet.run(minutes(5));
  for (const _ of range(40)) {
    fleet.server('shop-1').isDown = true;
    fleet.run(2);
    fleet.server('shop-1').isDown = false;
    fleet.run(20);
  }
  expect(fleet.said).toEqual(['page budget-burns-fast shop']);
});

test('a worse level replaces the milder one, and both need their time', () => {
  const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
  const use = (share: number) => {
    fleet.server('shop-1').values = { redis_memory_used_bytes: share * 1000, redis_memory_max_bytes: 1000 };
  };
  const severity = () => fleet.firing().map((alert) => alert.severity);
  use(0.82);
  fleet.run(minutes(4), 5);
  use(0.9);
  fleet.run(90, 5);
  expect(severity()).toEqual(['warning']);
  fleet.run(60, 5);
  expect(severity()).toEqual(['critical']);
  use(0.82);
  fleet.run(minutes(6), 5);
  expect(severity()).toEqual(['warning']);
  // No limit any more: there is nothing that could be full.
  fleet.server('shop-1').values = {};
  fleet.run(minutes(6), 5);
  expect(severity()).toEqual([]);
});

describe('missing data', () => {
  const fullServer = () =>
    new Fleet([
      {
        group: 'shop',
        host: 'one',
        name: 'shop-1',
        values: { redis_memory_used_bytes: 900, redis_memory_max_bytes: 1000 },
      },
    ]);

  test('ends no alert, and is one after a minute that wakes nobody', () => {
    const fleet = fullServer();
    expect(fleet.run(minutes(10), 5)).toEqual(['ticket memory-near-limit shop-1']);
    fleet.server('shop-1').isSilent = true;
    expect(fleet.run(hours(1), 5)).toEqual(['ticket no-data shop-1']);
    expect(fleet.firing()).toMatchObject([
      { rule: 'no-data' },
      { rule: 'memory-near-limit', noDataSince: expect.any(Number) },
    ]);
    Object.assign(fleet.server('shop-1'), { isSilent: false, values: {} });
    expect(fleet.run(minutes(10), 5)).toEqual(['resolved no-data shop-1', 'resolved memory-near-limit shop-1']);
  });

  test('ends no alert when the agent restarts in the meantime, and has not asked anything yet', () => {
    const fleet = fullServer();
    fleet.servers.push({ group: 'cart', host: 'one', name: 'cart-1' });
    fleet.run(minutes(10), 5);
    fleet.server('shop-1').isSilent = true;
    fleet.run(minutes(30), 5);
    fleet.restartAgent();
    expect(fleet.run(minutes(2), 5)).toEqual([]);
    Object.assign(fleet.server('shop-1'), { isSilent: false });
    expect(fleet.run(minutes(2), 5)).toEqual(['resolved no-data shop-1']);
    expect(fleet.firing()).toMatchObject([{ rule: 'memory-near-limit', noDataSince: null }]);
  });

  test('does not make what happened in an hour look like five minutes', () => {
    const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
    fleet.run(minutes(10), 5);
    fleet.server('shop-1').isSilent = true;
    fleet.run(hours(1), 5);
    Object.assign(fleet.server('shop-1'), { isSilent: false, values: { redis_rejected_connections_total: 3 } });
    expect(fleet.run(minutes(10), 5)).toEqual(['resolved no-data shop-1']);
    fleet.server('shop-1').values = { redis_rejected_connections_total: 4 };
    expect(fleet.run(15, 5)).toEqual(['ticket connections-refused shop-1']);
    // What is known after a gap is too little to end it.
    fleet.server('shop-1').isSilent = true;
    fleet.run(hours(1), 5);
    fleet.server('shop-1').isSilent = false;
    expect(fleet.run(minutes(4), 5)).toEqual(['resolved no-data shop-1']);
    expect(fleet.run(minutes(2), 5)).toEqual(['resolved connections-refused shop-1']);
  });

  test('of a server that is not watched any more ends its alerts', () => {
    const fleet = fullServer();
    fleet.servers.push({ group: 'cart', host: 'one', name: 'cart-1' });
    fleet.run(minutes(10), 5);
    fleet.forget('shop-1');
    expect(fleet.run(minutes(10), 5)).toEqual(['resolved memory-near-limit shop-1']);
  });

  test('of a server that somebody has replaced end at once, and those of others go on', () => {
    const fleet = fullServer();
    fleet.servers.push({ group: 'cart', host: 'one', name: 'cart-1', isDown: true });
    fleet.run(minutes(10), 5);
    fleet.forget('shop-1');
    fleet.change();
    expect(fleet.run(5, 5)).toEqual(['resolved memory-near-limit shop-1']);
    expect(fleet.run(minutes(10), 5)).toEqual([]);
  });
});

describe('the agent', () => {
  test('goes on after a restart with what it fired, and with the error budget', () => {
    const fleet = new Fleet([
      { group: 'shop', host: 'one', name: 'shop-1' },
      {
        group: 'full',
        host: 'one',
        name: 'full-1',
        values: { redis_memory_used_bytes: 900, redis_memory_max_bytes: 1000 },
      },
    ]);
    fleet.run(minutes(10), 5);
    for (const _ of range(8)) {
      fleet.server('shop-1').isDown = true;
      fleet.run(5, 5);
      fleet.server('shop-1').isDown = false;
      fleet.run(20, 5);
    }
    expect(fleet.said).toEqual(['ticket memory-near-limit full-1']);
    fleet.restartAgent();
    for (const _ of range(4)) {
      fleet.server('shop-1').isDown = true;
      fleet.run(5, 5);
      fleet.server('shop-1').isDown = false;
      fleet.run(20, 5);
    }
    expect(fleet.said).toEqual(['ticket memory-near-limit full-1', 'page budget-burns-fast shop']);
  });

  test('does not take a time in which it stood still for one in which a limit was passed', () => {
    const fleet = new Fleet([
      {
        group: 'shop',
        host: 'one',
        name: 'shop-1',
        values: { redis_memory_used_bytes: 820, redis_memory_max_bytes: 1000 },
      },
    ]);
    fleet.run(60, 5);
    fleet.pause(hours(10));
    expect(fleet.run(60, 5)).toEqual([]);
    fleet.pause(-hours(20));
    expect(fleet.run(60, 5)).toEqual([]);
    expect(fleet.run(minutes(3), 5)).toEqual(['ticket memory-near-limit shop-1']);
  });
});

describe('a clock that is set back', () => {
  test.each([2, hours(1)])('by %i s neither hides nor ends that a primary is gone', (seconds) => {
    const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
    fleet.run(minutes(2));
    fleet.server('shop-1').isDown = true;
    fleet.run(2);
    fleet.pause(-seconds);
    expect(fleet.run(5)).toEqual(['page unavailable shop']);
    fleet.pause(-seconds);
    expect(fleet.run(20)).toEqual([]);
  });

  test.each([
    ['clients-near-limit', { redis_connected_clients: 95, redis_max_clients: 100 }],
    ['connections-refused', { redis_rejected_connections_total: 9 }],
  ])('does not keep %s when it is over', (rule, values) => {
    const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
    fleet.run(60, 5);
    fleet.server('shop-1').values = values;
    expect(fleet.run(rule === 'clients-near-limit' ? minutes(4) : 15, 5)).toEqual([`ticket ${rule} shop-1`]);
    if (rule === 'clients-near-limit') fleet.server('shop-1').values = {};
    fleet.pause(-hours(5));
    expect(fleet.run(minutes(10), 5)).toEqual([`resolved ${rule} shop-1`]);
  });

  test('does not hide that a server gives no data', () => {
    const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
    fleet.run(minutes(2), 5);
    fleet.server('shop-1').isSilent = true;
    fleet.pause(-hours(1));
    expect(fleet.run(minutes(2), 5)).toEqual(['ticket no-data shop-1']);
  });
});
