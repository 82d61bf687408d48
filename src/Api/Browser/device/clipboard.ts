/** Copies the text of an element. If the browser refuses, the text stays selected, and the result is false. */
export async function copyTextOf(source: HTMLElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(source.textContent);
    return true;
  } catch {
    // the browser inside an app often has only the older command
    getSelection()?.selectAllChildren(source);
    return document.execCommand('copy');
  }
}
