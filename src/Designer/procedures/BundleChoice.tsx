import { useId } from 'react';
import type { Bundled, BundleItem } from '../api/bundles';
import { t } from '../words/locale';

/** Only these items are ticked at first, so an import replaces nothing unless the user chooses it. */
export const isHarmless = (item: BundleItem): boolean => !item.exists && !item.fault && !item.warning;

interface Choosing {
  readonly chosen: readonly BundleItem[];
  readonly choose: (items: BundleItem[]) => void;
}

/** Lists what comes with a workflow, grouped by what importing it would do. */
export function BundleChoice({ bundled: { items, fault }, ...choosing }: Choosing & { readonly bundled: Bundled }) {
  if (fault !== undefined)
    return (
      <p className="error" role="alert">
        {fault} {t('Chỉ nhập được sơ đồ.', 'Only the workflow can be imported.')}
      </p>
    );
  const groups = [
    { title: t('Kèm theo, ở đây chưa có', 'New items'), items: items.filter((item) => !item.exists && !item.fault) },
    {
      title: t('Khác với bản đang dùng ở đây', 'Items that differ from yours'),
      hint: t(
        'Chỉ đánh dấu mục muốn thay. Mẫu và quy định được thay khi công bố quy trình này, và áp dụng cho mọi quy trình, kể cả hồ sơ đang chạy.',
        'Tick only what you want to replace. Templates and rules change when you publish this procedure, for all procedures and running cases.',
      ),
      items: items.filter((item) => item.exists && !item.same),
    },
    { title: t('Không nhập được', 'Cannot be imported'), items: items.filter((item) => item.fault) },
    { title: t('Ở đây đã có, giống trong tệp', 'Unchanged items'), items: items.filter((item) => item.same) },
  ];
  return groups
    .filter((group) => group.items.length > 0)
    .map((group) => (
      <section key={group.title} className="bundled" aria-label={group.title}>
        <h3>{group.title}</h3>
        {group.hint !== undefined && <p className="hint">{group.hint}</p>}
        {group.items.map((item) => (
          <Item key={item.id} item={item} {...choosing} />
        ))}
      </section>
    ));
}

function Item({ item, chosen, choose }: Choosing & { readonly item: BundleItem }) {
  const id = useId();
  const name = `${item.kind}: ${item.name}`;
  if (item.same || item.fault)
    return (
      <p>
        {name}
        {item.fault && <small>{item.fault}</small>}
      </p>
    );
  const others = chosen.filter((other) => other !== item);
  return (
    <div className="choice">
      <input
        type="checkbox"
        id={id}
        checked={chosen.includes(item)}
        onChange={(event) => choose(event.target.checked ? [...others, item] : others)}
      />
      <label htmlFor={id}>
        {name}
        {item.here && <small>{t(`Ở đây: ${item.here}`, `Current: ${item.here}`)}</small>}
        {item.inFile.map((line) => (
          <small key={line}>{t(`Trong tệp: ${line}`, `In the file: ${line}`)}</small>
        ))}
        {item.warning && <small>{item.warning}</small>}
      </label>
    </div>
  );
}
