// Keeps the total under a table up to date while its numbers are typed.
import { numberIn } from './numbers';

/** Returns NaN if the server would refuse the text. The total then stays empty. */
const amountIn = (cell: HTMLInputElement, isWhole: boolean): number =>
  cell.value.trim() === '' ? 0 : (numberIn(cell, isWhole) ?? NaN);

export function keepTotals(): void {
  document.addEventListener('input', () => {
    for (const output of document.querySelectorAll<HTMLOutputElement>('output[data-total-of]')) {
      const { totalOf = '', column = '' } = output.dataset;
      const cells = document.querySelectorAll<HTMLInputElement>(`input[name^="${totalOf}["][name$="].${column}"]`);
      const total = [...cells].reduce((sum, cell) => sum + amountIn(cell, 'whole' in output.dataset), 0);
      output.value = Number.isNaN(total)
        ? ''
        : total.toLocaleString(document.documentElement.lang, { maximumFractionDigits: 6 });
    }
  });
}
