import type { ComponentProps } from 'react';
import { useState } from 'react';
import type { NumberProblem } from '../model/typedNumber';
import { parseNumber, readNumber, writeNumber } from '../model/typedNumber';
import { language, t } from '../words/locale';

interface NumberInputProps extends Omit<ComponentProps<'input'>, 'value' | 'onChange' | 'type'> {
  readonly value: number | undefined;
  /** Gets undefined while the text is empty or unclear, so that the previous number is not kept. */
  readonly change: (value: number | undefined) => void;
  readonly isWhole?: boolean;
}

const messages: Record<NumberProblem, string> = {
  NotANumber: t('Cần một số, ví dụ 2.500.000.', 'Enter a number, such as 2,500,000.'),
  WrongGroups: t(
    'Sau mỗi dấu ngăn hàng nghìn phải có đúng ba chữ số, ví dụ 2.500.000.',
    'Each thousands separator must be followed by three digits, as in 2,500,000.',
  ),
  Unclear: t(
    'Chưa rõ là số nào, vì dấu có thể ngăn hàng nghìn hoặc phần thập phân. Đề nghị ghi như 2.500.000 hoặc 2,5.',
    'The number is not clear, because its separator could mark thousands or decimals. Write it like 2,500,000 or 2.5.',
  ),
  NotWhole: t('Cần một số nguyên, ví dụ 14.', 'Enter a whole number, such as 14.'),
};

/** A number as people write it in their language. Invalid text stays in the box, with an error message. */
export function NumberInput({ value, change, isWhole = false, ...input }: NumberInputProps) {
  const [typed, setTyped] = useState<string>();
  const [hasFocus, setHasFocus] = useState(false);
  // an undo may have changed the value since the text was typed
  const isCurrent = typed !== undefined && readNumber(typed, language, isWhole) === value;
  const written = value === undefined ? '' : writeNumber(value, language);
  const text = isCurrent && (hasFocus || value === undefined) ? typed : written;
  const read = hasFocus || text.trim() === '' ? undefined : parseNumber(text, language, isWhole);
  const problem = value === undefined && typeof read === 'string' ? read : undefined;
  return (
    <>
      <input
        {...input}
        type="text"
        inputMode={isWhole ? 'numeric' : 'decimal'}
        autoComplete="off"
        value={text}
        aria-invalid={problem !== undefined || input['aria-invalid']}
        onFocus={() => setHasFocus(true)}
        onBlur={() => setHasFocus(false)}
        onChange={(event) => {
          setTyped(event.target.value);
          setHasFocus(true);
          change(readNumber(event.target.value, language, isWhole));
        }}
      />
      {problem && (
        <span className="error" role="alert">
          {messages[problem]}
        </span>
      )}
    </>
  );
}
