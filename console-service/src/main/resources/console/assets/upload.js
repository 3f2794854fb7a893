// Uploads files in parallel. Large files are sent in parts, so that they can pause, and continue after a reload: the
// browser's storage keeps which file belongs to which upload, and the store knows the parts that it has. It also
// keeps how far each batch of chosen files has come, so that a reload cannot lose files unnoticed.

import {ask, bytes, call, choose, element, files, icon, notify, url} from './ui.js';

const MIB = 1 << 20;
const WHOLE = 16 * MIB;
const MAX_PARTS = 9000;
/** Browsers open six connections to a server. Two are left for pages. */
const PARALLEL = 4;
const ATTEMPTS = 6;
const SHOWN = 50;
/** The number of keys that one request checks. */
const CHECKED = 100;
const REFRESH_MILLIS = 2000;
const SPEED_MILLIS = 5000;
const LARGE_FILES = 'anvil.uploads';
const BATCHES = 'anvil.batches';

const queue = [];
/** Batches of an earlier page: {bucket, prefix, name, folder, total, done, replaces}. */
let interrupted = [];
let running = 0;
let checking = 0;
let skipped = 0;
let refreshed = 0;

function remembered(storage) {
  return JSON.parse(localStorage.getItem(storage) ?? '[]');
}

/** Replaces the records that match by another one, or by none. */
function remember(storage, matches, record) {
  const records = [...remembered(storage).filter(each => !matches(each)), ...record ? [record] : []];
  if (records.length) {
    localStorage.setItem(storage, JSON.stringify(records));
  } else {
    localStorage.removeItem(storage);
  }
}

function sameBatch(first, second) {
  return ['bucket', 'prefix', 'name', 'total'].every(field => first[field] === second[field]);
}

function advance(batch, count) {
  if (batch) {
    batch.done += count;
    remember(BATCHES, each => sameBatch(each, batch), batch.done < batch.total && batch);
  }
}

function isActive(upload) {
  return upload.state === 'running' || upload.state === 'waiting';
}

class Upload {
  state = 'waiting';
  problem = '';
  sent = new Map();
  stored = 0;
  requests = new Set();
  parts = null;

  /** With `keep`, the store refuses to replace a file. */
  constructor({bucket, key, size, file, keep, batch, id}) {
    Object.assign(this, {bucket, key, size, file, keep, batch, id});
  }

  get path() {
    return `/buckets/${this.bucket}/uploads`;
  }

  get loaded() {
    return Math.min(this.size, this.stored + [...this.sent.values()].reduce((sum, part) => sum + part, 0));
  }

  matches(other) {
    return other.bucket === this.bucket && other.key === this.key;
  }

  /** Determines what is left to send. */
  async begin() {
    const {bucket, key, size, file, keep} = this;
    if (size <= WHOLE) {
      this.parts = [{number: 0, blob: file}];
      return;
    }
    const known = remembered(LARGE_FILES).find(each => this.matches(each) && each.size === size && each.modified === file.lastModified);
    let stored = [];
    if (known) {
      try {
        stored = await callUntilServed('GET', url(`${this.path}/${encodeURIComponent(known.id)}`, {key}));
        this.id = known.id;
      } catch {
        // The upload has expired. A new one begins.
      }
    }
    const partSize = Math.max(WHOLE, Math.ceil(size / MAX_PARTS / MIB) * MIB);
    if (!this.id) {
      this.id = (await call('POST', url(this.path, {key, type: file.type}))).id;
      remember(LARGE_FILES, each => this.matches(each), {bucket, key, size, keep, modified: file.lastModified, id: this.id});
    }
    const complete = new Set(stored.map(part => part.number));
    this.parts = [];
    for (let number = 1, start = 0; start < size; number++, start += partSize) {
      const blob = file.slice(start, Math.min(size, start + partSize));
      if (complete.has(number)) {
        this.stored += blob.size;
      } else {
        this.parts.push({number, blob});
      }
    }
  }

