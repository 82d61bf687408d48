import { t } from './say';

/** How somebody comes by the work of a post that he does not hold himself; nothing of its holder, and of who is named in the case. */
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
