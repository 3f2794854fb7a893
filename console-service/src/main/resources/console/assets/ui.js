// The functions that all modules share: elements, formats, notices, questions and requests. It imports nothing.

const assets = new URL('.', import.meta.url).pathname;

export const localTime = new Intl.DateTimeFormat(undefined, {dateStyle: 'medium', timeStyle: 'short'});

export function icon(name) {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  svg.setAttribute('class', 'icon');
  svg.setAttribute('aria-hidden', 'true');
  const use = document.createElementNS('http://www.w3.org/2000/svg', 'use');
  use.setAttribute('href', `${assets}icons.svg#${name}`);
  svg.append(use);
  return svg;
}

/** Creates an element; children are nodes or text, which is never parsed as HTML. */
export function element(name, attributes = {}, ...children) {
  const created = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      created.addEventListener(key, value);
    } else if (value !== false && value !== undefined) {
      created.setAttribute(key, value === true ? '' : value);
    }
  }
  created.append(...children);
  return created;
}

/** Formats a size as the server does. */
export function bytes(size) {
  let [value, unit] = [size, 0];
  for (; value >= 1000; unit++) {
    value /= 1024;
  }
  return `${value.toFixed(unit === 0 || value >= 100 ? 0 : value < 10 ? 2 : 1)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'][unit]}`;
}

export function files(count) {
  return count === 1 ? '1 file' : `${count.toLocaleString('en')} files`;
}

/** Shows a message. `action` is optional: {label, run}. */
export function notify(kind, text, action) {
  const close = () => notice.remove();
  const notice = element('div', {class: `notice notice-${kind}`, role: kind === 'problem' ? 'alert' : 'status'},
      icon(kind === 'problem' ? 'alert' : 'check'), element('p', {}, text));
  if (action) {
    notice.append(element('button', {class: 'button', type: 'button', click: () => { close(); action.run(); }},
        action.label));
  }
  notice.append(element('button', {class: 'button button-quiet button-icon', type: 'button', 'aria-label': 'Close',
    click: close}, icon('x')));
  // Nothing outside of an open dialog can be clicked.
  const dialog = kind === 'problem' && document.querySelector('dialog:modal:has(> .dialog-head)');
  if (dialog) {
    dialog.querySelector(':scope > .notice')?.remove();
    dialog.querySelector('.dialog-head').after(notice);
    dialog.addEventListener('close', close, {once: true});
    notice.scrollIntoView({block: 'nearest'});
    return;
  }
  // A popover that is shown again is above all dialogs.
  const notices = document.getElementById('notices');
  [...notices.children].filter(other => !action && other.textContent === notice.textContent).forEach(other => other.remove());
  notices.append(notice);
  notices.popover = 'manual';
  notices.togglePopover(false);
  notices.togglePopover(true);
  setTimeout(close, kind === 'problem' ? 15000 : action ? 10000 : 5000);
}

/** Asks for a confirmation in a dialog and returns whether the person agrees. `label` is that of the button. */
export async function ask(question, label, style = 'danger') {
  return await choose(question, label, style) === label;
}

/** Returns the label of the chosen button, or an empty text if the person cancels. `other` is an optional button. */
export function choose(question, label, style, other) {
  const dialog = element('dialog', {'aria-label': label},
      element('form', {method: 'dialog'},
          element('div', {class: 'dialog-body dialog-question'}, element('p', {}, question)),
          element('div', {class: 'dialog-end'}, element('button', {class: 'button'}, 'Cancel'),
              other ? element('button', {class: 'button', value: other}, other) : '',
              element('button', {class: `button button-${style}`, value: label}, label))));
  document.body.append(dialog);
  dialog.showModal();
  return new Promise(resolve => dialog.addEventListener('close', () => {
    dialog.remove();
    resolve(dialog.returnValue);
  }));
}

/** Sends a request and returns its JSON. A failure is an Error with a message for the person. */
export async function call(method, path, body) {
  let response;
  try {
    response = await fetch(path, {method, body: body && JSON.stringify(body),
      headers: {Accept: 'application/json', 'Anvil-Browser': localStorage.getItem('anvil.browser'),
        ...(body && {'Content-Type': 'application/json'})}});
  } catch {
    throw new Error('The console does not answer. Check your connection, then try again.');
  }
  if (response.status === 401) {
    location.assign(`/sign-in?to=${encodeURIComponent(location.pathname + location.search)}`);
  }
  const text = await response.text();
  if (!response.ok) {
    throw Object.assign(new Error(text || `The console answered with status ${response.status}.`), {status: response.status});
  }
  return text ? JSON.parse(text) : null;
}

export function url(path, parameters) {
  return `${path}?${new URLSearchParams(parameters)}`;
}

/** Loads a page as a click on a link would. */
export function visit(path) {
  const link = element('a', {href: path, hidden: true});
  document.getElementById('page').append(link);
  htmx.process(link);
  link.click();
}

/** Copies a text. Without https, browsers only have the old command, which copies the selection. */
export async function copy(text, message = 'Copied') {
  try {
    if (navigator.clipboard) {
      await navigator.clipboard.writeText(text);
    } else {
      const field = element('textarea', {class: 'visually-hidden'}, text);
      (document.querySelector('dialog:modal') ?? document.getElementById('notices')).append(field);
      field.select();
      const copied = document.execCommand('copy');
      field.remove();
      if (!copied) {
        throw new Error('refused');
      }
    }
    notify('success', message);
  } catch {
    // Some browsers copy only at the moment of a click.
    notify('problem', `The browser did not allow copying: ${text}`, {label: 'Copy', run: () => copy(text, message)});
  }
}

/** Creates a link to a file and copies it. */
export async function copyLink(address) {
  try {
    const link = await call('GET', address);
    await copy(link.url, `Copied a link that works without an account until ${localTime.format(new Date(link.expires))}`);
  } catch (failure) {
    notify('problem', failure.message);
  }
}
