// What every page needs: the theme, dialogs, menus, notices, local times, and loading the modules of custom elements.

import {openPalette, showKeys} from './palette.js';
import {ask, copy, copyLink, localTime, notify} from './ui.js';

/** The module of each custom element. A module is loaded when its element appears on a page. */
const ELEMENTS = {
  'anvil-folder': './folder.js',
  'anvil-markdown': './markdown.js',
  'anvil-merge': './history.js',
  'anvil-object': './object.js',
  'anvil-policy-editor': './policy-editor.js',
  'anvil-restore': './history.js',
  'anvil-time-slider': './time-slider.js',
  'anvil-traffic-charts': './traffic-charts.js',
  'anvil-undelete': './history.js',
  'anvil-undo': './history.js',
};

/** The server passes notices in a cookie, so that they survive a redirect. */
function showNotice() {
  const found = document.cookie.split('; ').find(cookie => cookie.startsWith('anvil_notice='));
  if (found) {
    document.cookie = 'anvil_notice=; Path=/; Max-Age=0; SameSite=Strict';
    const text = decodeURIComponent(found.slice('anvil_notice='.length));
    const colon = text.indexOf(':');
    notify(text.slice(0, colon), text.slice(colon + 1));
  }
}

const localSecond = new Intl.DateTimeFormat(undefined, {dateStyle: 'medium', timeStyle: 'medium'});
const localClock = new Intl.DateTimeFormat(undefined, {timeStyle: 'medium'});
const localDay = new Intl.DateTimeFormat(undefined, {dateStyle: 'medium'});

const relative = new Intl.RelativeTimeFormat('en');
const WEEK_SECONDS = 7 * 86400;
const RECENT_BUCKETS = 5;

function showRelativeTimes() {
  for (const time of document.querySelectorAll('time[data-relative]')) {
    const date = new Date(time.dateTime);
    const seconds = (date - Date.now()) / 1000;
    const [unit, length] = [['day', 86400], ['hour', 3600], ['minute', 60]].find(([, each]) => Math.abs(seconds) >= each) ?? [];
    const text = Math.abs(seconds) >= WEEK_SECONDS ? localDay.format(date)
        : unit ? relative.format(Math.round(seconds / length), unit) : seconds > 5 ? 'in a moment' : 'just now';
    // A folder can have thousands of rows, of which few change.
    if (time.textContent !== text) {
      time.textContent = text;
      time.title = localSecond.format(date);
    }
  }
}

/** The start page lists these buckets first. They are not in a cookie, which pages on other ports could read. */
function rememberBucket() {
  const bucket = location.pathname.match(/^\/buckets\/([^/]+)/)?.[1];
  if (bucket) {
    const earlier = localStorage.getItem('anvil.buckets')?.split(',') ?? [];
    localStorage.setItem('anvil.buckets', [...new Set([bucket, ...earlier])].slice(0, RECENT_BUCKETS).join(','));
  }
}

function prepare(root) {
  rememberBucket();
  showRelativeTimes();
  for (const time of root.querySelectorAll('time[datetime]:not([title])')) {
    time.title = time.textContent;
    const format = time.matches('[data-day]') ? localDay : time.matches('[data-seconds]') ? localSecond : localTime;
    const date = new Date(time.dateTime);
    const today = date.toDateString() === new Date().toDateString();
    time.textContent = (today && time.matches('[data-clock]') ? localClock : format).format(date);
  }
  for (const option of root.querySelectorAll('option[data-time]')) {
    option.textContent = `${localSecond.format(new Date(option.dataset.time))}, ${option.dataset.more}`;
  }
  if (matchMedia('(max-width: 860px)').matches) {
    root.querySelectorAll('iframe[data-phone-height]').forEach(frame => { frame.height = frame.dataset.phoneHeight; });
  }
  for (const [name, module] of Object.entries(ELEMENTS)) {
    if (root.querySelector(name)) {
      import(module).catch(() => notify('problem', 'A part of this page did not load. Reload the page.'));
    }
  }
  root.querySelector('.tabs [aria-current]')?.scrollIntoView({block: 'nearest', inline: 'center'});
  root.querySelector('.settings .open')?.scrollIntoView({block: 'nearest'});
  for (const field of root.querySelectorAll('[data-zone]')) {
    field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
  }
}

const actions = {
  // <button data-dialog="id"> opens the dialog with this id.
  dialog: (button, id) => {
    button.closest('details.menu')?.removeAttribute('open');
    document.getElementById(id).showModal();
  },
  // <button data-close> closes the dialog that contains it.
  close: button => button.closest('dialog').close(),
  // <button data-copy="text"> copies the text.
  copy: (button, text) => copy(text),
  // <button data-link="address"> creates a link to a file and copies it.
  link: (button, address) => copyLink(address),
  // <button data-palette> opens the command palette.
  palette: () => openPalette(),
  // <button data-theme> changes between the themes.
  theme: () => {
    const dark = getComputedStyle(document.documentElement).colorScheme === 'dark'
        || getComputedStyle(document.documentElement).colorScheme !== 'light'
        && matchMedia('(prefers-color-scheme: dark)').matches;
    setTheme(dark ? 'light' : 'dark');
  },
};

