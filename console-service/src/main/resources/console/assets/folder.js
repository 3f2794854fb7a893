// The object browser: selection, keyboard, the menu of a row, drag and drop, deletion with undo, copying and moving.

import {ask, call, choose, copy, copyLink, element, files, notify, url, visit} from './ui.js';
import {catalogueTime, restore, undelete} from './history.js';
import {measure, observe} from './rows.js';

/** The number of files that one request restores. */
const MAX_RESTORED = 1000;
/** A form may have 1,000 fields. */
const MAX_ZIP_KEYS = 990;
/** Each request counts up to 10,000 files for "Select all". */
const COUNT_REQUESTS = 20;
const VIEW = 'anvil.view';

class Folder extends HTMLElement {
  #ended = new AbortController();
  #last = null;
  /** Whether the folder itself is selected, with the files that the table has not loaded. */
  #whole = false;
  /** The promise of the number of all files, as a text. */
  #total = null;
  /** The keys for the open menu or dialog. */
  #targets = [];

  connectedCallback() {
    const options = {signal: this.#ended.signal};
    this.#view(localStorage.getItem(VIEW) === 'tiles');
    this.addEventListener('click', event => this.#click(event));
    this.addEventListener('contextmenu', event => this.#menu(event.target.closest('tr'), event));
    this.addEventListener('change', event => this.#change(event));
    this.addEventListener('submit', event => this.#submit(event));
    this.addEventListener('htmx:afterSettle', event => this.#loaded(event.target.id === 'listing'));
    // "Back" returns to the results of a search.
    this.#filter.addEventListener('input', () => {
      const address = new URL(location.href);
      address.searchParams.set('filter', this.#filter.value);
      history.replaceState(history.state, '', address);
    });
    document.addEventListener('keydown', event => this.#key(event), options);
    document.addEventListener('pointerdown', event => this.#rowMenu.contains(event.target) || this.#rowMenu.togglePopover(false), options);
    document.addEventListener('anvil:uploaded', event => {
      // While more files follow, nothing moves under the person's hands.
      if (event.detail.finished || !(this.#selected.length || scrollY > 0 || this.querySelector(':popover-open, a:focus'))) {
        this.refresh();
      }
    }, options);
    if (this.dataset.write === 'true') {
      let depth = 0;
      const dragged = event => event.dataTransfer?.types.includes('Files');
      window.addEventListener('dragenter', event => {
        if (dragged(event)) {
          depth++;
          this.classList.add('dropping');
        }
      }, options);
      window.addEventListener('dragleave', () => {
        if (--depth <= 0) {
          depth = 0;
          this.classList.remove('dropping');
        }
      }, options);
      window.addEventListener('dragover', event => dragged(event) && event.preventDefault(), options);
      window.addEventListener('drop', event => {
        if (dragged(event)) {
          event.preventDefault();
          depth = 0;
          this.classList.remove('dropping');
          // The entries can only be read during the event.
          const entries = [...event.dataTransfer.items].map(item => item.webkitGetAsEntry()).filter(Boolean);
          import('./upload.js').then(module => module.addDropped(entries, this.#destination));
        }
      }, options);
    }
  }

  disconnectedCallback() {
    this.#ended.abort();
  }

  /** Empty prefixes have no attribute. */
  get prefix() {
    return this.dataset.prefix ?? '';
  }

  refresh() {
    htmx.trigger(this.#filter, 'search');
  }

  get #filter() {
    return this.querySelector('[name="filter"]');
  }

  get #rowMenu() {
    return this.querySelector('#row-menu');
  }

  /** What becomes of files that are deleted or replaced. */
  get #consequence() {
    const {versioned, undoable, historyOff} = this.dataset;
    return versioned === 'true' ? 'The files can be restored from their versions.'
        : undoable === 'true' ? 'The files can be restored from the history.'
        : historyOff === 'true' ? 'This cannot be undone.' : 'You may not restore files in this bucket.';
  }

  get #destination() {
    return {bucket: this.dataset.bucket, prefix: this.prefix, consequence: this.#consequence.replace('The files', 'Replaced files')};
  }

  get #boxes() {
    return [...this.querySelectorAll('input[name="key"]')];
  }

  get #selected() {
    return this.#whole ? [this.prefix] : this.#boxes.filter(box => box.checked).map(box => box.value);
  }

  #view(tiles) {
    this.classList.toggle('tiles', tiles);
    this.querySelector('[data-view]').ariaPressed = tiles;
    observe(this);
  }

  /** After the next rows have arrived, or with `anew` the whole table. */
  #loaded(anew) {
    if (anew) {
      this.#whole = false;
      this.#total = null;
    } else if (this.#whole) {
      this.#boxes.forEach(box => { box.checked = true; });
    }
    this.#show();
    observe(this);
  }

  async #show() {
    const boxes = this.#boxes;
    const count = boxes.filter(box => box.checked).length;
    const partial = count > 0 && count === boxes.length && Boolean(this.querySelector('[data-partial]'));
    // A search, or the deleted files, are not everything with a prefix.
    const extendable = partial && !this.#whole && Boolean(this.querySelector('#listing[data-plain]'));
    const [text, extend] = [this.querySelector('.selection-count'), this.querySelector('[data-whole]')];
    this.querySelector('.selection').hidden = count === 0;
    this.querySelector('.search').hidden = count > 0;
    this.querySelectorAll('[data-act]').forEach(button => { button.disabled = false; });
    text.textContent = this.#whole ? 'The whole folder is selected'
        : `${count.toLocaleString('en')} selected${partial && !extendable ? ', of those loaded so far' : ''}`;
    extend.hidden = !extendable;
    const all = this.querySelector('[data-all]');
    if (all) {
      all.checked = count > 0 && count === boxes.length;
      all.indeterminate = count > 0 && (!all.checked || partial && !this.#whole);
    }
    if (extendable || this.#whole) {
      this.#total ??= measure(this, this.prefix, COUNT_REQUESTS).then(total => total.text, () => 'files');
      const total = await this.#total;
      extend.textContent = `Select all ${total}`;
      if (this.#whole) {
        text.textContent = `All ${total} selected`;
      }
    }
  }

  #change(event) {
    if (event.target.matches('[data-all]')) {
      this.#boxes.forEach(box => { box.checked = event.target.checked; });
    }
    if (event.target.closest('#listing')) {
      this.#whole = false;
      this.#show();
    }
  }

  /** Opens the menu of a row: at the pointer if there is an event, or else below its button. */
  #menu(row, event) {
    const button = row?.querySelector('[data-menu]');
    if (!button) {
      return;
    }
    event?.preventDefault();
    const menu = this.#rowMenu;
    this.#targets = [button.dataset.menu];
    menu.querySelectorAll('[data-file-only]').forEach(item => { item.hidden = isPrefix(button.dataset.menu); });
    menu.togglePopover(true);
    const {right, bottom} = button.getBoundingClientRect();
    const [x, y] = event ? [event.clientX, event.clientY] : [right - menu.offsetWidth, bottom + 4];
    menu.style.left = `${scrollX + Math.max(8, Math.min(x, innerWidth - menu.offsetWidth - 24))}px`;
    menu.style.top = `${scrollY + Math.max(8, Math.min(y, innerHeight - menu.offsetHeight - 8))}px`;
    menu.querySelector('button:not([hidden])').focus({preventScroll: true});
  }

  #closeMenu() {
    this.#rowMenu.togglePopover(false);
    this.#boxes.find(box => box.value === this.#targets[0])?.closest('tr').querySelector('a.name')?.focus({preventScroll: true});
  }

  #click(event) {
    const box = event.target.closest('input[name="key"]');
    if (box) {
      const boxes = this.#boxes;
      if (event.shiftKey && this.#last) {
        const [from, to] = [boxes.indexOf(this.#last), boxes.indexOf(box)].sort((a, b) => a - b);
        boxes.slice(Math.max(from, 0), to + 1).forEach(each => { each.checked = box.checked; });
      }
      this.#last = box;
    }
    const button = event.target.closest('button');
    const {upload, act, menu, view, whole} = button?.dataset ?? {};
    if (upload) {
      button.closest('details')?.removeAttribute('open');
      const input = element('input', {type: 'file', multiple: true, webkitdirectory: upload === 'folder',
        change: () => import('./upload.js').then(module => module.addFiles([...input.files], this.#destination))});
      input.click();
    } else if (menu) {
      this.#menu(button.closest('tr'));
    } else if (view !== undefined) {
      this.#view(!this.matches('.tiles'));
      localStorage.setItem(VIEW, this.matches('.tiles') ? 'tiles' : 'list');
    } else if (whole !== undefined) {
      this.#whole = true;
      this.#show();
    } else if (act && this.#rowMenu.contains(button)) {
      this.#closeMenu();
      this.#act(act, this.#targets);
    } else if (act) {
      this.#act(act, this.#selected);
    }
  }

  #act(action, keys) {
    const {bucket} = this.dataset;
    this.#targets = keys;
    ({
      'download': () => this.#download(keys),
      'delete': () => this.#delete(keys),
      'link': () => copyLink(url(`/buckets/${bucket}/object/link`, {key: keys[0]})),
      'path': () => copy(`s3://${bucket}/${keys[0]}`),
      'rename': () => this.#askForName(keys[0]),
      'move': () => this.querySelector('#move').showModal(),
      'restore': () => this.#restore(this.#boxes.filter(box => box.checked).map(box => ({key: box.value, marker: box.dataset.marker}))),
      'undelete': () => this.#restoring(keys, selection => undelete(selection, '')),
      'restore-past': () => this.#restorePast(keys),
    })[action]();
  }

  #key(event) {
    if (event.target.closest('input:not([type="checkbox"]), textarea, select, dialog, summary') || event.ctrlKey
        || event.metaKey || event.altKey) {
      return;
    }
    const inMenu = this.#rowMenu.matches(':popover-open');
    const row = document.activeElement.closest?.('.folder-table tr');
    const stops = [...this.querySelectorAll(inMenu ? '#row-menu button:not([hidden])' : '.folder-table a.name')];
    const at = stops.indexOf(inMenu ? document.activeElement : row?.querySelector('a.name'));
    const tiles = !inMenu && this.matches('.tiles') && at >= 0;
    const columns = tiles ? getComputedStyle(row.parentElement).gridTemplateColumns.split(' ').length : 1;
    const step = {ArrowDown: columns, ArrowUp: -columns, j: 1, k: -1, ...tiles && {ArrowRight: 1, ArrowLeft: -1}}[event.key];
    if (step) {
      stops[Math.max(0, Math.min(at + step, stops.length - 1))]?.focus();
    } else if (inMenu && (event.key === 'Escape' || event.key === 'Tab')) {
      this.#closeMenu();
    } else if (event.key === 'x' && row) {
      row.querySelector('input[name="key"]')?.click();
    } else if (event.key === 'm' && row) {
      this.#menu(row);
    } else if (event.key === 'Delete' && this.#selected.length && this.dataset.delete === 'true') {
      this.#delete(this.#selected);
    } else if (event.key === 'Escape') {
      this.#clear();
    } else {
      return;
    }
    event.preventDefault();
  }

  #clear() {
    this.#whole = false;
    this.#boxes.forEach(box => { box.checked = false; });
    this.#show();
  }

  /** The selection for the history, in which no keys mean the whole folder. */
  #inHistory(keys) {
    return {bucket: this.dataset.bucket, prefix: this.prefix, keys: keys[0] === this.prefix ? [] : keys};
  }

  #download(selected) {
    const everything = selected.length === this.#boxes.length && this.querySelector('#listing[data-plain]:not(:has([data-partial]))');
    const keys = selected.length > MAX_ZIP_KEYS && everything ? [this.prefix] : selected;
    const at = this.dataset.at ?? '';
    if (keys.length > MAX_ZIP_KEYS) {
      notify('problem', `Select at most ${MAX_ZIP_KEYS} single files for a zip file, or whole folders.`);
      return;
    }
    if (keys.length === 1 && !isPrefix(keys[0])) {
      const link = element('a', {href: url(`/buckets/${this.dataset.bucket}/content`, {key: keys[0], at}), download: ''});
      link.click();
      return;
    }
    const form = element('form', {method: 'post', action: `/buckets/${this.dataset.bucket}/zip`, hidden: true},
        element('input', {name: 'prefix', value: this.prefix}),
        element('input', {name: 'at', value: at}),
        ...keys.map(key => element('input', {name: 'key', value: key})));
    document.body.append(form);
    form.submit();
    form.remove();
  }

  async #delete(keys) {
    const folders = keys.some(isPrefix);
    const versioned = this.dataset.versioned === 'true';
    const undoable = this.dataset.undoable === 'true';
    if ((folders || !(versioned || undoable))
        && !await ask(`Delete ${this.#describe(keys)}${folders && keys[0] !== this.prefix ? ' and everything inside' : ''}? ${this.#consequence}`, 'Delete')) {
      return;
    }
    const deleted = [];
    const problems = [];
    let since;
    try {
      since = !versioned && undoable && await catalogueTime(this.dataset.bucket);
      for (let next = {keys}; next.keys.length;) {
        const answer = await call('POST', `/buckets/${this.dataset.bucket}/delete`, next);
        deleted.push(...answer.deleted);
        problems.push(...answer.problems);
        next = {keys: answer.remaining, token: answer.token};
      }
    } catch (failure) {
      problems.push(failure.message);
    }
    this.refresh();
    if (problems.length) {
      notify('problem', summary(problems));
    }
    if (deleted.length) {
      const selection = this.#inHistory(keys);
      const undo = (versioned || since) && {label: 'Undo', run: () => versioned ? this.#restore(deleted)
          : undelete(selection, since).catch(failure => notify('problem', failure.message))};
      notify('success', `Deleted ${files(deleted.length)}`, undo);
    }
  }

