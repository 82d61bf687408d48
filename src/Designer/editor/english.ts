import { useSyncExternalStore } from 'react';

const Key = 'designer:english';
const listeners = new Set<() => void>();

const isShown = (): boolean => (localStorage.getItem(Key) ?? `${document.documentElement.lang === 'en'}`) === 'true';

const subscribe = (listener: () => void): (() => void) => {
  listeners.add(listener);
  return () => listeners.delete(listener);
};

/** Whether the designer shows English texts and asks for missing ones. The browser remembers this one switch for all pages. */
export const useEnglish = (): boolean => useSyncExternalStore(subscribe, isShown);

export function showEnglish(shown: boolean): void {
  localStorage.setItem(Key, `${shown}`);
  for (const listener of listeners) listener();
}
