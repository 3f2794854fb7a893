// Live charts of the last hour. The legend of each chart names its series and their colours.

import {bytes, call, url} from './ui.js';
import uPlot from './uplot/1.6.30/dist/uPlot.esm.js';

const REFRESH_MILLIS = 10_000;
const HOUR_SECONDS = 3600;
const FEW_SECONDS = 300;
const STEP_SECONDS = 10;
const PLOT_HEIGHT = 168;

/** The labels of the time axis show minutes. */
const MINUTE_STEPS = [1, 2, 5, 10, 15].map(minutes => minutes * 60);

/** Round steps for sizes: 1, 2, 4 ... */
const BINARY_STEPS = Array.from({length: 60}, (_, power) => 2 ** power);

const number = new Intl.NumberFormat(undefined, {maximumSignificantDigits: 3});

const UNITS = {
  count: value => number.format(value),
  seconds: value => value >= 1 ? `${number.format(value)} s` : `${number.format(value * 1000)} ms`,
  bytes,
  bytesPerSecond: value => `${bytes(value)}/s`,
};

const translucent = (color, alpha) => color.replace('rgb(', 'rgba(').replace(')', `, ${alpha})`);

class TrafficCharts extends HTMLElement {
  #points = [];
  #plots = [];
  #timer;
  #observers = [];

  connectedCallback() {
    // uPlot needs its style sheet for the size of its layers.
    if (!document.getElementById('uplot-style')) {
      const style = document.createElement('link');
      style.id = 'uplot-style';
      style.rel = 'stylesheet';
      style.href = new URL('./uplot/1.6.30/dist/uPlot.min.css', import.meta.url).pathname;
      document.head.append(style);
    }
    this.#draw();
    this.#refresh();
    this.#timer = setInterval(() => document.hidden || this.#refresh(), REFRESH_MILLIS);
    const redraw = () => this.#draw();
    const theme = new MutationObserver(redraw);
    theme.observe(document.documentElement, {attributeFilter: ['data-theme']});
    const size = new ResizeObserver(() => this.#plots.forEach(({plot, container}) =>
      plot.setSize({width: container.clientWidth, height: PLOT_HEIGHT})));
    size.observe(this);
    this.#observers = [theme, size];
    this.darkness = matchMedia('(prefers-color-scheme: dark)');
    this.darkness.onchange = redraw;
  }

  disconnectedCallback() {
    clearInterval(this.#timer);
    this.#observers.forEach(observer => observer.disconnect());
    this.darkness.onchange = null;
    this.#plots.forEach(({plot}) => plot.destroy());
  }

  async #refresh() {
    const after = this.#points.at(-1)?.time ?? 0;
    const problem = this.querySelector('.callout');
    try {
      const points = await call('GET', url('/admin/home/traffic', {after}));
      // Slow responses can overlap.
      const newest = this.#points.at(-1)?.time ?? 0;
      this.#points = [...this.#points, ...points.filter(point => point.time > newest)]
          .filter(point => point.time > Date.now() / 1000 - HOUR_SECONDS);
      problem.hidden = true;
    } catch (failure) {
      problem.querySelector('span').textContent = `The charts are not up to date. ${failure.message}`;
      problem.hidden = false;
    }
    this.#plots.forEach(chart => this.#show(chart));
  }

  /** The last hour, or less while there are only a few samples. */
  #times() {
    const now = Date.now() / 1000;
    const first = this.#points[0]?.time ?? now;
    return [Math.max(now - HOUR_SECONDS, Math.min(first, now - FEW_SECONDS)), now];
  }

  #draw() {
    this.#plots.forEach(({plot}) => plot.destroy());
    const text = getComputedStyle(this).getPropertyValue('color');
    this.#plots = [...this.querySelectorAll('.chart')].map(chart => {
      const container = chart.querySelector('.plot');
      const format = UNITS[chart.dataset.unit];
      const legend = [...chart.querySelectorAll('[data-series]')];
      const axis = {stroke: text, font: `12px ${getComputedStyle(this).fontFamily}`, ticks: {show: false}, grid: {stroke: translucent(text, 0.14), width: 1}};
      const plot = new uPlot({
        width: container.clientWidth,
        height: PLOT_HEIGHT,
        padding: [8, 32, 0, 0],
        legend: {show: false},
        cursor: {sync: {key: 'traffic'}, drag: {x: false, y: false}, points: {size: 7}},
        scales: {x: {range: () => this.#times()},
          y: {range: (_, low, high) => [0, high > 0 ? high * 1.15 : 1]}},
        axes: [{...axis, grid: {show: false}, space: 72, size: 28, incrs: MINUTE_STEPS, values: (_, times) => times.map(time =>
          new Date(time * 1000).toLocaleTimeString([], {hour: '2-digit', minute: '2-digit'}))},
          {...axis, size: 72, space: 36, incrs: chart.dataset.unit.startsWith('bytes') ? BINARY_STEPS : undefined,
            values: (_, values) => values.map(format)}],
        series: [{}, ...legend.map(item => {
          const color = getComputedStyle(item, '::before').backgroundColor;
          return {stroke: color, fill: translucent(color, legend.length === 1 ? 0.14 : 0.07), width: 1.75, points: {show: false},
            paths: uPlot.paths.spline()};
        })],
        hooks: {setCursor: [plot => this.#values(legend, format, plot.cursor.idx)]},
      }, [[], ...legend.map(() => [])], container);
      const drawn = {plot, container, legend, format, chart};
      this.#show(drawn);
      return drawn;
    });
  }

  #show({plot, legend, format, chart}) {
    // A step without a sample interrupts the line.
    const rows = [];
    for (const point of this.#points) {
      for (let time = rows.at(-1)?.time + STEP_SECONDS; time < point.time; time += STEP_SECONDS) {
        rows.push({time});
      }
      rows.push(point);
    }
    plot.setData([rows.map(row => row.time), ...legend.map(item => rows.map(row => row[item.dataset.series] ?? null))]);
    this.#values(legend, format, null);
    chart.querySelector('.plot').setAttribute('aria-hidden', 'true');
  }

  /** Shows the values below the cursor, or the latest ones. */
  #values(legend, format, index) {
    for (const item of legend) {
      const column = this.#plots.find(({legend: own}) => own === legend)?.plot.data[legend.indexOf(item) + 1];
      const value = index == null ? this.#points.at(-1)?.[item.dataset.series] : column?.[index];
      item.querySelector('output').textContent = value == null ? '–' : format(value);
    }
  }
}

customElements.define('anvil-traffic-charts', TrafficCharts);
