// Helm says which template a document comes from, but not which line. So the copy that it renders has the number of
// each line in the line's first word. Lines of Helm's own keys (`kind`, `metadata`) aren't indented, and get no mark.

const mark = /__line(\d+)__/g;
/** An action, whose inside is no output, or the start of an indented line of text. */
const actionOrStart = /\{\{-?\s*\/\*.*?\*\/\s*-?\}\}|\{\{.*?\}\}|^(?: +(?:- +)?|- +)["']?(?=\w)/gms;

export function markLines(template: string): string {
  // Named templates return values, which a mark would change.
  if (/\{\{-?\s*(?:define|block)\b/.test(template)) return template;
  let [line, counted] = [1, 0];
  return template.replace(actionOrStart, (found: string, at: number) => {
    line += template.slice(counted, at).split('\n').length - 1;
    counted = at;
    return found.startsWith('{{') ? found : `${found}__line${line}__`;
  });
}

export const removeMarks = (text: string): string => text.replace(mark, '');

/** The line of the template that printed this line; null for what an action printed. */
export function readMark(line: string): number | null {
  const [found] = line.matchAll(mark);
  return found ? Number(found[1]) : null;
}
