import { useSession } from '../editor/context';
import { Icon } from '../icons/Icon';
import { connect } from '../model/edits';
import { outcomesOf, portsOf } from '../model/kinds';
import { activitiesOf, connectionsOf, labelOf, portOf } from '../model/workflow';
import { t, words } from '../words/say';
import { useFrame } from './frame';

/** At an end step, offers to connect each unconnected port to it. It leaves out requests for more papers, because those come back. */
export function OpenWays({ id }: { readonly id: string }) {
  const session = useSession();
  const { workflow, kinds, locked } = useFrame();
  const taken = new Set(connectionsOf(workflow).map((line) => `${line.source.activity}:${portOf(line)}`));
  const ways = activitiesOf(workflow)
    .filter((step) => step.type !== 'Elsa.Start')
    .flatMap((step) => {
      const kind = kinds.get(step.type);
      const asks = (port: string): boolean =>
        kind !== undefined &&
        outcomesOf(step, kind).some((outcome) => outcome['id'] === port && outcome['supplement'] === true);
      return portsOf(step, kind)
        .filter((port) => port.needsLine && !taken.has(`${step.id}:${port.id}`) && !asks(port.id))
        .map((port) => ({
          step: step.id,
          port: port.id,
          name: `${words(labelOf(step))}: ${words(port.label) || port.id}`,
        }));
    });
  if (locked || ways.length === 0) return null;
  const lead = () =>
    session.edit(
      (before) => ways.reduce((now, way) => connect(way.step, way.port, id)(now), before),
      t(`Đã dẫn ${ways.length} lối về đây`, `${ways.length} ways lead here`),
    );
  return (
    <div className="f open-ways">
      <span className="label">{t('Lối chưa dẫn đến đâu', 'Ways that lead nowhere yet')}</span>
      <ul>
        {ways.map((way) => (
          <li key={`${way.step}:${way.port}`}>{way.name}</li>
        ))}
      </ul>
      <p className="hint">
        {t(
          'Hồ sơ đi các lối này sẽ mang kết quả của bước này. Lối từ chối nên có bước kết thúc riêng.',
          'Their cases would get the result of this step. Give refusals an end of their own.',
        )}
      </p>
      <button type="button" className="button small" onClick={lead}>
        <Icon name="flag" size={16} />
        {ways.length === 1
          ? t('Dẫn về đây', 'Lead it here')
          : t(`Dẫn cả ${ways.length} lối về đây`, `Lead all ${ways.length} here`)}
      </button>
    </div>
  );
}
