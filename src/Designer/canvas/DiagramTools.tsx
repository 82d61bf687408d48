import { useState } from 'react';
import type { StepTotal } from '../api/designer';
import { stepTotals } from '../api/designer';
import { actors } from '../diagram/actors';
import type { Diagram } from '../diagram/diagram';
import { UnfoldAll } from '../diagram/UnfoldAll';
import type { Folding } from '../diagram/useFolding';
import { ErrorLine, errorMessageOf } from '../editor/states';
import { t } from '../words/locale';

/** What the cards show under their names. */
export type Shown =
  { readonly kind: 'deadlines' | 'details' } | { readonly kind: 'times'; readonly totals: readonly StepTotal[] };

interface DiagramToolsProps {
  readonly procedure: string;
  readonly diagram: Diagram;
  readonly folding: Folding;
  readonly shown: Shown;
  readonly show: (shown: Shown) => void;
}

/** The legend and the switches below the diagram. */
export function DiagramTools({ procedure, diagram, folding, shown, show }: DiagramToolsProps) {
  const [failure, setFailure] = useState('');
  const choose = (kind: Shown['kind']): void => {
    setFailure('');
    if (kind !== 'times') show({ kind });
    else
      stepTotals(procedure).then(
        (totals) => show({ kind, totals }),
        (reason: unknown) => setFailure(errorMessageOf(reason)),
      );
  };
  return (
    <>
      <ErrorLine text={failure} />
      {shown.kind === 'times' ? <small role="status">{timesNote(shown.totals)}</small> : <Legend diagram={diagram} />}
      <select
        aria-label={t('Hiện trên thẻ', 'Show on cards')}
        value={shown.kind}
        onChange={(event) => choose(event.target.value as Shown['kind'])}
      >
        <option value="deadlines">{t('Hiện: thời hạn', 'Show: deadlines')}</option>
        <option value="details">{t('Hiện: chức danh, điều kiện', 'Show: posts, conditions')}</option>
        <option value="times">{t('Hiện: thời gian xử lý', 'Show: step times')}</option>
      </select>
      <UnfoldAll folding={folding} />
    </>
  );
}

const timesNote = (totals: readonly StepTotal[]): string =>
  totals.length === 0
    ? t('Chưa có số liệu. Hồ sơ hạn chế không được tính.', 'No data yet. Restricted cases are not counted.')
    : t(
        'Số ngày làm việc thường mất, tính trên mọi hồ sơ không hạn chế.',
        'Median working days, over all cases that are not restricted.',
      );

function Legend({ diagram }: { readonly diagram: Diagram }) {
  const acting = new Set<string>(diagram.cards.filter((card) => card.shape === 'step').map((card) => card.actor));
  return (
    <span className="actor-legend">
      {Object.entries(actors)
        .filter(([actor]) => acting.has(actor))
        .map(([actor, { name, colour }]) => (
          <span key={actor} style={{ borderColor: colour }}>
            {name}
          </span>
        ))}
      {t('LV: làm việc', '')}
    </span>
  );
}
