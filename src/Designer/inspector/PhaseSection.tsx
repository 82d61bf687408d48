import { SelectField, TextObject } from './fields';
import type { Edits } from './context';
import { useInspector } from './context';
import { Section } from './Section';
import type { Path } from '../model/json';
import { portsOf } from '../model/kinds';
import { phaseAt } from '../model/phases';
import type { Activity } from '../model/workflow';
import { t } from '../words/locale';

/** The properties of a step that only affect how the diagram is drawn. They change nothing in a case. */
export function PhaseSection({
  activity,
  edits,
}: {
  readonly activity: Activity;
  readonly edits: (path: Path) => Edits;
}) {
  const { kinds } = useInspector();
  if (activity.type === 'Elsa.Start') return null;
  const ports = portsOf(activity, kinds.get(activity.type)).filter((port) => port.kind !== 'overdue');
  return (
    <Section title={t('Giai đoạn, lối chính', 'Phase and main path')} summary={phaseAt(activity)?.vi ?? ''}>
      <TextObject
        label={t('Mở đầu giai đoạn', 'Phase that starts here')}
        help={t(
          'Ghi tên giai đoạn bắt đầu từ bước này. Bước phụ (8a, 8b…) luôn thuộc giai đoạn của bước chính.',
          'Name the phase that begins here. A lettered step (8a, 8b…) always belongs to the phase of its main step.',
        )}
        edits={edits(['metadata', 'phase'])}
      />
      {ports.length > 1 && (
        <SelectField
          label={t('Lối chính', 'Main path')}
          help={t('Lối được vẽ thẳng và đánh số trước.', 'The path that is drawn straight and numbered first.')}
          edits={edits(['metadata', 'mainWay'])}
          options={ports}
          empty={t('Tự chọn', 'Automatic')}
        />
      )}
    </Section>
  );
}
