// The command palette, which finds pages, buckets, settings, users and files, and the list of the keys.

import {bytes, call, element, icon, url, visit} from './ui.js';

const SHOWN = 5;
const SHOWN_FILES = 8;
/** Each request searches up to 10,000 files. */
const MAX_REQUESTS = 10;
const PAUSE_MILLIS = 200;

const KEYS = {
  'Everywhere': [['Ctrl K', 'Find a bucket, file, page, setting or user'], ['/', 'Search on this page'], ['?', 'Show this list']],
  'In a folder': [['↑ ↓', 'Move between files, also with K and J'], ['Enter', 'Open'], ['X', 'Select'], ['M', 'Open the menu of the file'],
    ['Delete', 'Delete the selected files'], ['Esc', 'Select nothing'], ['G', 'Change between list and grid'], ['U', 'One folder up']],
  'In a file': [['← →', 'Previous and next file'], ['U', 'Back to the folder']],
};

function show(dialog) {
  dialog.addEventListener('close', () => dialog.remove());
  dialog.addEventListener('click', event => event.target === dialog && dialog.close());
  document.body.append(dialog);
  dialog.showModal();
}

export function showKeys() {
  const section = ([title, keys]) => element('section', {}, element('h3', {}, title), element('dl', {class: 'keys'},
      ...keys.flatMap(([names, effect]) => [element('dt', {}, effect),
        element('dd', {}, ...names.split(' ').map(name => element('kbd', {}, name)))])));
  show(element('dialog', {'aria-label': 'Keyboard shortcuts'},
      element('div', {class: 'dialog-head'}, element('h2', {}, 'Keyboard shortcuts'),
          element('button', {class: 'button button-quiet button-icon', type: 'button', 'data-close': true, 'aria-label': 'Close'}, icon('x'))),
      element('div', {class: 'dialog-body stack'}, ...Object.entries(KEYS).map(section))));
}

