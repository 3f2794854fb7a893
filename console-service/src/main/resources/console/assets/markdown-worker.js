// Converts Markdown to HTML for markdown.js.

import {Marked, Renderer} from './marked/18.1.3/lib/marked.esm.js';

// The layout of a document cannot be stopped, and in some browsers it blocks the page.
const MAX_CHARACTERS = 1 << 20;
const MAX_TAGS = 100_000;

const marked = new Marked({
  // HTML of the author is not recognized, so it is escaped like all text.
  tokenizer: {html() {}, tag() {}},
  renderer: {
    checkbox: ({checked}) => checked ? '☑ ' : '☐ ',
    // A path would lead to a page of the console, so only links to other sites remain.
    link(token) {
      return /^(https?:\/\/|mailto:)/i.test(token.href)
          ? Renderer.prototype.link.call(this, token).replace('<a ', '<a target="_blank" rel="noopener noreferrer" ')
          : `<a>${this.parser.parseInline(token.tokens)}</a>`;
    },
    // An image that would have to be loaded is replaced by its description.
    image(token) {
      return token.href.startsWith('data:image/') ? Renderer.prototype.image.call(this, token) : this.parser.parseInline(token.tokens);
    },
  },
});

onmessage = ({data: markdown}) => {
  postMessage({started: true});
  const html = marked.parse(markdown);
  postMessage(html.length <= MAX_CHARACTERS && html.split('<').length <= MAX_TAGS ? {html} : {});
};
