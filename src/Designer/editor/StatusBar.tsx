import type { Ref } from 'react';
import { Icon } from '../icons/Icon';
import { t } from '../words/locale';
import { problemCount, ProblemList } from './ProblemList';
import type { ProblemIndex } from './problems';
import type { Panes } from './usePanes';

interface StatusBarProps {
  readonly problemIndex: ProblemIndex;
  readonly isChecked: boolean;
  readonly panes: Panes;
  readonly toolsRef: Ref<HTMLDivElement>;
}

/** The problem count, which expands to the list, and a slot for the diagram's tools. */
export function StatusBar({ problemIndex, isChecked, panes, toolsRef }: StatusBarProps) {
  const { areProblemsOpen: isOpen, setProblemsOpen, setInspectorOpen } = panes;
  const resultIcon = problemIndex.all.length === 0 ? 'circleCheck' : 'triangleAlert';
  return (
    <section className={`problems ${isOpen ? 'open' : ''}`} aria-label={t('Các điểm cần xem', 'Problems')}>
      <div className="status-bar">
        <button type="button" className="problems-bar" aria-expanded={isOpen} onClick={() => setProblemsOpen(!isOpen)}>
          <Icon name={isOpen ? 'chevronDown' : 'chevronUp'} size={16} />
          <Icon name={isChecked ? resultIcon : 'refresh'} size={16} />
          <span role="status">{isChecked ? problemCount(problemIndex) : t('Đang kiểm tra…', 'Checking…')}</span>
        </button>
        <div className="diagram-tools" ref={toolsRef} />
      </div>
      {isOpen && <ProblemList problemIndex={problemIndex} show={() => setInspectorOpen(true)} />}
    </section>
  );
}
