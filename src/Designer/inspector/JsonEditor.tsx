import { useState } from 'react';
import type { Json } from '../model/json';
import { t } from '../words/locale';
import { useInspector } from './context';
import type { Control } from './fields';
import { Field } from './fields';

/** Edits raw JSON, for a property without an editor of its own. It applies the text only when that is valid. */
export function JsonEditor({ edits, label, help }: Control) {
  const { locked } = useInspector();
  const [typed, setTyped] = useState<string>();
  const shown = typed ?? (edits.value === undefined ? '' : JSON.stringify(edits.value, null, 2));
  const read = (): Json | undefined | Error => {
    try {
      return shown.trim() === '' ? undefined : (JSON.parse(shown) as Json);
    } catch (fault) {
      return fault as Error;
    }
  };
  const isInvalid = read() instanceof Error;
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy }) => (
        <>
          <textarea
            id={id}
            className="mono"
            rows={Math.min(18, shown.split('\n').length + 1)}
            value={shown}
            readOnly={locked}
            spellCheck={false}
            aria-describedby={describedBy}
            aria-invalid={isInvalid || undefined}
            onChange={(event) => setTyped(event.target.value)}
            onBlur={() => {
              const next = read();
              if (!(next instanceof Error)) {
                if (typed !== undefined) edits.change(next);
                setTyped(undefined);
              }
            }}
          />
          {isInvalid && (
            <span className="error" role="alert">
              {t(
                'Chưa đúng cách viết; nội dung đang gõ được giữ, chưa lưu.',
                'This is not valid JSON. Your text is kept here but has not been saved.',
              )}
            </span>
          )}
        </>
      )}
    </Field>
  );
}
