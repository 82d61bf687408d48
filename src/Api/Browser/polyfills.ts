// What the scripts use, and the oldest supported browsers lack.

function addIfMissing(owner: object, name: string, value: unknown): void {
  if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

addIfMissing(Array.prototype, 'at', function (this: unknown[], index: number): unknown {
  return this[index < 0 ? this.length + index : index];
});

// only for plain text, as paper.js uses it
addIfMissing(String.prototype, 'replaceAll', function (this: string, text: string, replacement: string): string {
  return this.split(text).join(replacement);
});

addIfMissing(Element.prototype, 'replaceChildren', function (this: Element, ...children: (Node | string)[]): void {
  this.textContent = '';
  this.append(...children);
});

for (const name of ['ariaCurrent', 'ariaLabel', 'ariaPressed'].filter((name) => !(name in Element.prototype))) {
  const attribute = name.replace('aria', 'aria-').toLowerCase();
  Object.defineProperty(Element.prototype, name, {
    get(this: Element): string | null {
      return this.getAttribute(attribute);
    },
    set(this: Element, value: string | null): void {
      if (value === null) this.removeAttribute(attribute);
      else this.setAttribute(attribute, value);
    },
  });
}