function setTheme(theme) {
  document.documentElement.dataset.theme = theme;
  document.cookie = `anvil_theme=${theme}; Path=/; Max-Age=31536000; SameSite=Strict`;
  // The documents in frames cannot be changed from here.
  for (const frame of document.querySelectorAll('iframe[srcdoc]')) {
    frame.srcdoc = frame.srcdoc.replace(/<html[^>]*>/, `<html lang="en" class="framed" data-theme="${theme}">`);
  }
}

document.addEventListener('click', event => {
  for (const [name, run] of Object.entries(actions)) {
    const button = event.target.closest?.(`button[data-${name}]`);
    if (button) {
      run(button, button.dataset[name]);
      return;
    }
  }
  for (const menu of document.querySelectorAll('details.menu[open]')) {
    if (!menu.contains(event.target)) {
      menu.open = false;
    }
  }
});

document.addEventListener('keydown', event => {
  const typing = event.target.closest('input, textarea, select, dialog');
  if (event.key === 'Escape') {
    const menu = event.target.closest('details.menu[open]');
    if (menu) {
      menu.open = false;
      menu.querySelector('summary').focus();
    }
  } else if (event.key === '/' && !typing && !event.ctrlKey && !event.metaKey) {
    const search = document.querySelector('main input[type="search"]');
    if (search) {
      event.preventDefault();
      search.focus();
    }
  } else if (event.key === 'k' && (event.ctrlKey || event.metaKey) && document.getElementById('page')) {
    event.preventDefault();
    actions.palette();
  } else if (!typing && !event.ctrlKey && !event.metaKey && !event.altKey && document.getElementById('page')) {
    if (event.key === '?') {
      showKeys();
    } else if (event.key && !event.target.closest('video, audio, code')) {
      // Links and buttons name their own keys.
      document.querySelector(`main :is(a, button)[aria-keyshortcuts="${CSS.escape(event.key)}"]`)?.click();
    }
  }
});

// For hx-confirm, instead of the browser's own dialog.
document.addEventListener('htmx:confirm', async event => {
  if (event.detail.question) {
    event.preventDefault();
    if (await ask(event.detail.question, event.detail.elt.dataset.confirmLabel ?? 'Delete')) {
      event.detail.issueRequest(true);
    }
  } else if (!event.detail.triggeringEvent && document.querySelector('dialog[open]')) {
    // A periodic update would replace the element that the open dialog belongs to.
    event.preventDefault();
  }
});
// Only pages of the console may be inserted. Content of a user could have attributes that htmx executes.
document.addEventListener('htmx:beforeSwap', event => {
  if (event.detail.shouldSwap && !event.detail.xhr.getResponseHeader('Anvil-Page')) {
    event.detail.shouldSwap = false;
  }
});
document.addEventListener('htmx:configRequest', event => {
  if (event.detail.elt.matches('[data-opened-buckets]')) {
    event.detail.parameters.opened = localStorage.getItem('anvil.buckets') ?? '';
  }
});
document.addEventListener('htmx:afterRequest', showNotice);
// A part of the page that could not be refreshed says so, until the next refresh replaces it.
document.addEventListener('htmx:afterRequest', event => {
  if (!event.detail.successful) {
    event.detail.elt.querySelector(':scope > .outdated')?.removeAttribute('hidden');
  }
});
document.addEventListener('htmx:sendError', () =>
  notify('problem', 'The console does not answer. Check your connection, then try again.'));
document.addEventListener('htmx:afterSettle', event => {
  prepare(document);
  // A dialog opens when its content has been loaded, and replaces the dialog that has asked for it.
  if (event.detail.target?.matches('dialog:not([open])')) {
    document.querySelector('dialog[data-first-step][open]')?.close();
    event.detail.target.showModal();
  }
  // htmx keeps the focus on a control that the new page has too.
  if (event.detail.elt.id === 'page' && document.activeElement === document.body) {
    document.querySelector('h1')?.focus({preventScroll: true});
  }
});

prepare(document);
setInterval(showRelativeTimes, 30_000);
showNotice();
if ((localStorage.getItem('anvil.uploads') || localStorage.getItem('anvil.batches')) && document.getElementById('transfers')) {
  import('./upload.js').then(module => module.showInterrupted());
}
document.querySelector('form[data-submit]')?.requestSubmit();