  send({number, blob}) {
    const target = number === 0 ? url(`${this.path}/whole`, {key: this.key, type: this.file.type, keep: this.keep})
        : url(`${this.path}/${encodeURIComponent(this.id)}/${number}`, {key: this.key});
    return new Promise((resolve, reject) => {
      const request = new XMLHttpRequest();
      this.requests.add(request);
      request.open('PUT', target);
      request.setRequestHeader('Accept', 'application/json');
      request.setRequestHeader('Anvil-Browser', localStorage.getItem('anvil.browser'));
      request.upload.onprogress = event => {
        this.sent.set(number, event.loaded);
        draw();
      };
      request.onloadend = () => {
        this.requests.delete(request);
        this.sent.delete(number);
        if (request.status >= 200 && request.status < 300) {
          this.stored += blob.size;
          resolve();
        } else {
          const failure = new Error(request.responseText || 'The connection was interrupted.');
          failure.final = request.status >= 400 && request.status < 500 && request.status !== 408 && request.status !== 429;
          failure.status = request.status;
          reject(failure);
        }
      };
      request.send(blob);
    });
  }

  async finish() {
    if (this.id) {
      await callUntilServed('POST', url(`${this.path}/${encodeURIComponent(this.id)}/complete`, {key: this.key, keep: this.keep}));
      this.forget();
    }
    this.state = 'done';
    advance(this.batch, 1);
  }

  forget() {
    remember(LARGE_FILES, each => this.matches(each));
  }

  pause() {
    this.state = 'paused';
    this.requests.forEach(request => request.abort());
  }

  resume() {
    this.state = this.parts || this.busy ? 'running' : 'waiting';
    this.problem = '';
  }

  cancel() {
    this.pause();
    queue.splice(queue.indexOf(this), 1);
    advance(this.batch, 1);
    if (this.id) {
      call('DELETE', url(`${this.path}/${encodeURIComponent(this.id)}`, {key: this.key})).catch(() => {});
      this.forget();
    }
    draw();
  }

  fail(failure) {
    if (this.state !== 'paused') {
      this.state = failure.status === 412 ? 'exists' : 'failed';
      this.problem = failure.message;
    }
  }
}

/** Starts as many requests as allowed, in the order of the queue. */
function work() {
  for (const upload of queue) {
    if (running >= PARALLEL) {
      break;
    }
    if (upload.state === 'waiting') {
      upload.state = 'running';
      occupy(async () => upload.begin(), upload);
    }
    if (upload.state === 'running' && !upload.busy && upload.parts?.length === 0) {
      // Only the completion is left, which has failed before.
      occupy(async () => {}, upload);
    }
    while (running < PARALLEL && upload.state === 'running' && upload.parts?.length) {
      const part = upload.parts.shift();
      occupy(() => attempt(upload, part), upload);
    }
  }
  draw();
}

async function occupy(task, upload) {
  running++;
  upload.busy = (upload.busy ?? 0) + 1;
  try {
    await task();
  } catch (failure) {
    upload.fail(failure);
  }
  upload.busy--;
  if (upload.state === 'running' && upload.busy === 0 && upload.parts?.length === 0) {
    try {
      upload.busy++;
      await upload.finish();
    } catch (failure) {
      upload.fail(failure);
    }
    upload.busy--;
  }
  running--;
  work();
  const finished = !queue.some(isActive);
  if (finished ? queue.some(each => each.state === 'done') : upload.state === 'done' && performance.now() - refreshed > REFRESH_MILLIS) {
    refreshed = performance.now();
    document.dispatchEvent(new CustomEvent('anvil:uploaded', {detail: {finished}}));
  }
}

/** Requests that list parts or files need memory, and are refused while the console is busy. */
async function callUntilServed(method, path, body) {
  for (let attempts = 1; ; attempts++) {
    try {
      return await call(method, path, body);
    } catch (failure) {
      if (failure.status !== 503 || attempts === ATTEMPTS) {
        throw failure;
      }
      await backOff(attempts);
    }
  }
}

function backOff(attempts) {
  return new Promise(resolve => setTimeout(resolve, Math.random() * 500 * 2 ** attempts));
}

