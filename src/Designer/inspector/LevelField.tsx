import { readsAnyOf, stepsAfter } from '../model/laterSteps';
import { localise, t } from '../words/locale';
import type { Edits } from './context';
import { useInspector } from './context';
import { SelectField } from './fields';
import { organisationOptions } from './suggestions';

const UsualLevels = ['cell', 'grassroots', 'commune', 'province'];

/** Paths to organisations that a level already names. */
const SameAsLevel = /^(place\.|competence\.|case\.organisation$)/;

/** Where a post is looked up: the usual levels first, then the others, then the organisations that the case has named by then. */
export function LevelField({ edits, offersPaths = false }: { readonly edits: Edits; readonly offersPaths?: boolean }) {
  const { vocabulary, paths, workflow, step, kinds } = useInspector();
  const later = stepsAfter(workflow, step ?? '', kinds);
  const named = organisationOptions(paths).filter(({ id }) => !SameAsLevel.test(id) && !readsAnyOf(id, later));
  const distinct = named.filter(
    (option) => named.find(({ label }) => localise(label) === localise(option.label)) === option,
  );
  return (
    <SelectField
      label={t('Ở', 'Level')}
      edits={edits}
      options={vocabulary.places.filter(({ id }) => UsualLevels.includes(id))}
      groups={[
        {
          label: t('Cấp khác', 'Other levels'),
          options: vocabulary.places.filter(({ id }) => !UsualLevels.includes(id)),
        },
        { label: t('Nơi được nêu trong hồ sơ', 'Named in the case'), options: offersPaths ? distinct : [] },
      ]}
    />
  );
}
