// A line chart with a tooltip for the mouse, touch and the keyboard. uPlot is loaded when the first chart is shown.

import { render } from '../ui/render.js';
import { shortNumber } from '../ui/format.js';
import { printedChart } from './printed-chart.js';
import { hideTooltip, showTooltip } from './tooltip.js';

/**
 * @typedef {import('../lib/uplot.js').default} Plot
 *
 * @typedef {object} Line
 * @property {(number | null)[]} values one for each point of the chart
 * @property {string} colour the name of a CSS custom property
 * @property {number} [width] in pixels
 * @property {string} [fill] the name of a CSS custom property for the area below the line
 * @property {number} [unfinished] the index of a period that is still in progress; the line to it is dashed
 *
 * @typedef {object} Chart
 * @property {Line[]} lines later lines are drawn on top
 * @property {number} latest the index of the last period that has begun
 * @property {(index: number) => string} label returns the axis label of a point
 * @property {(index: number) => unknown} tooltip
 */

/** Axis steps: whole clicks on the y axis, and natural multiples of hours, days, weeks or months on the x axis. */
const COUNTS = Array.from({ length: 10 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat();
const STEPS = [1, 2, 3, 4, 6, 7, 12, 14, 24, 28, 48, 72, 96, 168, 336, 672, 1344, 2688, 5376];

const FONT = '12px system-ui, sans-serif';

/** uPlot hides the cursor at a negative position. */
const NO_CURSOR = { left: -10, top: -10 };

async function load() {
  const style = document.createElement('link');
  style.rel = 'stylesheet';
  style.href = new URL('../lib/uplot.css', import.meta.url).href;
  const styled = new Promise((resolve) => {
    style.onload = style.onerror = resolve;
  });
  document.head.append(style);
  const [{ default: uPlot }] = await Promise.all([import('../lib/uplot.js'), styled]);
  return uPlot;
}

/** @type {ReturnType<typeof load> | undefined} */
let library;

/** Splits a line into a solid and a dashed part, because a uPlot series has only one style. */
function partsOf(/** @type {Line} */ line) {
  const { values, unfinished = Infinity } = line;
  const part = (/** @type {number} */ first, /** @type {number} */ last, /** @type {boolean} */ isDashed) => ({
    ...line,
    isDashed,
    values: values.map((value, index) => (index >= first && index <= last ? value : null)),
  });
  return [part(0, unfinished - 1, false), ...(unfinished in values ? [part(unfinished - 1, unfinished, true)] : [])];
}

/** The <line-chart .chart=${chart}> element. The caller provides its accessible label. */
class LineChart extends HTMLElement {
  /** @type {Chart | null} */
  #chart = null;

  /** @type {Plot | null} */
  #plot = null;

  #area = document.createElement('div');
  #tooltip = Object.assign(document.createElement('div'), { className: 'tooltip', role: 'status' });
  #paper = Object.assign(document.createElement('div'), { className: 'printed' });
  #print = () => this.#chart && render(printedChart(this.#chart, COUNTS), this.#paper);
  #sizes = new ResizeObserver(() => this.#area.clientWidth > 0 && this.#plot?.setSize(this.#size()));
  #dark = matchMedia('(prefers-color-scheme: dark)');
  #redraw = () => void this.#draw();

  constructor() {
    super();
    this.addEventListener('keydown', (event) => this.#press(event));
    this.addEventListener('focus', () => this.matches(':focus-visible') && this.#select(this.#chart?.latest ?? 0));
    this.addEventListener('blur', () => this.#plot?.setCursor(NO_CURSOR));
    this.addEventListener('pointerdown', (event) => this.#touch(event));
    this.addEventListener('pointermove', (event) => this.#touch(event));
  }

  /** @param {Chart} chart */
  set chart(chart) {
    this.#chart = chart;
    this.#redraw();
  }

  connectedCallback() {
    this.replaceChildren(this.#area, this.#tooltip, this.#paper);
    addEventListener('beforeprint', this.#print);
    this.#sizes.observe(this.#area);
    this.#dark.addEventListener('change', this.#redraw);
    this.#redraw();
  }

  disconnectedCallback() {
    removeEventListener('beforeprint', this.#print);
    this.#sizes.disconnect();
    this.#dark.removeEventListener('change', this.#redraw);
    this.#plot?.destroy();
    this.#plot = null;
  }

  async #draw() {
    const uPlot = await (library ??= load()).catch(() => null);
    if (!uPlot) {
      library = undefined; // The next chart tries to load uPlot again. The table still shows the data.
    } else if (this.isConnected && this.#chart) {
      const { left = NO_CURSOR.left, top = NO_CURSOR.top } = this.#plot?.cursor ?? {};
      const parts = this.#chart.lines.flatMap(partsOf);
      const indexes = parts[0]?.values.map((_, index) => index) ?? [];
      this.#plot?.destroy();
      const options = this.#options(this.#chart, parts, { left, top });
      this.#plot = new uPlot(options, [indexes, ...parts.map(({ values }) => values)], this.#area);
    }
  }

  #size() {
    return { width: this.#area.clientWidth, height: this.#area.clientHeight };
  }

  /**
   * @param {Chart} chart
   * @param {ReturnType<typeof partsOf>} parts
   * @param {{left: number, top: number}} cursor
   * @returns {import('../lib/uplot.js').default.Options}
   */
  #options(chart, parts, cursor) {
    const colour = (/** @type {string} */ name) => getComputedStyle(this).getPropertyValue(name);
    const axis = { stroke: colour('--soft'), font: FONT, ticks: { show: false } };
    const label = (/** @type {number} */ index) => (index in (parts[0]?.values ?? []) ? chart.label(index) : '');
    return {
      ...this.#size(),
      padding: [8, 36, 0, 0],
      legend: { show: false },
      cursor: {
        ...cursor,
        y: false,
        drag: { x: false, y: false },
        points: { size: 8 },
        move: (plot, left, top) => [left < 0 ? left : plot.valToPos(plot.posToIdx(left), 'x'), top],
      },
      scales: {
        x: { time: false, range: (_, min, max) => (min === max ? [min - 1, max + 1] : [min, max]) },
        y: { range: (_, _min, max) => [0, Math.max(4, (max ?? 0) * 1.08)] },
      },
      series: [
        {},
        ...parts.map((part) => ({
          stroke: colour(part.colour),
          width: part.width ?? 2,
          ...(part.fill && { fill: colour(part.fill) }),
          ...(part.isDashed && { dash: [4 * devicePixelRatio, 4 * devicePixelRatio] }),
          points: { show: chart.latest === 0, size: 7, fill: colour(part.colour) },
        })),
      ],
      axes: [
        { ...axis, incrs: STEPS, space: 64, size: 28, grid: { show: false }, values: (_, at) => at.map(label) },
        {
          ...axis,
          incrs: COUNTS,
          size: 48,
          grid: { stroke: colour('--line'), width: 1 },
          values: (_, at) => at.map(shortNumber),
        },
      ],
      hooks: { setCursor: [(plot) => this.#describe(plot, chart)] },
    };
  }

  /** @param {Plot} plot @param {Chart} chart */
  #describe({ cursor: { idx, left = 0, top = 0 }, over }, chart) {
    if (typeof idx === 'number') {
      const box = over.getBoundingClientRect();
      showTooltip(this.#tooltip, chart.tooltip(idx), box.left + left, box.top + top);
    } else {
      hideTooltip(this.#tooltip);
    }
  }

  #select(/** @type {number} */ index) {
    this.#plot?.setCursor({ left: this.#plot.valToPos(index, 'x'), top: this.#plot.over.clientHeight / 2 });
  }

  #press(/** @type {KeyboardEvent} */ event) {
    const latest = this.#chart?.latest ?? 0;
    const at = this.#plot?.cursor.idx ?? latest;
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: latest }[event.key];
    if (to !== undefined && !event.altKey && !event.metaKey) {
      event.preventDefault();
      this.#select(Math.max(0, Math.min(to, latest)));
    } else if (event.key === 'Escape') {
      this.#plot?.setCursor(NO_CURSOR);
    }
  }

  /** Moves the cursor on touch input, because uPlot only handles mouse events. */
  #touch(/** @type {PointerEvent} */ { pointerType, clientX }) {
    if (pointerType !== 'mouse' && this.#plot) {
      this.#select(this.#plot.posToIdx(clientX - this.#plot.over.getBoundingClientRect().left));
    }
  }
}

customElements.define('line-chart', LineChart);