async function attempt(upload, part) {
  for (let attempts = 1; ; attempts++) {
    try {
      await upload.send(part);
      return;
    } catch (failure) {
      if (failure.final || attempts === ATTEMPTS || upload.state !== 'running') {
        upload.parts.unshift(part);
        throw failure;
      }
      await backOff(attempts);
      if (upload.state !== 'running') {
        upload.parts.unshift(part);
        return;
      }
    }
  }
}

/** The destination is {bucket, prefix, consequence}; the latter says what becomes of replaced files. */
export function addFiles(chosen, destination) {
  return addBatch(chosen.map(file => ({file, path: file.webkitRelativePath || file.name})), destination);
}

async function addBatch(chosen, {bucket, prefix, consequence = ''}) {
  if (!chosen.length) {
    return;
  }
  const roots = [...new Set(chosen.map(({path}) => path.split('/')[0]))].sort();
  const batch = {bucket, prefix, name: roots[0] + (roots.length > 1 ? ` and ${roots.length - 1} more` : ''),
    folder: roots.length === 1 && chosen[0].path.includes('/'), total: chosen.length, done: 0, replaces: false};
  const earlier = interrupted.find(each => sameBatch(each, batch));
  const existing = await findExisting(bucket, chosen.map(({path}) => prefix + path));
  if (!existing) {
    return;
  }
  // When a batch continues that replaces nothing, the existing files are those that it has uploaded or skipped.
  if (existing.size && !(earlier && !earlier.replaces)) {
    const what = existing.size === 1 ? `“${[...existing][0].slice(prefix.length)}” exists`
        : `${existing.size.toLocaleString('en')} of ${files(chosen.length)} exist`;
    const choice = await choose(`${what} already. ${consequence}`, 'Replace', 'danger', existing.size < chosen.length && 'Skip');
    if (!choice) {
      return;
    }
    batch.replaces = choice === 'Replace';
  }
  if (queue.every(upload => upload.state === 'done')) {
    queue.length = skipped = 0;
  }
  interrupted = interrupted.filter(each => each !== earlier);
  const wanted = chosen.filter(({path}) => batch.replaces || !existing.has(prefix + path));
  // A single large file has a record of its own.
  const recorded = chosen.length > 1 || chosen[0].file.size <= WHOLE ? batch : null;
  skipped += chosen.length - wanted.length;
  advance(recorded, chosen.length - wanted.length);
  add(wanted.map(({file, path}) => new Upload({bucket, key: prefix + path, size: file.size, file, keep: !existing.has(prefix + path), batch: recorded})));
}

/** Returns the keys that exist, or null after a failure. */
async function findExisting(bucket, keys) {
  const existing = new Set();
  checking += keys.length;
  draw();
  try {
    for (let start = 0; start < keys.length; start += CHECKED) {
      const found = await callUntilServed('POST', `/buckets/${bucket}/uploads/existing`, keys.slice(start, start + CHECKED));
      found.forEach(key => existing.add(key));
    }
    return existing;
  } catch (failure) {
    notify('problem', `Nothing was uploaded. ${failure.message}`);
    return null;
  } finally {
    checking -= keys.length;
    draw();
  }
}

function add(uploads) {
  for (const stopped of queue.filter(each => PROBLEMS.includes(each.state) && uploads.some(upload => upload.matches(each)))) {
    queue.splice(queue.indexOf(stopped), 1);
    // The same batch may have begun again, with a record of its own.
    advance(uploads.some(({batch}) => batch && stopped.batch && sameBatch(batch, stopped.batch)) ? null : stopped.batch, 1);
  }
  uploads.forEach(upload => queue.push(upload));
  work();
}

/** Adds dropped files and folders. */
export async function addDropped(entries, destination) {
  const dropped = [];
  const read = async (entry, path) => {
    if (entry.isFile) {
      dropped.push({file: await new Promise((resolve, reject) => entry.file(resolve, reject)), path: path + entry.name});
      return;
    }
    const reader = entry.createReader();
    for (;;) {
      const page = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
      if (!page.length) {
        return;
      }
      for (const child of page) {
        await read(child, `${path}${entry.name}/`);
      }
    }
  };
  try {
    for (const entry of entries) {
      await read(entry, '');
    }
  } catch {
    notify('problem', 'The browser could not read all dropped files.');
  }
  await addBatch(dropped, destination);
}

