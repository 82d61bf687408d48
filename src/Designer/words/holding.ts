import { t } from './say';

/** Says why somebody does the work of a post that they do not hold. It is undefined for the holder, and for a person named in the case. */
export function standsIn(how: string): string | undefined {
  switch (how) {
    case 'substitute':
      return t('làm thay người đang vắng', 'for somebody who is away');
    case 'deputy':
      return t('cấp phó làm thay', 'the deputy');
    case 'on-behalf':
      return t('nhập thay, vì chưa có ai giữ chức danh', 'on behalf, because nobody holds the post');
    default:
      return undefined;
  }
}
