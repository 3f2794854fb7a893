// The object browser: selection, keyboard, drag and drop, deletion with undo, copying and moving.

import {ask, call, element, notify, url, visit} from './app.js';
import {catalogueTime, restore, undelete} from './history.js';

/** The number of files that one request restores. */
const MAX_RESTORED = 1000;

/** The number of files that "Select all" loads. */
const MAX_SELECTED = 10000;

class Folder extends HTMLElement {
  #ended = new AbortController();
  #last = null;
  #selectsAll = false;

  connectedCallback() {
    const options = {signal: this.#ended.signal};
    this.addEventListener('click', event => this.#click(event));
    this.addEventListener('change', event => this.#change(event));
    this.addEventListener('submit', event => this.#submit(event));
    this.addEventListener('htmx:afterSettle', () => this.#selectsAll ? this.#selectAll() : this.#show());
    document.addEventListener('keydown', event => this.#key(event), options);
    document.addEventListener('anvil:uploaded', () => this.refresh(), options);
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
          const transfer = event.dataTransfer;
          import('./upload.js').then(module => module.addDropped(transfer, this.dataset.bucket, this.prefix));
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
    htmx.trigger(this.querySelector('[name="filter"]'), 'search');
  }

  get #boxes() {
    return [...this.querySelectorAll('input[name="key"]')];
  }

  get #selected() {
    return this.#boxes.filter(box => box.checked).map(box => box.value);
  }

  #show() {
    const count = this.#selected.length;
    this.querySelector('.selection').hidden = count === 0;
    this.querySelector('.search').hidden = count > 0;
    this.querySelector('.selection-count').textContent = this.#selectsAll ? `Selecting ${count}…` : `${count} selected`;
    this.querySelectorAll('[data-act]').forEach(button => { button.disabled = this.#selectsAll; });
    const all = this.querySelector('[data-all]');
    if (all) {
      all.checked = count > 0 && count === this.#boxes.length && (this.#selectsAll || !this.#next);
      all.indeterminate = count > 0 && !all.checked;
    }
  }

  /** The last row, if the folder has more files than the table. It loads them when it becomes visible. */
  get #next() {
    return this.querySelector('.folder-table tr[hx-trigger="revealed"]');
  }

  /** Selects the files of the table, and loads the next ones, which are then selected too. */
  #selectAll() {
    this.#boxes.forEach(box => { box.checked = true; });
    const limited = this.#next && this.#boxes.length >= MAX_SELECTED;
    this.#selectsAll = Boolean(this.#next) && !limited;
    this.#show();
    // htmx sets the same attribute, so that each row loads the next ones once.
    if (this.#selectsAll && !this.#next.dataset.hxRevealed) {
      this.#next.dataset.hxRevealed = 'true';
      htmx.trigger(this.#next, 'revealed');
    } else if (limited) {
      notify('problem', `Only the first ${this.#boxes.length} files are selected. Select the folder itself to include all.`);
    }
  }

  #change(event) {
    this.#selectsAll = false;
    if (event.target.matches('[data-all]') && event.target.checked) {
      this.#selectAll();
    } else {
      if (event.target.matches('[data-all]')) {
        this.#boxes.forEach(box => { box.checked = false; });
      }
      this.#show();
    }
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
    const upload = event.target.closest('[data-upload]');
    if (upload) {
      upload.closest('details').open = false;
      const input = element('input', {type: 'file', multiple: true, webkitdirectory: upload.dataset.upload === 'folder',
        change: () => import('./upload.js').then(module =>
          module.addFiles([...input.files], this.dataset.bucket, this.prefix))});
      input.click();
    }
    const action = event.target.closest('[data-act]')?.dataset.act;
    if (action === 'download') {
      this.#download();
    } else if (action === 'delete') {
      this.#delete();
    } else if (action === 'restore') {
      this.#restore(this.#boxes.filter(box => box.checked).map(box => ({key: box.value, marker: box.dataset.marker})));
    } else if (action === 'undelete') {
      this.#restoring(selection => undelete(selection, ''));
    } else if (action === 'restore-past') {
      this.#restorePast();
    } else if (action === 'move') {
      this.querySelector('#move').showModal();
    }
  }

  #key(event) {
    if (event.target.closest('input:not([type="checkbox"]), textarea, select, dialog, summary') || event.ctrlKey
        || event.metaKey || event.altKey) {
      return;
    }
    const links = [...this.querySelectorAll('.folder-table a.name')];
    const row = document.activeElement.closest?.('.folder-table tr');
    const at = row ? links.indexOf(row.querySelector('a.name')) : -1;
    if (event.key === 'ArrowDown' || event.key === 'j') {
      links[Math.min(at + 1, links.length - 1)]?.focus();
    } else if (event.key === 'ArrowUp' || event.key === 'k') {
      links[Math.max(at - 1, 0)]?.focus();
    } else if (event.key === 'x' && row) {
      row.querySelector('input[name="key"]')?.click();
    } else if (event.key === 'Delete' && this.#selected.length && !this.#selectsAll && this.dataset.delete === 'true') {
      this.#delete();
    } else if (event.key === 'Escape') {
      this.#clear();
    } else {
      return;
    }
    event.preventDefault();
  }

  #clear() {
    this.#selectsAll = false;
    this.#boxes.forEach(box => { box.checked = false; });
    this.#show();
  }

  #download() {
    const keys = this.#selected;
    const at = this.dataset.at ?? '';
    if (keys.length === 1 && !keys[0].endsWith('/')) {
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

  async #delete() {
    const keys = this.#selected;
    const folders = keys.some(key => key.endsWith('/'));
    const versioned = this.dataset.versioned === 'true';
    const undoable = this.dataset.undoable === 'true';
    if (folders || !(versioned || undoable)) {
      const consequence = versioned ? 'The files can be restored from their versions.'
          : undoable ? 'The files can be restored from the history.'
          : this.dataset.historyOff === 'true' ? 'This cannot be undone.' : 'You may not restore files in this bucket.';
      if (!await ask(`Delete ${this.#describe(keys)}${folders ? ' and everything inside' : ''}? ${consequence}`, 'Delete')) {
        return;
      }
    }
    const deleted = [];
    const problems = [];
    let since;
    try {
      since = !versioned && undoable && await catalogueTime(this.dataset.bucket);
      for (let remaining = keys; remaining.length;) {
        const answer = await call('POST', `/buckets/${this.dataset.bucket}/delete`, {keys: remaining});
        deleted.push(...answer.deleted);
        problems.push(...answer.problems);
        remaining = answer.remaining;
      }
    } catch (failure) {
      problems.push(failure.message);
    }
    this.refresh();
    if (problems.length) {
      notify('problem', summary(problems));
    }
    if (deleted.length) {
      const selection = {bucket: this.dataset.bucket, prefix: this.prefix, keys};
      const undo = (versioned || since) && {label: 'Undo', run: () => versioned ? this.#restore(deleted)
          : undelete(selection, since).catch(failure => notify('problem', failure.message))};
      notify('success', `Deleted ${deleted.length === 1 ? '1 file' : `${deleted.length} files`}`, undo);
    }
  }

  #describe(keys) {
    return keys.length === 1 ? `“${keys[0].slice(this.prefix.length).replace(/\/$/, '')}”` : `${keys.length} items`;
  }

