// A link in a chat opens in the chat app's own browser, which may be unable to save a file, print or work offline.
import { translate } from '../page';

const isNamedAsApp = /Zalo|FBAN|FB_IAB|; wv\)/.test(navigator.userAgent);

/** Over HTTPS, every supported browser has at least one of these. */
const lacksFeatures = isSecureContext && !navigator.serviceWorker && !window.PublicKeyCredential;

export const isInAppBrowser = isNamedAsApp || lacksFeatures;

export const realBrowserAdvice = (): string =>
  translate(
    'Đề nghị mở trang này bằng Chrome hoặc Safari (trong Zalo: bấm ⋯ ở góc trên, chọn mở bằng trình duyệt), rồi đăng nhập ở đó. Nếu không có mật khẩu, nhờ văn phòng đảng ủy in giúp hoặc cấp phiếu mới.',
    'Open this page in Chrome or Safari (in Zalo, tap ⋯ at the top and open it in the browser), and sign in there. If you have no password, ask your committee’s office to print it, or for a new slip.',
  );
