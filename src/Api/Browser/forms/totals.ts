// Keeps the total under a table up to date while its whole numbers are typed.

const WholeNumber = /^(-?\d+|-?[1-9]\d{0,2}([.,\s])\d{3}(\2\d{3})*)\s*(đ|₫|đồng|dong|vnd|vnđ)?$/i;

/** Not a number if the host might read the text differently. The total then stays empty. */
const read = (typed: string): number => (WholeNumber.test(typed) ? Number(typed.replace(/[^\d-]/g, '')) : NaN);

export function keepTotals(): void {
  document.addEventListener('input', () => {
    for (const output of document.querySelectorAll<HTMLOutputElement>('output[data-total-of]')) {
      const { totalOf = '', column = '' } = output.dataset;
      const cells = document.querySelectorAll<HTMLInputElement>(`input[name^="${totalOf}["][name$="].${column}"]`);
      const total = [...cells].reduce((sum, cell) => sum + read(cell.value.trim() || '0'), 0);
      output.value = Number.isNaN(total) ? '' : total.toLocaleString(document.documentElement.lang);
    }
  });
}