/** Lists the uploads that a reload has interrupted. Only the person can give the browser their files again. */
export function showInterrupted() {
  interrupted = remembered(BATCHES);
  for (const known of remembered(LARGE_FILES)) {
    queue.push(Object.assign(new Upload({keep: false, ...known}), {state: 'interrupted'}));
  }
  draw();
}

// A batch that makes progress belongs to another tab.
window.addEventListener('storage', () => {
  interrupted = interrupted.filter(batch => remembered(BATCHES).some(each => sameBatch(each, batch) && each.done === batch.done));
  draw();
});

function chooseAgain(upload) {
  const input = element('input', {type: 'file', change: () => {
    const file = input.files[0];
    if (file.size === upload.size) {
      add([new Upload({...upload, file, id: undefined})]);
    } else {
      notify('problem', `This is another file. Choose ${upload.key.split('/').pop()}.`);
    }
  }});
  input.click();
}

function chooseBatchAgain(batch) {
  const input = element('input', {type: 'file', multiple: true, webkitdirectory: batch.folder, change: () => {
    if (batch.folder && input.files[0]?.webkitRelativePath.split('/')[0] !== batch.name) {
      notify('problem', `This is another folder. Choose ${batch.name}.`);
    } else {
      addFiles([...input.files], batch);
    }
  }});
  input.click();
}

function dismiss(batch) {
  interrupted = interrupted.filter(each => each !== batch);
  remember(BATCHES, each => sameBatch(each, batch));
  draw();
}

// The panel: one bar for all files, and a row for each problem.

const PROBLEMS = ['failed', 'exists', 'interrupted'];
let panel = null;
let planned = false;
/** The progress of the last seconds: [time, bytes]. */
let samples = [];

function draw() {
  if (!planned) {
    planned = true;
    requestAnimationFrame(() => {
      planned = false;
      render();
    });
  }
}

function button(label, symbol, click) {
  return element('button', {class: 'button button-quiet button-icon', type: 'button', 'aria-label': label, title: label, click},
      icon(symbol));
}

function row(name, text, label, run, cancel) {
  return element('li', {}, element('div', {}, element('span', {class: 'truncate', title: name}, name), element('small', {class: 'soft'}, text)),
      element('button', {class: 'button', type: 'button', click: run}, label), button(`Give up ${name}`, 'x', cancel));
}

function problemRow(problem) {
  if (!(problem instanceof Upload)) {
    const {bucket, prefix, name, total, done, folder} = problem;
    return row(name, `${(total - done).toLocaleString('en')} of ${files(total)} ${total - done === 1 ? 'is' : 'are'} missing in ${bucket}/${prefix}`,
        folder ? 'Choose the folder again' : 'Choose again', () => chooseBatchAgain(problem), () => dismiss(problem));
  }
  const [text, label, run] = {
    failed: [problem.problem, 'Try again', () => resume([problem])],
    exists: ['A file with this name exists already.', 'Replace', () => resume([Object.assign(problem, {keep: false})])],
    interrupted: ['Interrupted. It continues where it stopped.', 'Choose the file', () => chooseAgain(problem)],
  }[problem.state];
  return row(problem.key.split('/').pop(), text, label, run, () => problem.cancel());
}

function resume(uploads) {
  uploads.forEach(upload => upload.resume());
  work();
}

function inState(state) {
  return queue.filter(upload => upload.state === state);
}

/** Returns the speed and the time that is left, as soon as they are known. */
function forecast(loaded, size) {
  const now = performance.now();
  samples = [...samples.filter(([time], at) => (samples[at + 1]?.[0] ?? now) > now - SPEED_MILLIS), [now, loaded]];
  const [since, before] = samples[0];
  if (now - since < 1000 || loaded <= before) {
    return '';
  }
  const speed = (loaded - before) * 1000 / (now - since);
  const seconds = Math.ceil((size - loaded) / speed);
  const left = seconds < 90 ? `${Math.max(1, seconds)} s` : seconds < 5400 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
  return ` · ${bytes(Math.round(speed))}/s · ${left} left`;
}

