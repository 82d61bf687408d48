// Does for older browsers what the stylesheet does with :has().

function hideWhatDoesNotApply(): void {
  for (const reason of document.querySelectorAll<HTMLElement>('.roll .reason'))
    reason.hidden = !reason.parentElement?.querySelector('.is-excused:checked');
}

document.addEventListener('input', hideWhatDoesNotApply);
hideWhatDoesNotApply();
