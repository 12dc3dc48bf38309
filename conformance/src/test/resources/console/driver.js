// Operates the console as a user would, by visible texts and labels. Runs in every page.

window.drive = (() => {
  const violations = [];
  addEventListener('securitypolicyviolation', (e) =>
    violations.push(`${e.violatedDirective} ${e.blockedURI}`),
  );
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const scope = () => document.querySelector('dialog[open]') ?? document;
  const text = () => document.body?.innerText ?? '';

  async function until(what, find) {
    const deadline = performance.now() + window.patienceMillis;
    for (;;) {
      const found = await find();
      if (found) return found;
      if (performance.now() > deadline)
        throw new Error(`Timed out waiting for ${what} in:\n${text().slice(0, 2000)}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  // The last match wins: the content comes after the navigation, and new rows after old ones.
  const last = (selector, test) => [...scope().querySelectorAll(selector)].findLast(test);
  const control = (label) =>
    until(`the field ${label}`, () =>
      last(
        'input, select, textarea',
        (e) => (e.ariaLabel ?? e.labels[0]?.firstChild.textContent) === label,
      ),
    );

  return {
    violations: () => violations,
    see: async (wanted) => Boolean(await until(`"${wanted}"`, () => text().includes(wanted))),
    gone: (unwanted) => until(`no "${unwanted}"`, () => !text().includes(unwanted)),
    closed: () => until('the dialog to close', () => scope() === document),
    value: async (label) => (await control(label)).value,
    async settled() {
      await until(
        'the screen to load',
        () => document.querySelector('main') && !document.querySelector('.loading'),
      );
      await frame();
    },
    async go(hash) {
      location.hash = hash;
      await frame();
    },
    async click(name) {
      const usable = (e) =>
        (e.ariaLabel ?? e.textContent) === name && !e.disabled && e.ariaBusy !== 'true';
      const element = await until(`the button ${name}`, () => last('button, a, input', usable));
      element.focus();
      element.click();
      await frame();
    },
    async fill(label, value) {
      const element = await control(label);
      element.focus();
      element.value = value;
      if (element.value !== value) throw new Error(`${label} does not accept ${value}`);
      element.dispatchEvent(
        new Event(element.tagName === 'SELECT' ? 'change' : 'input', { bubbles: true }),
      );
      await Promise.resolve();
    },
    async call(operation, request) {
      const { Api } = await import('/console/api/client.js');
      const credentials =
        JSON.parse(sessionStorage.getItem('partita.session'))?.credentials ?? null;
      return JSON.stringify(
        await new Api('us-east-1', credentials).call(operation, JSON.parse(request)),
      );
    },
    async cloudWatch(operation, body) {
      const headers = {
        'content-type': 'application/x-amz-json-1.0',
        'x-amz-target': `GraniteServiceVersion20100801.${operation}`,
      };
      const response = await fetch('/', { method: 'POST', headers, body });
      if (!response.ok) throw new Error(await response.text());
    },

    /** Returns the first problem with random items and damaged texts, or an empty string. */
    async checkItemText(seed, count) {
      const { itemText, parseItem, sameValue } = await import('/console/data/values.js');
      let state = seed >>> 0;
      const below = (bound) => {
        state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
        return Math.floor((state / 2 ** 32) * bound);
      };
      const pick = (choices) => choices[below(choices.length)];
      const some = (make) => Array.from({ length: below(4) }, make);
      const parts = [
        '$SS',
        '$B',
        '$M',
        '__proto__',
        'constructor',
        'S',
        '1',
        '"',
        '\\',
        '}',
        ']',
        '\n',
        'é😀',
      ];
      const string = () => (below(2) ? pick(parts) : some(() => pick(parts)).join(''));
      const number = () =>
        pick(['0', '-1.5', '1E-130', `9${'8'.repeat(37)}`, `0.${'1'.repeat(38)}`]);
      const map = (depth) => Object.fromEntries(some(() => [string(), value(depth)]));
      const scalars = [
        () => ({ S: string() }),
        () => ({ N: number() }),
        () => ({ B: 'AQ==' }),
        () => ({ BOOL: below(2) === 0 }),
        () => ({ NULL: true }),
        () => ({ SS: some(string) }),
        () => ({ NS: some(number) }),
        () => ({ BS: ['AQ==', 'Ag=='] }),
      ];
      const value = (depth) =>
        depth > 0 && below(2)
          ? pick([() => ({ M: map(depth - 1) }), () => ({ L: some(() => value(depth - 1)) })])()
          : pick(scalars)();
      for (let i = 0; i < count; i++) {
        const [item, typed] = [map(3), i % 2 === 0];
        const written = itemText(item, typed, []);
        if (!sameValue({ M: item }, { M: parseItem(written, typed) })) return `changed: ${written}`;
        const cut = below(written.length);
        const damaged =
          written.slice(0, cut) + pick(['', ...parts]) + written.slice(cut + below(3));
        try {
          parseItem(damaged, typed);
        } catch (error) {
          if (error instanceof TypeError || error instanceof RangeError)
            return `${error}: ${damaged}`;
        }
      }
      return '';
    },
  };
})();