  #describe(keys) {
    return keys[0] === this.prefix ? `everything in ${this.dataset.bucket}/${this.prefix}`
        : keys.length === 1 ? `“${keys[0].slice(this.prefix.length).replace(/\/$/, '')}”` : `${keys.length} items`;
  }

  /** Puts the selected files and folders back to the point in time that the page shows. */
  async #restorePast(keys) {
    const folders = keys.some(isPrefix);
    const undoable = this.dataset.undoable === 'true';
    if ((folders || !undoable) && !await ask(`Restore ${this.#describe(keys)}? `
        + (folders ? 'Files that were added inside since then are deleted. ' : '')
        + (undoable ? 'You can undo this.' : 'This cannot be undone.'), 'Restore', 'primary')) {
      return;
    }
    await this.#restoring(keys, selection => restore(selection, this.dataset.at, undoable));
  }

  /** Disables the buttons while the selection is restored. */
  async #restoring(keys, work) {
    this.querySelector('.selection-count').textContent = 'Restoring…';
    this.querySelectorAll('[data-act]').forEach(button => { button.disabled = true; });
    try {
      await work(this.#inHistory(keys));
    } catch (failure) {
      notify('problem', failure.message);
      this.#show();
    }
  }

  /** Deletes the delete markers of files: [{key, marker}]. */
  async #restore(deleted) {
    const problems = [];
    try {
      for (let start = 0; start < deleted.length; start += MAX_RESTORED) {
        const part = deleted.slice(start, start + MAX_RESTORED);
        problems.push(...(await call('POST', `/buckets/${this.dataset.bucket}/undelete`, {deleted: part})).problems);
      }
    } catch (failure) {
      problems.push(failure.message);
    }
    this.refresh();
    if (problems.length) {
      notify('problem', summary(problems));
    } else {
      notify('success', `Restored ${files(deleted.length)}`);
    }
  }

  #submit(event) {
    const form = event.target;
    if (form.matches('[data-new-folder]')) {
      event.preventDefault();
      const name = form.elements.name.value.replace(/^\/+|\/+$/g, '');
      visit(url(`/buckets/${this.dataset.bucket}`, {prefix: `${this.prefix}${name}/`}));
    } else if (form.matches('[data-move]')) {
      event.preventDefault();
      const folder = form.elements.prefix.value;
      const [toBucket, toPrefix] = [form.elements.bucket.value, isPrefix(folder) ? folder : `${folder}/`];
      const move = event.submitter.value === 'true';
      this.#transfer(form, {prefix: this.prefix, toBucket, toPrefix, move}, count => notify('success',
          `${move ? 'Moved' : 'Copied'} ${files(count)}`, {label: 'Show', run: () => visit(url(`/buckets/${toBucket}`, {prefix: toPrefix}))}));
    } else if (form.matches('[data-rename]')) {
      event.preventDefault();
      const [key] = this.#targets;
      const toPrefix = key.replace(/[^/]*(\/?)$/, (name, slash) => form.elements.name.value + slash);
      this.#transfer(form, {prefix: key, toBucket: this.dataset.bucket, toPrefix, move: true}, count => count && notify('success', 'Renamed'));
    }
  }

  #askForName(key) {
    const field = this.querySelector('#rename input');
    field.value = key.match(/([^/]*)\/?$/)[1];
    field.closest('dialog').showModal();
    field.setSelectionRange(0, field.value.lastIndexOf('.') > 0 && !isPrefix(key) ? field.value.lastIndexOf('.') : field.value.length);
  }

  async #transfer(form, order, report) {
    form.closest('dialog').close();
    try {
      report(await transfer(this.dataset.bucket, {keys: this.#targets, ...order}));
    } catch (failure) {
      notify('problem', failure.message);
    }
    this.#clear();
    this.refresh();
  }
}

/** The empty prefix is the whole bucket. */
function isPrefix(key) {
  return key === '' || key.endsWith('/');
}

function summary(problems) {
  return problems[0] + (problems.length > 1 ? ` And ${problems.length - 1} more.` : '');
}

/** Copies or moves in several requests and returns the number of objects. Asks once before it replaces files. */
export async function transfer(bucket, order) {
  let copied = 0;
  for (let next = {...order, after: '', ifExists: 'ASK'}; next.keys.length;) {
    const answer = await call('POST', `/buckets/${bucket}/transfer`, next);
    copied += answer.copied;
    next = {...next, keys: answer.remaining, after: answer.after};
    if (answer.existing) {
      const several = next.keys.length > 1 || isPrefix(next.keys[0]);
      const choice = await choose(`“${answer.existing}” exists already in ${order.toBucket}.`
          + (several ? ' Your choice also applies to other files that exist.' : ''), 'Replace', 'danger', several && 'Skip');
      if (!choice) {
        break;
      }
      next.ifExists = choice.toUpperCase();
    }
  }
  return copied;
}

customElements.define('anvil-folder', Folder);
