import './servers.css';
import { useMemo, useState } from 'preact/hooks';
import type { ListedGroup, ListedServer, Servers } from '../../../../rediscue/src/watch/servers/contract.ts';
import { useDocument } from '../../live/use-document.ts';
import { Headline } from '../../parts/headline.tsx';
import { StateIcon } from '../../parts/icon.tsx';
import { Page } from '../../parts/loaded.tsx';
import { Memory } from '../../parts/memory.tsx';
import { amount } from '../../parts/numbers.ts';

/** More rows would take longer to draw than to search. */
const firstRows = 100;

/** Every server, those with a problem first. */
export function ServersPage() {
  return <Page loaded={useDocument<Servers>('servers', 5_000)}>{(document) => <List {...document} />}</Page>;
}

function List({ state, sentence, lead, groups }: Servers) {
  const [searched, search] = useState('');
  const [isAll, showAll] = useState(false);
  const found = useMemo(() => matching(groups, searched), [groups, searched]);
  const count = found.reduce((sum, { servers }) => sum + servers.length, 0);
  const shown = isAll ? found : firstOf(found, firstRows);
  return (
    <>
      <Headline state={state} about="Servers" sentence={sentence} lead={lead} />
      <div class="wrap parts">
        <div class="search">
          <input
            type="search"
            aria-label="Search by name, role, version or problem"
            placeholder="Name, role, version or problem"
            value={searched}
            onInput={({ currentTarget }) => search(currentTarget.value)}
          />
          <span class="dim" role="status">
            {searched !== '' && `${count.toLocaleString('en')} found`}
          </span>
        </div>
        <table class="servers">
          <thead>
            <tr>
              <th>Server</th>
              <th>Now</th>
              <th class="n">Memory</th>
              <th class="n opt">Clients</th>
              <th class="n opt">Operations</th>
              <th class="n opt">Keys</th>
              <th class="n opt">Version</th>
            </tr>
          </thead>
          {shown.map((group) => (
            <Group key={group.name} {...group} />
          ))}
        </table>
        {shown !== found && count > firstRows && (
          <div class="acts">
            <button type="button" class="btn" onClick={() => showAll(true)}>
              Show all {count.toLocaleString('en')}
            </button>
          </div>
        )}
      </div>
    </>
  );
}

/** A server that is alone needs no heading. */
const Group = ({ name, state, says, servers }: ListedGroup) => (
  <tbody>
    {servers.length > 1 && (
      <tr class="group">
        <th scope="rowgroup" colSpan={7}>
          <StateIcon state={state} /> <a href={`/groups/${encodeURIComponent(name)}`}>{name}</a> <span>{says}</span>
        </th>
      </tr>
    )}
    {servers.map((server) => (
      <Row key={server.instance} name={servers.length > 1 ? server.instance : name} {...server} />
    ))}
  </tbody>
);

/** Its machine is the one that watches. */
const isLocal = (instance: string): boolean => /^(127\.|localhost:|\/)/.test(instance);

const Row = ({ name, instance, host, role, version, state, says, usage }: ListedServer & { name: string }) => (
  <tr>
    <td>
      <a href={`/servers/${encodeURIComponent(instance)}`}>{name}</a>{' '}
      <span class="dim role">{role === 'sentinel' ? 'Sentinel' : role}</span>
      {name !== instance && <small>{instance}</small>}
      {!isLocal(instance) && !instance.startsWith(`${host}:`) && <small>on {host}</small>}
    </td>
    <td>
      <StateIcon state={state} /> {says}
    </td>
    <td class="n">{role !== 'sentinel' && <Memory usage={usage} />}</td>
    <td class="n opt">{amount(usage.clients, 'count')}</td>
    <td class="n opt">{role !== 'sentinel' && amount(usage.operationsPerSecond, 'per-second')}</td>
    <td class="n opt">{role !== 'sentinel' && amount(usage.keys, 'count')}</td>
    <td class="n opt">{version ?? '–'}</td>
  </tr>
);

/** Servers whose shown text, or that of their group, has every word. */
function matching(groups: readonly ListedGroup[], searched: string): readonly ListedGroup[] {
  const words = searched.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return groups;
  return groups.flatMap((group) => {
    const servers = group.servers.filter(({ usage: _, ...server }) => {
      const text = [group.name, ...Object.values(server)].join(' ').toLowerCase();
      return words.every((word) => text.includes(word));
    });
    return servers.length === 0 ? [] : [{ ...group, servers }];
  });
}

function firstOf(groups: readonly ListedGroup[], rows: number): readonly ListedGroup[] {
  let left = rows;
  const shown = groups.flatMap((group) => {
    const servers = group.servers.slice(0, Math.max(0, left));
    left -= servers.length;
    return servers.length === 0 ? [] : [{ ...group, servers }];
  });
  return left < 0 || shown.length < groups.length ? shown : groups;
}
