// Does for older browsers what the stylesheet does with :has().

function hideWhatDoesNotApply(): void {
  // the button says "all in favour" only while no count is typed
  const counts = document.querySelectorAll<HTMLInputElement>("[name='f.for'], [name='f.listFor'], .motions .number");
  const isCounted = [...counts].some((box) => box.value);
  for (const words of document.querySelectorAll<HTMLElement>('.all-in-favour')) words.hidden = isCounted;

  for (const reason of document.querySelectorAll<HTMLElement>('.roll .reason'))
    reason.hidden = !reason.parentElement?.querySelector('.is-excused:checked');
}

document.addEventListener('input', hideWhatDoesNotApply);
hideWhatDoesNotApply();
