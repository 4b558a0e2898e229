import uPlot from 'uplot';
import type { ChartRow } from '../../../rediscue/src/watch/charts/contract.ts';
import { valueText } from '../../../rediscue/src/watch/charts/value-text.ts';
import { colour } from './colours.ts';
import { type Gap, gapsIn } from './gaps.ts';
import { topOf } from './scale.ts';

export interface Range {
  from: number;
  to: number;
}

interface Drawn {
  at: number[];
  row: ChartRow;
  range: Range;
  /** With its limits. */
  isTall: boolean;
}

/** Above and below the scale, in pixels: a line at its end is drawn whole. */
const room = 1;
/** With more points, a line that is wider than 1 takes four times as long to draw. */
const fewPoints = 1000;

/** The lines of one row, on a canvas. */
export class Plot {
  readonly #element: HTMLElement;
  readonly #plot: uPlot;
  readonly #isTall: boolean;
  #row: ChartRow;
  #highest = 1;
  #gaps: Gap[] = [];
  #hatch: { colour: string; pattern: CanvasPattern } | null = null;

  constructor(element: HTMLElement, { at, row, range, isTall }: Drawn) {
    this.#element = element;
    this.#row = row;
    this.#isTall = isTall;
    const width = at.length > fewPoints ? 1 : 1.5;
    const line = { scale: 'y', width, points: { show: false }, stroke: () => colour('--ink') };
    this.#plot = new uPlot(
      {
        ...this.#size(),
        ms: 1,
        padding: [room, 0, room, 0],
        legend: { show: false },
        cursor: { show: false },
        axes: [{ show: false }, { show: false }],
        // Their ends are always given: nothing has to be searched for them in each frame.
        scales: { x: { time: false, auto: false, range: (_, from, to) => [from, to] }, y: { auto: false } },
        series: [
          {},
          { ...line, fill: () => colour('--ground-of-line') },
          ...(row.more === null ? [] : [{ ...line, width: 1, stroke: () => colour('--ink-3') }]),
        ],
        hooks: { drawClear: [() => this.#drawGaps()], draw: [() => this.#drawLimits()] },
      },
      [[]],
      element,
    );
    this.set({ at, row, range });
  }

  set({ at, row, range }: Omit<Drawn, 'isTall'>): void {
    this.#row = row;
    this.#gaps = gapsIn(row.values);
    this.#highest = topOf(row, this.#isTall);
    this.#plot.batch(() => {
      this.#plot.setData([at, row.values, ...(row.more === null ? [] : [row.more])] as uPlot.AlignedData, false);
      this.#plot.setScale('y', { min: 0, max: this.#highest });
      this.show(range);
    });
  }

  show({ from, to }: Range): void {
    this.#plot.setScale('x', { min: from, max: to });
  }

  /** In another size, or in other colours. */
  drawAgain(): void {
    const { width, height } = this.#size();
    if (width === this.#plot.width && height === this.#plot.height) this.#plot.redraw(false);
    else this.#plot.setSize({ width, height });
  }

  end(): void {
    this.#plot.destroy();
  }

  #size(): { width: number; height: number } {
    return { width: this.#element.clientWidth, height: this.#element.clientHeight };
  }

  #drawGaps(): void {
    const { ctx, data, bbox } = this.#plot;
    const times = data[0];
    const x = (index: number) => this.#plot.valToPos(times[index] ?? 0, 'x', true);
    ctx.save();
    ctx.fillStyle = this.#hatched();
    for (const [from, to] of this.#gaps) {
      const [left, right] = [Math.max(bbox.left, x(from)), Math.min(bbox.left + bbox.width, x(to))];
      if (right > left) ctx.fillRect(left, 0, right - left, ctx.canvas.height);
    }
    ctx.restore();
  }

  #hatched(): CanvasPattern | string {
    const line = colour('--line');
    if (this.#hatch?.colour === line) return this.#hatch.pattern;
    const side = Math.round(7 * devicePixelRatio);
    const tile = Object.assign(document.createElement('canvas'), { width: side, height: side });
    const context = tile.getContext('2d');
    if (context === null) return line;
    context.strokeStyle = line;
    context.lineWidth = 1.4 * devicePixelRatio;
    context.beginPath();
    for (const start of [-side, 0, side]) {
      context.moveTo(start, side);
      context.lineTo(start + side, 0);
    }
    context.stroke();
    const pattern = this.#plot.ctx.createPattern(tile, 'repeat');
    if (pattern === null) return line;
    this.#hatch = { colour: line, pattern };
    return pattern;
  }

  #drawLimits(): void {
    const { limits, limitName, unit } = this.#row;
    if (!this.#isTall || limits.length === 0) return;
    const { ctx, bbox } = this.#plot;
    const end = bbox.left + bbox.width;
    const scale = devicePixelRatio;
    const { fontSize, fontFamily } = getComputedStyle(this.#element);
    ctx.save();
    ctx.strokeStyle = colour('--edge');
    ctx.fillStyle = colour('--ink-3');
    ctx.font = `${Number.parseFloat(fontSize) * scale}px ${fontFamily}`;
    ctx.textAlign = 'left';
    ctx.textBaseline = 'top';
    ctx.lineWidth = scale;
    ctx.setLineDash([4 * scale, 3 * scale]);
    ctx.beginPath();
    for (const [index, { from, value }] of limits.entries()) {
      const next = limits[index + 1];
      const left = Math.max(bbox.left, this.#plot.valToPos(from, 'x', true));
      const right = next === undefined ? end : Math.min(end, this.#plot.valToPos(next.from, 'x', true));
      if (value === null || value > this.#highest || right <= left) continue;
      const y = this.#plot.valToPos(value, 'y', true);
      ctx.moveTo(left, y);
      ctx.lineTo(right, y);
      const words = `${limitName}: ${valueText(value, unit)}`;
      const height = (Number.parseFloat(fontSize) + 3) * scale;
      // Below a low limit, the words would be cut off.
      const top = y + height > bbox.top + bbox.height ? y - height : y + 3 * scale;
      if (ctx.measureText(words).width < right - left) ctx.fillText(words, left + 6 * scale, top);
    }
    ctx.stroke();
    ctx.restore();
  }
}
