// What the browser adds to a row when it becomes visible: the size of a folder, or the thumbnail of an image.

import {bytes, call, element, url} from './ui.js';

/** Browsers open six connections to a server, and uploads may use four. */
const PARALLEL = 2;
/** Each request counts up to 10,000 files. */
const SIZE_REQUESTS = 5;
/** The browser loads the whole image, so a list has thumbnails only for small ones. */
const MAX_IMAGE_BYTES = {list: 2 << 20, tiles: 32 << 20};
const MAX_PIXELS = 100e6;
const THUMBNAIL_PIXELS = 320;
const MAX_THUMBNAILS = 1000;

/** Thumbnails exist only in the memory of the page. */
const thumbnails = new Map();
const visible = new Set();
let running = 0;

const observer = new IntersectionObserver(changes => {
  changes.forEach(({target, isIntersecting}) => isIntersecting ? visible.add(target) : visible.delete(target));
  work();
}, {rootMargin: '200px'});

/** Replaces the observed rows by those of this folder. */
export function observe(folder) {
  observer.disconnect();
  visible.clear();
  const limit = MAX_IMAGE_BYTES[folder.matches('.tiles') ? 'tiles' : 'list'];
  for (const row of folder.querySelectorAll('tr:is([data-image], [data-measure]):not([data-loaded])')) {
    if (thumbnails.has(identity(row))) {
      thumbnail(row);
    } else if (!(row.dataset.bytes > limit)) {
      observer.observe(row);
    }
  }
}

function work() {
  for (const row of visible) {
    if (running >= PARALLEL) {
      return;
    }
    visible.delete(row);
    observer.unobserve(row);
    running++;
    // After a failure the row keeps its icon, or has no size.
    (row.dataset.image ? thumbnail(row) : size(row)).catch(failure => { row.title = failure.message; }).finally(() => {
      running--;
      work();
    });
  }
}

function identity(row) {
  return `${row.dataset.image} ${row.dataset.bytes} ${row.querySelector('time')?.dateTime}`;
}

/** An image element runs no scripts, and only its pixels are used. */
async function thumbnail(row) {
  row.dataset.loaded = '';
  const key = identity(row);
  if (!thumbnails.has(key)) {
    const image = new Image();
    await new Promise((resolve, reject) => Object.assign(image, {onload: resolve,
      onerror: () => reject(new Error('The browser cannot show this image.')), src: row.dataset.image}));
    const {naturalWidth: width, naturalHeight: height} = image;
    if (!(width * height > 0 && width * height <= MAX_PIXELS)) {
      return;
    }
    const scale = Math.min(1, THUMBNAIL_PIXELS / Math.sqrt(width * height));
    const canvas = element('canvas', {width: Math.ceil(width * scale), height: Math.ceil(height * scale)});
    const context = canvas.getContext('2d');
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    if (thumbnails.size >= MAX_THUMBNAILS) {
      thumbnails.delete(thumbnails.keys().next().value);
    }
    thumbnails.set(key, canvas.toDataURL('image/webp', 0.8));
  }
  row.querySelector('.thumb').replaceChildren(element('img', {src: thumbnails.get(key), alt: ''}));
}

async function size(row) {
  row.dataset.loaded = '';
  const total = await measure(row.closest('anvil-folder'), row.dataset.measure, SIZE_REQUESTS);
  row.querySelector('.number').replaceChildren(element('span', {class: 'wide'}, `${total.text} · `),
      `${total.complete ? '' : '> '}${bytes(total.bytes)}`);
}

/** Adds up the files with a prefix, with a limited number of requests. Returns {bytes, complete, text}. */
export async function measure(folder, prefix, requests) {
  const {bucket, at = ''} = folder.dataset;
  let [count, sum, after, complete] = [0, 0, '', true];
  do {
    const part = await call('GET', url(`/buckets/${bucket}/size`, {prefix, at, after}));
    count += part.files;
    sum += part.bytes;
    after = part.next;
    complete = !after && !part.restricted;
  } while (after && --requests > 0 && folder.isConnected);
  return {bytes: sum, complete, text: `${count.toLocaleString('en')}${complete ? '' : '+'} ${count === 1 ? 'file' : 'files'}`};
}
