import type { Files } from '../reading.ts';

export const source = /\.(?:[cm]?[jt]sx?|py|rb|go|java|kt|php|rs|cs|exs?|scala)$/;

/** Whether code asks if the variable is set: then the application also runs without. */
export const isAskedFor = (variable: string, files: Files): boolean =>
  hasLine(
    files,
    variable,
    `(?:\\b(?:if|unless|isset|empty|when)\\b|&&|\\|\\||!).*\\b${variable}\\b|` +
      `\\b${variable}\\b["'\\])]*\\s*(?:\\?|&&|\\|\\||[!=]==?)`,
  );

/** Whether code says that it gets nothing if the variable is not set: `os.environ.get("REDIS_URL", None)`. */
export const mayBeNothing = (variable: string, files: Files): boolean =>
  hasLine(
    files,
    variable,
    `\\b${variable}\\b["'\\])]*\\s*,(?:\\s*:\\w+\\s*,)?\\s*(?:default\\s*[=:]\\s*)?(?:None|` +
      'nil|null|undefined|""|\'\')\\s*(?:[,)]|$)',
  );

function hasLine(files: Files, variable: string, pattern: string): boolean {
  const fits = new RegExp(pattern);
  return files.paths.some((path) => {
    const text = source.test(path) ? files.text(path) : null;
    return text?.includes(variable) === true && text.split('\n').some((line) => fits.test(line));
  });
}
