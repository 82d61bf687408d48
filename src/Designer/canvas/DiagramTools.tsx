import { useState } from 'react';
import type { StepTotal } from '../api/designer';
import { stepTotals } from '../api/designer';
import { actors } from '../diagram/actors';
import { AssumedSign, StatutorySign } from '../diagram/captions';
import type { Diagram } from '../diagram/diagram';
import { UnfoldAll } from '../diagram/UnfoldAll';
import type { Folding } from '../diagram/useFolding';
import { ErrorLine, errorMessageOf } from '../controls/states';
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
  readonly zoom: number;
  readonly setZoom: (zoom: number) => void;
}

/** At this zoom, the cards' text is as large as the portal's small text. The next lower level is a compact overview. */
export const ReadingZoom = 1.15;

const ZoomLevels = [0.5, 0.67, 0.8, 1, ReadingZoom, 1.5, 2];

/** The legend and the switches below the diagram. */
export function DiagramTools({ procedure, diagram, folding, shown, show, zoom, setZoom }: DiagramToolsProps) {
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
      <ZoomButton
        sign="−"
        label={t('Thu nhỏ', 'Zoom out')}
        level={ZoomLevels.findLast((level) => level < zoom)}
        setZoom={setZoom}
      />
      <ZoomButton
        sign="+"
        label={t('Phóng to', 'Zoom in')}
        level={ZoomLevels.find((level) => level > zoom)}
        setZoom={setZoom}
      />
    </>
  );
}

interface ZoomButtonProps {
  readonly sign: string;
  readonly label: string;
  /** The zoom that the button sets. Undefined if there is no further level. */
  readonly level: number | undefined;
  readonly setZoom: (zoom: number) => void;
}

const ZoomButton = ({ sign, label, level, setZoom }: ZoomButtonProps) => (
  <button
    type="button"
    className="pick small"
    title={label}
    aria-label={label}
    disabled={level === undefined}
    onClick={() => setZoom(level ?? 1)}
  >
    {sign}
  </button>
);

const timesNote = (totals: readonly StepTotal[]): string =>
  totals.length === 0
    ? t('Chưa có số liệu. Hồ sơ hạn chế không được tính.', 'No data yet. Restricted cases are not counted.')
    : t(
        'Số ngày làm việc thường mất, tính trên mọi hồ sơ không hạn chế.',
        'Median working days, over all cases that are not restricted.',
      );

function Legend({ diagram }: { readonly diagram: Diagram }) {
  const shows = (sign: string): boolean => diagram.cards.some((card) => card.captionLines.join(' ').includes(sign));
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
      {[
        shows(StatutorySign) && t(`${StatutorySign} theo quy định`, `${StatutorySign} legal limit`),
        shows(AssumedSign) && t(`${AssumedSign} tạm tính`, `${AssumedSign} assumed`),
        shows(' LV') && 'LV: làm việc',
      ]
        .filter(Boolean)
        .join(' · ')}
    </span>
  );
}
