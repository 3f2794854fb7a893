// Replaces the text in a preview frame by rendered Markdown. Some short documents take minutes to parse, so a worker
// parses them, which can be stopped. Its HTML goes only into the frame, whose sandbox permits no scripts.

const MAX_MILLIS = 2000;

/** Returns the HTML, or nothing if the document is too complex. */
function render(markdown) {
  const worker = new Worker(new URL('./markdown-worker.js', import.meta.url), {type: 'module'});
  return new Promise(resolve => {
    // The time does not include loading the worker, which depends on the network.
    worker.onmessage = ({data}) => data.started ? setTimeout(resolve, MAX_MILLIS) : resolve(data.html);
    worker.onerror = event => {
      // Deeply nested elements overflow the stack of the parser. The frame then keeps the text.
      event.preventDefault();
      resolve();
    };
    worker.postMessage(markdown);
  }).finally(() => worker.terminate());
}

class MarkdownPreview extends HTMLElement {
  async connectedCallback() {
    const frame = this.querySelector('iframe');
    const html = await render(new DOMParser().parseFromString(frame.srcdoc, 'text/html').querySelector('pre').textContent);
    if (html) {
      // Changing the existing frame would add an entry to the history of the browser.
      const rendered = frame.cloneNode();
      rendered.srcdoc = frame.srcdoc.replace(/<pre>.*<\/pre>/s, () => `<article class="prose">${html}</article>`);
      frame.replaceWith(rendered);
    }
    this.removeAttribute('aria-busy');
  }
}

customElements.define('anvil-markdown', MarkdownPreview);
