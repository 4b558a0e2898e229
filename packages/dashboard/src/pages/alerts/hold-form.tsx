import type { ComponentChildren } from 'preact';

const spans = [
  ['1h', '1 hour'],
  ['4h', '4 hours'],
  ['1d', '1 day'],
  ['7d', '7 days'],
] as const;

/** Returns the keyboard focus to the place where the form was opened. */
function close(details: HTMLDetailsElement | null): void {
  details?.removeAttribute('open');
  details?.querySelector('summary')?.focus();
}

interface HoldForm {
  /** The text of its button. */
  name: string;
  children?: ComponentChildren;
  onSend: (fields: Record<string, string>) => void;
}

/** Holds alerts back for a while. Empty fields are left out. */
export const HoldForm = ({ name, children, onSend }: HoldForm) => (
  <details onKeyDown={({ key, currentTarget }) => key === 'Escape' && close(currentTarget)}>
    <summary class="btn small">{name}</summary>
    <form
      class="brief"
      onSubmit={(event) => {
        event.preventDefault();
        const fields = [...new FormData(event.currentTarget)].map(([key, value]) => [key, String(value)]);
        onSend(Object.fromEntries(fields.filter(([, value]) => value !== '')));
        close(event.currentTarget.closest('details'));
      }}
    >
      {children}
      <label>
        For
        <select name="for">
          {spans.map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      </label>
      <label>
        Reason
        <input name="reason" autocomplete="off" />
      </label>
      <div>
        <button type="submit" class="btn small">
          {name}
        </button>
      </div>
    </form>
  </details>
);
