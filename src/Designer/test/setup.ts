import { afterEach } from 'vitest';
import { cleanup } from '@testing-library/react';

// jsdom does not render, so these stubs only open and close a dialog
const missing = (prototype: object, name: string, value: (this: HTMLDialogElement) => void): void => {
  if (!(name in prototype)) Object.defineProperty(prototype, name, { value });
};
missing(HTMLDialogElement.prototype, 'showModal', function showModal() {
  this.open = true;
});
missing(Element.prototype, 'scrollIntoView', () => undefined);
globalThis.CSS ??= { escape: (value: string) => value.replace(/[^\w-]/g, (letter) => `\\${letter}`) } as typeof CSS;

afterEach(cleanup);
