import { useSession } from '../session/context';
import { Icon } from '../icons/Icon';
import { connect } from '../model/edits';
import { outcomesOf, portsOf } from '../model/kinds';
import { returnsNowhere } from '../model/returns';
import { plural } from '../model/text';
import { activitiesOf, connectionsOf, labelOf, portOf } from '../model/workflow';
import { t, localise } from '../words/locale';
import { useInspector } from './context';

/** At an end step, offers to connect each unconnected port to it. It leaves out requests for more papers, because those come back. */
export function UnconnectedOutcomes({ id }: { readonly id: string }) {
  const session = useSession();
  const { workflow, kinds, locked } = useInspector();
  const taken = new Set(connectionsOf(workflow).map((line) => `${line.source.activity}:${portOf(line)}`));
  const exits = activitiesOf(workflow)
    .filter((step) => step.type !== 'Elsa.Start')
    .flatMap((step) => {
      const kind = kinds.get(step.type);
      const requestsSupplement = (port: string): boolean =>
        kind !== undefined &&
        outcomesOf(step, kind).some((outcome) => outcome['id'] === port && outcome['supplement'] === true);
      return portsOf(step, kind)
        .filter((port) => port.needsLine || returnsNowhere(workflow, step, port.id, kinds))
        .filter((port) => !taken.has(`${step.id}:${port.id}`) && !requestsSupplement(port.id))
        .map((port) => ({
          step: step.id,
          port: port.id,
          name: `${localise(labelOf(step))}: ${localise(port.label) || port.id}`,
        }));
    });
  if (locked || exits.length === 0) return null;
  const connectAll = () =>
    session.edit(
      (before) => exits.reduce((now, exit) => connect(exit.step, exit.port, id)(now), before),
      t(`Đã dẫn ${exits.length} lối về đây`, `Connected ${plural(exits.length, 'outcome')}`),
    );
  return (
    <div className="f open-ways">
      <span className="label">{t('Lối chưa dẫn đến đâu', 'Unconnected outcomes')}</span>
      <ul>
        {exits.map((exit) => (
          <li key={`${exit.step}:${exit.port}`}>{exit.name}</li>
        ))}
      </ul>
      <p className="hint">
        {t(
          'Hồ sơ đi các lối này sẽ mang kết quả của bước này. Lối từ chối nên có bước kết thúc riêng.',
          'Cases with these outcomes would get the result of this step. Use a separate end step for refusals.',
        )}
      </p>
      <button type="button" className="button small" onClick={connectAll}>
        <Icon name="flag" size={16} />
        {exits.length === 1
          ? t('Dẫn về đây', 'Connect it here')
          : t(
              `Dẫn cả ${exits.length} lối về đây`,
              exits.length === 2 ? 'Connect both here' : `Connect all ${exits.length} here`,
            )}
      </button>
    </div>
  );
}
