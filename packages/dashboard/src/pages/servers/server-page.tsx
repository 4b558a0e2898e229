import './servers.css';
import type { ComponentChildren } from 'preact';
import type { Limit, ServerDetails, ServerFact } from '../../../../rediscue/src/watch/servers/contract.ts';
import { Charts } from '../../charts/charts.tsx';
import { now } from '../../live/overview.ts';
import { useDocument } from '../../live/use-document.ts';
import { AgentText } from '../../parts/agent-text.tsx';
import { Headline } from '../../parts/headline.tsx';
import { StateIcon, tones } from '../../parts/icon.tsx';
import { Page } from '../../parts/loaded.tsx';
import { time } from '../../parts/time.ts';

const everyMs = 10_000;

/** One server: the limit that it reaches first, and all that people ask about it. */
export function ServerPage({ instance = '' }: Record<string, string>) {
  const loaded = useDocument<ServerDetails>(`servers/${encodeURIComponent(instance)}`, everyMs);
  return <Page loaded={loaded}>{(document) => <Details {...document} />}</Page>;
}

function Details({ instance, group, state, sentence, lead, limits, facts, clients, slow, memory }: ServerDetails) {
  const about =
    group === instance ? (
      instance
    ) : (
      <span>
        {instance} in <a href={`/groups/${encodeURIComponent(group)}`}>{group}</a>
      </span>
    );
  return (
    <>
      <Headline state={state} about={about} sentence={sentence} lead={lead} />
      <div class="wrap parts">
        <div class="cols">
          {limits.length > 0 && <Limits limits={limits} />}
          <section>
            <h2>About</h2>
            <dl class="facts">{facts.map(Fact)}</dl>
          </section>
        </div>
        <Charts instance={instance} />
        <div class="cols half">
          <Clients clients={clients} />
          <Found
            title="What takes the memory"
            found={memory}
            columns={[{ name: 'Keys', isText: true }, { name: 'Size' }]}
          >
            {memory.rows.map(({ keys, about: more, size }) => (
              <tr key={keys}>
                <td>
                  <code>{keys}</code>
                  <small>{more}</small>
                </td>
                <td class="n">{size ?? <span class="dim">not measured</span>}</td>
              </tr>
            ))}
          </Found>
        </div>
        <Found
          title="Slow commands"
          found={slow}
          columns={[
            { name: 'Command', isText: true },
            { name: 'From', isText: true },
            { name: 'Times' },
            { name: 'Others waited' },
            { name: 'Last', isOptional: true },
            { name: 'Better', isText: true, isOptional: true },
          ]}
        >
          {slow.rows.map(({ command, from, times, slowest, lastAt, instead }) => (
            <tr key={`${command} ${from}`}>
              <td>
                <code>{command}</code>
              </td>
              <td>{from}</td>
              <td class="n">{times}</td>
              <td class="n">{slowest}</td>
              <td class="n opt">{time(lastAt, now.value)}</td>
              <td class="opt">{instead}</td>
            </tr>
          ))}
        </Found>
      </div>
    </>
  );
}

function Clients({ clients }: Pick<ServerDetails, 'clients'>) {
  const traffic = clients.rows.some(({ received }) => received !== null) ? ['Received', 'Sent'] : [];
  const columns = [
    { name: 'Name', isText: true },
    { name: 'Connections' },
    ...[...traffic, 'Since'].map((name) => ({ name, isOptional: true })),
  ];
  return (
    <Found title="Clients by name" found={clients} columns={columns}>
      {clients.rows.map(({ name, about, connections, received, sent, firstSeen }) => (
        <tr key={`${name} ${about}`}>
          <td>
            {name}
            <small>{about}</small>
          </td>
          <td class="n">{connections.toLocaleString('en')}</td>
          {traffic.length > 0 && <td class="n opt">{received ?? 'no data'}</td>}
          {traffic.length > 0 && <td class="n opt">{sent ?? 'no data'}</td>}
          <td class="n opt">{firstSeen === null ? 'no data' : time(firstSeen, now.value)}</td>
        </tr>
      ))}
    </Found>
  );
}

const Limits = ({ limits }: Pick<ServerDetails, 'limits'>) => (
  <section>
    <h2>Limits, nearest first</h2>
    <table class="limits">
      <thead>
        <tr>
          <th>Limit</th>
          <th class="n">Used</th>
          <th class="opt">
            <span class="sr">Share</span>
          </th>
          <th class="n">Full</th>
        </tr>
      </thead>
      <tbody>{limits.map(LimitRow)}</tbody>
    </table>
  </section>
);

const LimitRow = ({ id, name, about, used, share, percent, full, more }: Limit) => (
  <tr key={`${id} ${about}`}>
    <td>
      {name}
      <small>{about}</small>
    </td>
    <td class="n">
      {used}
      {percent !== null && <small>{percent}</small>}
    </td>
    <td class="opt">
      {share !== null && (
        <span class="bar">
          <i style={{ width: `${Math.min(100, 100 * share)}%` }} />
        </span>
      )}
    </td>
    <td class="n">
      {full}
      {more !== null && <small>{more}</small>}
    </td>
  </tr>
);

const Fact = ({ name, says, state, note }: ServerFact) => (
  <>
    <dt>{name}</dt>
    <dd>
      {says}
      {note !== null && (
        <small class={state === null ? 'dim' : tones[state]}>
          {state !== null && <StateIcon state={state} />} {note}
        </small>
      )}
    </dd>
  </>
);

interface FoundProps {
  title: string;
  found: { at: string | null; missing: string | null; note: string | null; rows: readonly unknown[] };
  /** Numbers are aligned right, text left. Optional columns are left out on a phone. */
  columns: readonly { name: string; isText?: boolean; isOptional?: boolean }[];
  children: ComponentChildren;
}

/** A table of results with their time, or the reason why there is no data. */
const Found = ({ title, found: { at, missing, note, rows }, columns, children }: FoundProps) => (
  <section class="found">
    <div class="head">
      <h2>{title}</h2>
      {at !== null && <span class="r">as of {time(at, now.value)}</span>}
    </div>
    {missing !== null && (
      <p class="dim">
        <AgentText text={missing} />
      </p>
    )}
    {missing === null && rows.length === 0 && <p class="dim">None.</p>}
    {rows.length > 0 && (
      <table>
        <thead>
          <tr>
            {columns.map(({ name, isText, isOptional }) => (
              <th key={name} class={`${isText ? '' : 'n'} ${isOptional ? 'opt' : ''}`}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    )}
    {note !== null && (
      <p class="faint">
        <AgentText text={note} />
      </p>
    )}
  </section>
);
