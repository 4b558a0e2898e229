import { useState } from 'preact/hooks';

interface CopyProps {
  text: string;
  name?: string;
  isSmall?: boolean;
}

/** Copies a text, and says whether that worked: browsers refuse it on pages without encryption. */
export function Copy({ text, name = 'Copy', isSmall = true }: CopyProps) {
  const [says, setSays] = useState(name);
  const copy = async () => {
    const isDone = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    setSays(isDone ? 'Copied' : 'Select it by hand');
    setTimeout(() => setSays(name), 2_000);
  };
  return (
    <button type="button" class={isSmall ? 'btn small' : 'btn'} onClick={() => void copy()}>
      <span aria-live="polite">{says}</span>
    </button>
  );
}