function createPanel() {
  panel = {title: element('h2', {class: 'truncate'}), bar: element('progress', {'max': 1, 'aria-label': 'All uploads'}),
    detail: element('small', {class: 'soft'}), list: element('ul', {}), problems: [],
    pause: button('Pause', 'pause', () => { queue.filter(isActive).forEach(upload => upload.pause()); draw(); }),
    resume: button('Continue', 'play', () => resume(inState('paused'))),
    retry: button('Try all again', 'refresh', () => resume(inState('failed')))};
  document.getElementById('transfers').replaceChildren(element('section', {'class': 'transfers card', 'aria-label': 'Uploads'},
      element('div', {class: 'row', role: 'status'}, panel.title, panel.pause, panel.resume, panel.retry, button('Close', 'x', close)),
      panel.bar, panel.detail, panel.list));
}

function render() {
  const folder = document.querySelector('anvil-folder');
  folder?.classList.toggle('uploading', queue.some(upload => isActive(upload) && upload.bucket === folder.dataset.bucket
      && upload.key.startsWith(folder.dataset.prefix ?? '')));
  if (!queue.length && !interrupted.length && !checking && !skipped) {
    document.getElementById('transfers').replaceChildren();
    panel = null;
    return;
  }
  if (!panel) {
    createPanel();
  }
  const stopped = queue.filter(upload => PROBLEMS.includes(upload.state));
  const moving = queue.filter(upload => !PROBLEMS.includes(upload.state));
  const size = moving.reduce((sum, upload) => sum + upload.size, 0);
  const loaded = moving.reduce((sum, upload) => sum + upload.loaded, 0);
  const [done, active, paused] = [inState('done').length, queue.some(isActive), inState('paused').length > 0];
  const what = moving.length === 1 ? moving[0].key.split('/').pop() : files(moving.length);
  const title = active ? `Uploading ${what}` : paused ? 'Paused' : checking ? `Preparing ${files(checking)}`
      : stopped.length ? `${files(stopped.length)} not uploaded` : interrupted.length ? 'An upload is not complete' : `Uploaded ${files(done)}`;
  if (panel.title.textContent !== title) {
    panel.title.textContent = title;
  }
  samples = active ? samples : [];
  panel.bar.hidden = !active && !paused;
  panel.bar.value = size ? loaded / size : 0;
  panel.detail.textContent = active || paused
      ? `${moving.length > 1 ? `${done.toLocaleString('en')} done · ` : ''}${bytes(loaded)} of ${bytes(size)}${active ? forecast(loaded, size) : ''}`
      : [done && (stopped.length ? `${files(done)} uploaded` : bytes(size)), skipped && `${files(skipped)} existed already`].filter(Boolean).join(' · ');
  panel.pause.hidden = !active;
  panel.resume.hidden = active || !paused;
  panel.retry.hidden = inState('failed').length < 2;
  // Buttons that are replaced during a click would lose it.
  const problems = [...interrupted, ...stopped].slice(0, SHOWN);
  const shown = problems.flatMap(problem => [problem, problem.state]);
  if (shown.length !== panel.problems.length || shown.some((each, at) => each !== panel.problems[at])) {
    panel.problems = shown;
    panel.list.replaceChildren(...problems.map(problemRow));
  }
}

async function close() {
  const open = queue.filter(upload => upload.state !== 'done');
  if ((open.length || interrupted.length) && !await ask('Cancel the uploads that are not finished?', 'Cancel uploads')) {
    return;
  }
  queue.filter(upload => upload.state !== 'done').forEach(upload => upload.cancel());
  interrupted.forEach(dismiss);
  queue.length = skipped = 0;
  draw();
}

// A finished panel would cover a part of the next page.
document.addEventListener('htmx:afterSettle', event => {
  if (event.detail.elt.id === 'page' && !interrupted.length && queue.every(upload => upload.state === 'done')) {
    close();
  }
});

window.addEventListener('beforeunload', event => {
  if (checking || queue.some(upload => isActive(upload) || upload.state === 'paused')) {
    event.preventDefault();
  }
});
