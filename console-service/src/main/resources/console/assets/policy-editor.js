// The editor of policies: line numbers, completion of elements, actions and resources, and examples.

import {element} from './ui.js';

const ELEMENTS = ['Version', 'Statement', 'Sid', 'Effect', 'Action', 'NotAction', 'Resource', 'NotResource', 'Principal',
  'Condition'];
const MAX_CHOICES = 8;
const LINE_PIXELS = 18;

/** Returns the bracket that encloses the end of a text, which contains no strings with brackets. */
function enclosing(text) {
  let closed = 0;
  for (const bracket of [...text].reverse().filter(character => '{}[]'.includes(character))) {
    if ('}]'.includes(bracket)) {
      closed++;
    } else if (closed-- === 0) {
      return bracket;
    }
  }
  return '';
}

class PolicyEditor extends HTMLElement {
  #text = this.querySelector('textarea');
  #lines = this.querySelector('.code-lines');
  #choices = element('ul', {id: 'completions', class: 'completions mono', role: 'listbox', 'aria-label': 'Completions',
    hidden: true});
  #chosen = 0;

  connectedCallback() {
    this.#text.after(this.#choices);
    this.#text.setAttribute('aria-autocomplete', 'list');
    this.#text.setAttribute('aria-controls', this.#choices.id);
    this.#text.addEventListener('input', () => {
      this.#number();
      this.#complete();
    });
    this.#text.addEventListener('scroll', () => {
      this.#lines.scrollTop = this.#text.scrollTop;
      this.#hide();
    });
    this.#text.addEventListener('keydown', event => this.#press(event));
    this.#text.addEventListener('blur', () => this.#hide());
    // Keeps the focus in the text.
    this.#choices.addEventListener('mousedown', event => event.preventDefault());
    this.#choices.addEventListener('click', event => this.#insert(event.target.closest('li')));
    this.addEventListener('click', event => {
      const {line, example} = event.target.closest('button')?.dataset ?? {};
      if (line) {
        this.#select(Number(line));
      } else if (example) {
        this.#text.focus();
        this.#text.select();
        this.#type(example);
      }
    });
    this.addEventListener('htmx:afterSwap', () => this.#number());
    this.#number();
  }

  #number() {
    const wrong = new Set([...this.querySelectorAll('[data-line]')].map(button => Number(button.dataset.line)));
    const count = this.#text.value.split('\n').length;
    this.#lines.replaceChildren(...Array.from({length: count}, (_, index) =>
      element('span', {class: wrong.has(index + 1) && 'wrong'}, String(index + 1))));
    this.#lines.scrollTop = this.#text.scrollTop;
  }

  #select(line) {
    const lines = this.#text.value.split('\n');
    const start = lines.slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0);
    this.#text.focus();
    this.#text.setSelectionRange(start, start + (lines[line - 1] ?? '').length);
    this.#text.scrollTop = (line - 5) * LINE_PIXELS;
  }

  /** Replaces the selection as if it were typed. Unlike other ways, this one can be undone with the keyboard. */
  #type(text) {
    document.execCommand('insertText', false, text);
  }

  /** Returns the start of the string in which the cursor is, and what could stand there. */
  #context() {
    const before = this.#text.value.slice(0, this.#text.selectionStart);
    const quote = before.lastIndexOf('"');
    if (before.slice(before.lastIndexOf('\n') + 1).split('"').length % 2) {
      return null;
    }
    const outside = before.slice(0, quote).replace(/"[^"\n]*"/g, '""');
    if (enclosing(outside) === '{' && !/:\s*$/.test(outside)) {
      return {start: quote + 1, words: ELEMENTS};
    }
    const property = [...before.slice(0, quote).matchAll(/"(\w+)"\s*:/g)].at(-1)?.[1] ?? '';
    const list = {Action: 'actions', NotAction: 'actions', Resource: 'resources', NotResource: 'resources'}[property];
    return {start: quote + 1, words: property === 'Effect' ? ['Allow', 'Deny']
      : list ? [...document.getElementById(list).options].map(option => option.value) : []};
  }

  #complete() {
    const context = this.#context();
    const typed = context ? this.#text.value.slice(context.start, this.#text.selectionStart) : '';
    const words = (context?.words ?? []).filter(word => word.toLowerCase().includes(typed.toLowerCase()))
        .slice(0, MAX_CHOICES);
    if (!words.length) {
      this.#hide();
      return;
    }
    this.#choices.replaceChildren(...words.map((word, index) =>
      element('li', {id: `completion-${index}`, role: 'option'}, word)));
    const above = this.#text.value.slice(0, context.start).split('\n');
    this.#choices.style.top = `${above.length * LINE_PIXELS + 12 - this.#text.scrollTop}px`;
    this.#choices.style.left = `min(56px + ${above.at(-1).length}ch, 100% - 320px)`;
    this.#choices.hidden = false;
    this.#choose(0);
  }

  #choose(index) {
    const count = this.#choices.children.length;
    this.#chosen = (index + count) % count;
    [...this.#choices.children].forEach((choice, position) =>
      choice.setAttribute('aria-selected', position === this.#chosen));
    this.#text.setAttribute('aria-activedescendant', `completion-${this.#chosen}`);
  }

  #hide() {
    this.#choices.hidden = true;
    this.#text.removeAttribute('aria-activedescendant');
  }

  #insert(choice) {
    const end = this.#text.selectionStart;
    this.#text.setSelectionRange(this.#context().start, end);
    this.#type(choice.textContent + (this.#text.value[end] === '"' ? '' : '"'));
    this.#hide();
  }

  #press(event) {
    if (event.key === 'Enter' && this.#choices.hidden) {
      const line = this.#text.value.slice(0, this.#text.selectionStart).split('\n').at(-1);
      event.preventDefault();
      this.#type(`\n${line.match(/^ */)[0]}${/[{[]\s*$/.test(line) ? '  ' : ''}`);
    }
    const keys = this.#choices.hidden ? {} : {
      ArrowDown: () => this.#choose(this.#chosen + 1),
      ArrowUp: () => this.#choose(this.#chosen - 1),
      Enter: () => this.#insert(this.#choices.children[this.#chosen]),
      Tab: () => this.#insert(this.#choices.children[this.#chosen]),
      Escape: () => this.#hide(),
    };
    if (keys[event.key]) {
      event.preventDefault();
      keys[event.key]();
    }
  }
}

customElements.define('anvil-policy-editor', PolicyEditor);
