import { t } from './locale';

/** Says why somebody acts for a post that is not theirs. It is undefined for the regular assignee, and for a person named in the case. */
export function substitutionNote(how: string): string | undefined {
  switch (how) {
    case 'substitute':
      return t('làm thay người đang vắng', 'covering an absence');
    case 'deputy':
      return t('cấp phó làm thay', 'acting as deputy');
    case 'on-behalf':
      return t('nhập thay, vì chưa có ai giữ chức danh', 'acting for a vacant post');
    default:
      return undefined;
  }
}
