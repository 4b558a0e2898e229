import { joinedValue, textValue, unknown, type Value } from '../settings/index.ts';
import type { Ask } from './language.ts';
import { asValue, type Shape } from './shape.ts';
import { isQuoted, type Node, placeOf } from './syntax/tree.ts';

/** Parts in a row: `"redis://" + host`. Numbers are added: `6379 + 1` is 6380. */
export function inRow(node: Extract<Node, { kind: 'row' }>, ask: Ask): Value {
  const values = rejoined(node.parts.map((part) => ask.handed(part)));
  const place = placeOf(node);
  const texts = values.flatMap((each) => (each.kind === 'text' ? [each.text] : []));
  const isNumber = node.isSum && texts.length > 0 && texts.every((text) => /^\d{1,9}$/.test(text));
  if (!isNumber || node.parts.some(isQuoted)) return joinedValue(values, place);
  if (texts.length < values.length) return unknown;
  return textValue(`${texts.reduce((sum, text) => sum + Number(text), 0)}`, place);
}

/** A host and a port that were taken from one address, and are put together again, are that address. */
function rejoined(shapes: readonly Shape[]): Value[] {
  const isPort = (shape: Shape | undefined) => shape?.kind === 'part' && shape.setting === 'PORT';
  const isHost = (shape: Shape | undefined) => shape?.kind === 'part' && shape.setting === 'HOST';
  return shapes.flatMap((shape, index) => {
    if (shape.kind === 'part' && isHost(shape) && isPort(shapes[index + 2])) return [shape.of];
    const isRest = [1, 2].some((back) => isHost(shapes[index - back]) && isPort(shapes[index - back + 2]));
    return isRest ? [] : [asValue(shape)];
  });
}
