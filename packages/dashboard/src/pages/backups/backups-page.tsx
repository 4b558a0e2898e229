import './backups.css';
import { useState } from 'preact/hooks';
import type { Backups, ShownBackup } from '../../../../rediscue/src/watch/backups/contract.ts';
import { now } from '../../live/overview.ts';
import { ask } from '../../live/source.ts';
import { useDocument } from '../../live/use-document.ts';
import { Headline } from '../../parts/headline.tsx';
import { StateIcon, tones } from '../../parts/icon.tsx';
import { Page } from '../../parts/loaded.tsx';
import { duration, time } from '../../parts/time.ts';
import { GoBack } from './go-back.tsx';

/** The backups that can be restored, and how far back they reach. */
export function BackupsPage() {
  const loaded = useDocument<Backups>('backups', 5_000);
  return <Page loaded={loaded}>{(document) => <Content {...document} again={loaded.again} />}</Page>;
}

const firstRows = 20;

function Content(document: Backups & { again: () => void }) {
  const { state, sentence, lead, store, missing, backups, total, archived, snapshots } = document;
  const [isAll, showAll] = useState(false);
  const hasSeveral = new Set(backups.map(({ target }) => target).filter(Boolean)).size > 1;
  return (
    <>
      <Headline state={state} about="Backups" sentence={sentence} lead={lead}>
        <Make {...document} />
      </Headline>
      <div class="wrap parts">
        <GoBack points={document.points} />
        <section>
          <div class="head">
            <h2>Backups</h2>
            {store !== null && store !== '' && <span class="r">in {store}</span>}
          </div>
          {backups.length === 0 && <p class="dim">{missing ?? 'None.'}</p>}
          {backups.length > 0 && (
            <table class="backups">
              <thead>
                <tr>
                  <th>Taken</th>
                  <th class="n opt">Age</th>
                  <th class="n">Keys</th>
                  <th class="n opt">Size</th>
                  <th>Verified</th>
                  <th>
                    <span class="sr">Restore</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {backups.slice(0, isAll ? undefined : firstRows).map((backup) => (
                  <Row key={backup.id} {...backup} target={hasSeveral ? backup.target : ''} />
                ))}
              </tbody>
            </table>
          )}
          {!isAll && backups.length > firstRows && (
            <div class="acts">
              <button type="button" class="btn" onClick={() => showAll(true)}>
                Show {backups.length < total ? `the last ${backups.length}` : `all ${total}`}
              </button>
            </div>
          )}
        </section>
        <div class="cols half">
          <section>
            <h2>Restore to any second</h2>
            {archived.length === 0 && (
              <p class="dim">
                Nothing is archived. <code>rediscue archive</code> records every write.
              </p>
            )}
            <ul class="rows">
              {archived.map(({ target, from, until }) => (
                <li key={target}>
                  <p>
                    From {time(from, now.value)} to {time(until, now.value)}
                    <br />
                    <small>{target}</small>
                  </p>
                </li>
              ))}
            </ul>
          </section>
          <section>
            <h2>The servers' own snapshots</h2>
            <ul class="rows">
              {snapshots.map(({ instance, savedAt, says }) => (
                <li key={instance}>
                  <p>{instance}</p>
                  <span class="r">
                    {says}
                    {savedAt !== null && `, ${time(savedAt, now.value)}`}
                  </span>
                </li>
              ))}
            </ul>
          </section>
        </div>
      </div>
    </>
  );
}

const Row = ({ id, createdAt, target, restoreTo, keys, size, state, says, more }: ShownBackup) => (
  <tr>
    <td>
      {createdAt === null ? id : time(createdAt, now.value)}
      {target !== '' && <small>{target}</small>}
    </td>
    <td class="n opt">{createdAt === null ? '' : duration(now.value - Date.parse(createdAt))}</td>
    <td class="n">{keys}</td>
    <td class="n opt">{size ?? 'no data'}</td>
    <td>
      <span class={tones[state]}>
        <StateIcon state={state} isSpoken={false} /> {says}
      </span>
      {more !== null && <small>{more}</small>}
    </td>
    <td class="n">
      {state !== 'broken' && (
        <a
          class="btn small"
          href={`/runbooks/restore-backup?${new URLSearchParams({
            backup: id,
            ...(restoreTo && { target: restoreTo }),
          })}`}
        >
          Restore<span class="sr"> {id}</span>
        </a>
      )}
    </td>
  </tr>
);

/** One more backup, and what came of the last one. */
function Make({ makingSince, made: [last], again }: Pick<Backups, 'makingSince' | 'made'> & { again: () => void }) {
  const [problem, setProblem] = useState<string | null>(null);
  const start = () =>
    ask('backups', 'POST').then(
      () => {
        setProblem(null);
        again();
      },
      (error: Error) => setProblem(error.message),
    );
  return (
    <div class="acts" aria-live="polite">
      <button type="button" class="btn" disabled={makingSince !== null} onClick={() => void start()}>
        {makingSince === null ? 'Back up now' : `Backing up for ${duration(now.value - Date.parse(makingSince))}`}
      </button>
      {problem !== null && <span class="x">{problem}</span>}
      {problem === null && makingSince === null && last !== undefined && (
        <span>
          <StateIcon state={last.ok ? 'healthy' : 'risk'} /> {time(last.at, now.value)}: {last.says}{' '}
          {last.next !== null && <code>{last.next}</code>}
        </span>
      )}
    </div>
  );
}
