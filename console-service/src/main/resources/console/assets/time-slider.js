// The slider that shows a folder as it was earlier. Its steps grow with their age, because most mistakes are recent.

import {localTime, visit} from './ui.js';

const UNITS = {second: 1000, minute: 60_000, hour: 3_600_000, day: 86_400_000};

/** The ages of the steps, in milliseconds. */
const AGES = Object.entries({
  second: [5, 10, 20, 30, 45],
  minute: [1, 2, 3, 5, 7, 10, 15, 20, 30, 45],
  hour: [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 18, 21, 24, 30, 36],
  day: [2, 3, 4, 5, 6, 7, 10, 14, 21, 30, 45, 60, 90, 180, 365],
}).flatMap(([unit, numbers]) => numbers.map(number => number * UNITS[unit]));

/** The beginning of the history moves on while the page is open, so the oldest step keeps a distance from it. */
const OLDEST_SHARE = 0.99;

/** The arrow keys change the value with every step. */
const SETTLE_MILLIS = 300;

const relative = new Intl.RelativeTimeFormat('en');

function describe(age) {
  const unit = age >= 2 * UNITS.day ? 'day' : age >= UNITS.hour ? 'hour' : age >= UNITS.minute ? 'minute' : 'second';
  return relative.format(-Math.max(1, Math.round(age / UNITS[unit])), unit);
}

/** Formats a time for <input type="datetime-local">. */
function localValue(time) {
  return new Date(time - new Date(time).getTimezoneOffset() * UNITS.minute).toISOString().slice(0, 19);
}

/** Returns the place of an age among the steps, from 0 for the oldest one to 100 for the present. */
function percentOf(age, ages) {
  const next = ages.findIndex(step => step <= Math.max(age, 0));
  return next <= 0 ? 0 : 100 * (next - Math.max(age - ages[next], 0) / (ages[next - 1] - ages[next])) / (ages.length - 1);
}

class TimeSlider extends HTMLElement {
  #loaded = performance.now();
  #timer;

  connectedCallback() {
    const earliest = Date.parse(this.dataset.earliest);
    const shown = this.dataset.at ? Date.parse(this.dataset.at) : this.#now;
    const slider = this.querySelector('[type="range"]');
    const label = this.querySelector('[data-dialog]');
    const exact = this.querySelector('[name="time"]');
    const oldest = (this.#now - earliest) * OLDEST_SHARE;
    const ages = [0, ...AGES.filter(age => age < oldest), oldest].reverse();
    const show = text => {
      label.textContent = text;
      slider.setAttribute('aria-valuetext', text);
    };

    const age = this.#now - shown;
    const distances = ages.slice(0, -1).map(each => Math.abs(each - age));
    slider.max = ages.length - 1;
    slider.value = this.dataset.at ? distances.indexOf(Math.min(...distances)) : slider.max;
    show(this.dataset.at ? describe(age) : 'Now');
    slider.addEventListener('input', () => show(ages[slider.value] ? describe(ages[slider.value]) : 'Now'));
    slider.addEventListener('change', () => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#go(ages[slider.value] ? this.#now - ages[slider.value] : null), SETTLE_MILLIS);
    });

    for (const mark of this.querySelectorAll('.time-marks > i')) {
      const started = Date.parse(mark.dataset.started);
      mark.style.left = `${percentOf(this.#now - started, ages)}%`;
      mark.style.right = `${100 - percentOf(this.#now - Date.parse(mark.dataset.ended), ages)}%`;
      mark.title = `${localTime.format(started)}: ${mark.dataset.text} in this bucket. Click to see the state before.`;
      mark.addEventListener('click', () => started > earliest ? this.#visit(mark.dataset.before) : this.#go(this.#now - oldest));
    }

    exact.min = localValue(earliest + UNITS.second);
    exact.value = localValue(shown);
    this.addEventListener('submit', event => {
      event.preventDefault();
      exact.closest('dialog').close();
      this.#go(new Date(exact.value).getTime());
    });
  }

  disconnectedCallback() {
    clearTimeout(this.#timer);
  }

  /** The clock of the catalogue, which may differ from that of the browser. */
  get #now() {
    return Date.parse(this.dataset.now) + Math.floor(performance.now() - this.#loaded);
  }

  /** Shows the folder at a time, or with null in the present. */
  #go(time) {
    this.#visit(time !== null && time < this.#now ? new Date(time).toISOString() : null);
  }

  #visit(at) {
    const page = new URL(this.dataset.page, location.origin);
    if (at) {
      page.searchParams.set('at', at);
    }
    visit(page.pathname + page.search);
  }
}

customElements.define('anvil-time-slider', TimeSlider);
