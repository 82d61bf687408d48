import './designer.css';
import { createRoot } from 'react-dom/client';
import { App } from './App';

const root = document.getElementById('designer');
// the diagram measures its texts once, so it waits for the font
const font = document.fonts.load('12px Inter', 'Đảng').catch(() => undefined);
if (root !== null) void font.then(() => createRoot(root).render(<App />));
