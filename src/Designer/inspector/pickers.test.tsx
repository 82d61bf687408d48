import { expect, it, onTestFinished, vi } from 'vitest';
import type { InspectorScope } from './context';

it('names the columns of a form in the language of the page', async () => {
  const { lang } = document.documentElement;
  onTestFinished(() => {
    document.documentElement.lang = lang;
    vi.resetModules();
  });
  // the language is read once, when the modules load
  document.documentElement.lang = 'en';
  vi.resetModules();
  const { pathChoices } = await import('./pickers');
  const scope = { paths: new Map() } as unknown as InspectorScope;
  const choices = pathChoices(scope, undefined, [{ id: 'result', vi: 'Kết quả', en: 'Result' }]);
  expect(choices.map((choice) => choice.label)).toEqual(['Result']);
});
