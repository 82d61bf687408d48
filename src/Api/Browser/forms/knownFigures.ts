/** Shows a hint while a question of a new request names a figure that the system knows. See `KnownFigure.IsNamedBy`. */
export function pointOutKnownFigures(): void {
  const hints = document.querySelector<HTMLElement>('[data-known-figures]');
  const form = hints?.closest('form');
  if (!hints || !form) return;
  const fillers = (hints.getAttribute('data-known-figures') ?? '').split(' ');

  const keyWordsOf = (question: string) =>
    question
      .normalize('NFC')
      .toLowerCase()
      .split(/[\s?,.:;()]+/)
      .filter((word) => word !== '' && !fillers.includes(word))
      .sort()
      .join(' ');

  form.addEventListener('input', () => {
    const asked = Array.from(form.querySelectorAll('.question'))
      .filter((row) => row.querySelector('select')?.value === 'number')
      .map((row) => keyWordsOf(row.querySelector('input')?.value ?? ''));
    hints.querySelectorAll<HTMLElement>('[data-names]').forEach((hint) => {
      const names = (hint.getAttribute('data-names') ?? '').split('|');
      hint.hidden = !names.some((name) => asked.includes(name));
    });
  });
}