  /** Puts the selected files and folders back to the point in time that the page shows. */
  async #restorePast() {
    const keys = this.#selected;
    const folders = keys.some(key => key.endsWith('/'));
    const undoable = this.dataset.undoable === 'true';
    if ((folders || !undoable) && !await ask(`Restore ${this.#describe(keys)}? `
        + (folders ? 'Files that were added inside since then are deleted. ' : '')
        + (undoable ? 'You can undo this.' : 'This cannot be undone.'), 'Restore', 'primary')) {
      return;
    }
    await this.#restoring(selection => restore(selection, this.dataset.at, undoable));
  }

  /** Disables the buttons while the selection is restored. */
  async #restoring(work) {
    this.querySelector('.selection-count').textContent = 'Restoring…';
    this.querySelectorAll('[data-act]').forEach(button => { button.disabled = true; });
    try {
      await work({bucket: this.dataset.bucket, prefix: this.prefix, keys: this.#selected});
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
      notify('success', `Restored ${deleted.length === 1 ? '1 file' : `${deleted.length} files`}`);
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
      form.closest('dialog').close();
      this.#transfer(form.elements.bucket.value, form.elements.prefix.value, event.submitter.value === 'true');
    }
  }

  async #transfer(toBucket, folder, move) {
    const toPrefix = folder === '' || folder.endsWith('/') ? folder : `${folder}/`;
    let copied = 0;
    try {
      copied = await transfer(this.dataset.bucket,
          {keys: this.#selected, prefix: this.prefix, toBucket, toPrefix, after: '', move});
      notify('success', `${move ? 'Moved' : 'Copied'} ${copied === 1 ? '1 file' : `${copied} files`}`,
          {label: 'Show', run: () => visit(url(`/buckets/${toBucket}`, {prefix: toPrefix}))});
    } catch (failure) {
      notify('problem', failure.message);
    }
    this.#clear();
    this.refresh();
  }
}

function summary(problems) {
  return problems[0] + (problems.length > 1 ? ` And ${problems.length - 1} more.` : '');
}

/** Copies or moves in several requests and returns the number of objects. */
export async function transfer(bucket, order) {
  let copied = 0;
  for (let next = order; next.keys.length;) {
    const answer = await call('POST', `/buckets/${bucket}/transfer`, next);
    copied += answer.copied;
    next = {...next, keys: answer.remaining, after: answer.after};
  }
  return copied;
}

customElements.define('anvil-folder', Folder);