/** An item is {icon, name, note, go}, where `go` is an address or a function. With `type` instead of `go`, it continues the search with that text. */
class Palette {
  #bucket = location.pathname.match(/^\/buckets\/([^/]+)/)?.[1];
  #names = {buckets: [], users: [], groups: [], roles: [], settings: {}};
  #files = [];
  #items = [];
  #chosen = 0;
  /** Counts the changes of the text, so that an earlier search of files ends. */
  #search = 0;
  #input = element('input', {'type': 'text', 'role': 'combobox', 'aria-expanded': 'true', 'aria-controls': 'palette-items', 'autocomplete': 'off',
    'spellcheck': 'false', 'aria-label': 'Find anything', 'placeholder': 'Find a bucket, file, page or user…',
    'input': () => this.#change(), 'keydown': event => this.#key(event)});
  #list = element('div', {'id': 'palette-items', 'role': 'listbox', 'aria-label': 'Results', 'tabindex': '-1'});
  #status = element('p', {class: 'soft', role: 'status'});
  #dialog = element('dialog', {'class': 'palette', 'aria-label': 'Find anything'},
      element('div', {class: 'palette-input'}, icon('search'), this.#input, element('kbd', {}, 'Esc')), this.#list, this.#status);
  #loaded = call('GET', '/palette').then(names => {
    this.#names = names;
    this.#render();
  }, failure => { this.#status.textContent = failure.message; });

  open() {
    show(this.#dialog);
    this.#render();
  }

  get #text() {
    return this.#input.value.trim();
  }

  #change() {
    const search = ++this.#search;
    this.#files = [];
    this.#chosen = 0;
    this.#status.textContent = '';
    this.#render();
    setTimeout(() => this.#findFiles(() => search === this.#search && this.#dialog.open)
        .catch(failure => { this.#status.textContent = failure.message; }), PAUSE_MILLIS);
  }

  /** Searches the bucket of the page, or else one bucket after the other. */
  async #findFiles(wanted) {
    await this.#loaded;
    const filter = this.#text;
    const waiting = (this.#bucket ? [this.#bucket] : this.#names.buckets).map(bucket => ({bucket, after: '', searched: 0}));
    let searched = 0;
    for (let requests = 0; filter.length > 1 && wanted() && waiting.length && requests < MAX_REQUESTS
        && this.#files.length < SHOWN_FILES; requests++) {
      const {bucket, after, searched: before} = waiting.shift();
      const found = await call('GET', url(`/buckets/${bucket}/matches`, {filter, after}));
      if (!wanted()) {
        return;
      }
      if (found.next) {
        waiting.push({bucket, after: found.next, searched: found.searched});
      }
      searched += found.searched - before;
      this.#files.push(...found.entries.map(entry => {
        const folder = entry.key.endsWith('/');
        const parent = `${bucket}/${entry.key}`.replace(/[^/]*\/?$/, '');
        return {icon: entry.icon, name: entry.name, note: folder ? parent : `${parent} · ${bytes(entry.size)}`,
          go: folder ? url(`/buckets/${bucket}`, {prefix: entry.key}) : url(`/buckets/${bucket}/object`, {key: entry.key})};
      }));
      this.#status.textContent = `Searched ${waiting.length ? 'the first' : 'all'} ${searched.toLocaleString('en')} files`
          + (this.#bucket ? ` of ${this.#bucket}.` : waiting.length ? '. Open a bucket to search all of its files.' : '.');
      this.#render();
    }
  }

  #groups() {
    const {buckets, users, groups, roles, settings} = this.#names;
    const text = this.#text.toLowerCase();
    const words = text.split(/\s+/);
    const matches = name => words.every(word => name.toLowerCase().includes(word));
    const best = items => items.filter(item => matches(item.words ?? item.name))
        .sort((a, b) => b.name.toLowerCase().startsWith(text) - a.name.toLowerCase().startsWith(text)).slice(0, text ? SHOWN : 2 * SHOWN);
    const people = (kind, symbol, names) =>
      names.map(name => ({icon: symbol, name, note: kind, go: `/access/${kind.toLowerCase()}s/${encodeURIComponent(name)}`}));
    const setting = (path, name, bucket) => ({icon: 'settings', name: `${name} of ${bucket}`, words: text, go: `/buckets/${bucket}/settings/${path}`});
    // "cors" finds the setting once, and "photos cors" finds it in any bucket.
    const settingItems = ([path, name]) => {
      if (matches(`${name} settings`)) {
        return this.#bucket ? setting(path, name, this.#bucket) : {icon: 'settings', name, note: 'Choose a bucket', words: text, type: `${name} of `};
      }
      return words.some(word => name.toLowerCase().includes(word))
        ? buckets.filter(bucket => matches(`${name} settings of ${bucket}`)).slice(0, SHOWN).map(bucket => setting(path, name, bucket)) : [];
    };
    return {
      'Buckets': best(buckets.map(name => ({icon: 'bucket', name, go: `/buckets/${name}`}))).slice(0, SHOWN),
      'Pages': best([...[...document.querySelectorAll('#sidebar a.sidebar-link')].map(link =>
        ({icon: link.querySelector('use').getAttribute('href').split('#')[1], name: link.textContent.trim(), go: link.getAttribute('href')})),
      {icon: 'terminal', name: 'Keyboard shortcuts', go: showKeys}]),
      'Settings': text ? best(Object.entries(settings).flatMap(settingItems)) : [],
      'Access': text ? best([...people('User', 'users', users), ...people('Group', 'users', groups), ...people('Role', 'shield', roles)]) : [],
      'Files': [...this.#files.slice(0, SHOWN_FILES), ...text && this.#bucket
        ? [{icon: 'search', name: `Search all of ${this.#bucket} for “${this.#text}”`, go: url(`/buckets/${this.#bucket}`, {filter: this.#text})}] : []],
    };
  }

  #render() {
    const groups = Object.entries(this.#groups()).filter(([, items]) => items.length);
    this.#items = groups.flatMap(([, items]) => items);
    const option = item => element('div', {role: 'option', id: `palette-${this.#items.indexOf(item)}`, class: 'menu-item',
      click: () => this.#go(item)}, icon(item.icon), element('span', {class: 'truncate'}, item.name), element('small', {class: 'soft truncate'}, item.note ?? ''));
    this.#list.replaceChildren(...groups.map(([title, items]) =>
      element('div', {'role': 'group', 'aria-label': title, 'data-title': title}, ...items.map(option))));
    this.#choose(Math.min(this.#chosen, Math.max(0, this.#items.length - 1)));
  }

  #choose(index) {
    this.#chosen = index;
    this.#list.querySelectorAll('[role="option"]').forEach((option, at) => { option.ariaSelected = at === index; });
    const chosen = this.#list.querySelector('[aria-selected="true"]');
    this.#input.setAttribute('aria-activedescendant', chosen?.id ?? '');
    chosen?.scrollIntoView({block: 'nearest'});
  }

  #key(event) {
    const count = this.#items.length;
    const step = {ArrowDown: 1, ArrowUp: count - 1}[event.key];
    if (count && step !== undefined) {
      event.preventDefault();
      this.#choose((this.#chosen + step) % count);
    } else if (count && event.key === 'Enter') {
      event.preventDefault();
      this.#go(this.#items[this.#chosen]);
    }
  }

  #go({go, type}) {
    if (type) {
      this.#input.value = type;
      this.#input.focus();
      this.#change();
      return;
    }
    this.#dialog.close();
    if (typeof go === 'function') {
      go();
    } else {
      visit(go);
    }
  }
}

export function openPalette() {
  if (!document.querySelector('dialog[open]')) {
    new Palette().open();
  }
}
