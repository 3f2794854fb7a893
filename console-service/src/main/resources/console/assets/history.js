// Restores, undeletions, undos and merges, each with a notice that can undo it.

import {ask, call, files, notify, url, visit} from './ui.js';

/** Returns the time of the catalogue. Files that are deleted afterwards can be brought back with it. */
export async function catalogueTime(bucket) {
  return (await call('GET', `/buckets/${bucket}/history/now`)).now;
}

const ENCRYPTION_REFUSED = 422;

/** Returns a function that posts changes to a path. It asks once if the bucket refuses the encryption of the files. */
function sender(path, parameters = {}) {
  let keepEncryption = false;
  return async function send(body) {
    try {
      return await call('POST', url(path, {...parameters, keepEncryption}), body);
    } catch (failure) {
      if (failure.status !== ENCRYPTION_REFUSED || !await ask('Some of these files are not encrypted as the bucket now requires. '
          + 'Accept them as they are? This needs the permission to change the encryption of the bucket.', 'Accept')) {
        throw failure;
      }
      keepEncryption = true;
      return send(body);
    }
  };
}

/**
 * Restores or undeletes a selection in as many requests as necessary, and returns {objects, reversals, pending}.
 * The selection is {bucket, prefix, keys}; without keys it means all files with the prefix.
 */
async function change(action, {bucket, prefix, keys}, at) {
  const outcome = {objects: 0, reversals: [], pending: false};
  const send = sender(`/buckets/${bucket}/history/${action}`);
  let remaining = keys;
  do {
    const answer = await send({prefix, keys: remaining, at});
    outcome.objects += answer.objects;
    outcome.reversals.push(...answer.reversals);
    outcome.pending = answer.pending;
    remaining = answer.remaining;
  } while (remaining.length);
  return outcome;
}

/** Takes back exactly the changes of an outcome. A restore would also discard all later work. */
async function reverse(bucket, {reversals}) {
  const outcome = {objects: 0, skipped: 0, pending: false};
  for (const reversal of reversals.toReversed()) {
    const answer = await sender(`/buckets/${bucket}/history/undo`, reversal)();
    outcome.objects += answer.objects;
    outcome.skipped += answer.skipped;
    outcome.pending = answer.pending;
  }
  return outcome;
}

/** Shows the present state of a selection, and a notice whose button reverses the outcome. */
function report(outcome, verb, selection, undoable) {
  const conflicts = outcome.skipped ? `. Skipped ${files(outcome.skipped)} with later changes` : '';
  visit(url(`/buckets/${selection.bucket}`, {prefix: selection.prefix.slice(0, selection.prefix.lastIndexOf('/') + 1)}));
  if (outcome.pending) {
    notify('success', 'Many files are affected. They all change at once when the store is ready; reload the page then.');
  } else if (outcome.objects === 0) {
    notify('success', `No file had to be changed${conflicts}`);
  } else {
    const undo = () => reverse(selection.bucket, outcome)
        .then(undone => report(undone, 'Put back', selection, false), failure => notify('problem', failure.message));
    notify('success', `${verb} ${files(outcome.objects)}${conflicts}`, undoable && {label: 'Undo', run: undo});
  }
}

export async function restore(selection, at, undoable) {
  report(await change('restore', selection, at), 'Restored', selection, undoable);
}

/** Brings back the files of a selection that were deleted after a time. */
export async function undelete(selection, since) {
  const outcome = await change('undelete', selection, since);
  if (outcome.objects === 0 && !outcome.pending) {
    throw new Error('Nothing was restored: the files exist again, or the history no longer has them. A snapshot may have an earlier state.');
  }
  report(outcome, 'Restored', selection, false);
}

/** An element around a form, whose button is disabled while `run` works. */
class ChangeForm extends HTMLElement {
  connectedCallback() {
    this.addEventListener('submit', async event => {
      event.preventDefault();
      event.submitter.disabled = true;
      try {
        await this.run(event.target, this.dataset.undoable === 'true');
        this.closest('dialog')?.close();
      } catch (failure) {
        notify('problem', failure.message);
      }
      event.submitter.disabled = false;
    });
  }
}

customElements.define('anvil-restore', class extends ChangeForm {
  async run(form, undoable) {
    const {bucket, prefix = '', key, at} = this.dataset;
    // The dialog for a prefix has said so already.
    if (!key || undoable || await ask('Replace the present file? This cannot be undone.', 'Restore')) {
      await restore({bucket, prefix, keys: key ? [key] : []}, at, undoable);
    }
  }
});

customElements.define('anvil-undelete', class extends ChangeForm {
  async run() {
    const {bucket, prefix = '', key} = this.dataset;
    await undelete({bucket, prefix, keys: [key]}, '');
  }
});

customElements.define('anvil-undo', class extends ChangeForm {
  async run(form) {
    const {bucket} = this.dataset;
    const chosen = Object.fromEntries(new FormData(form));
    const outcome = await sender(`/buckets/${bucket}/history/undo`, chosen)();
    report(outcome, 'Undid the changes of', {bucket, prefix: chosen.prefix}, true);
  }
});

customElements.define('anvil-merge', class extends ChangeForm {
  async run(form, undoable) {
    const {branch, bucket} = this.dataset;
    const send = sender(`/buckets/${branch}/merge`);
    const outcome = await send({overwrite: Boolean(form.elements.overwrite?.checked)});
    report(outcome, 'Merged', {bucket, prefix: '', keys: []}, undoable);
  }
});
