// The dialogs of an object that change its key or delete it.

import {call, notify, url, visit} from './ui.js';
import {transfer} from './folder.js';
import {undelete} from './history.js';

class StoredObject extends HTMLElement {
  connectedCallback() {
    this.addEventListener('submit', event => {
      event.preventDefault();
      const form = event.target;
      form.closest('dialog').close();
      const work = form.matches('[data-delete]') ? this.#delete()
          : this.#transfer(form.elements.bucket.value, form.elements.key.value, event.submitter.value === 'true');
      work.catch(failure => notify('problem', failure.message));
    });
  }

  async #delete() {
    const {bucket, key, prefix = '', undoable} = this.dataset;
    const answer = await call('POST', `/buckets/${bucket}/delete`, {keys: [key]});
    if (answer.problems.length) {
      throw new Error(answer.problems[0]);
    }
    const marker = answer.deleted[0].marker;
    visit(url(`/buckets/${bucket}`, {prefix}));
    const undo = async () => {
      if (marker) {
        await call('POST', `/buckets/${bucket}/undelete`, {deleted: answer.deleted});
        visit(url(`/buckets/${bucket}/object`, {key}));
      } else {
        await undelete({bucket, prefix, keys: [key]}, '');
      }
    };
    notify('success', `Deleted ${key.slice(prefix.length)}`, (marker || undoable === 'true')
        && {label: 'Undo', run: () => undo().catch(failure => notify('problem', failure.message))});
  }

  async #transfer(toBucket, toKey, move) {
    const {bucket, key} = this.dataset;
    if (await transfer(bucket, {keys: [key], prefix: key, toBucket, toPrefix: toKey, move})) {
      visit(url(`/buckets/${toBucket}/object`, {key: toKey}));
      notify('success', move ? 'Moved' : 'Copied');
    }
  }
}

customElements.define('anvil-object', StoredObject);
