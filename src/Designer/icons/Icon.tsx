import arrowLeft from 'lucide-static/icons/arrow-left.svg?raw';
import bookOpen from 'lucide-static/icons/book-open.svg?raw';
import check from 'lucide-static/icons/check.svg?raw';
import chevronDown from 'lucide-static/icons/chevron-down.svg?raw';
import chevronRight from 'lucide-static/icons/chevron-right.svg?raw';
import chevronUp from 'lucide-static/icons/chevron-up.svg?raw';
import circleCheck from 'lucide-static/icons/circle-check.svg?raw';
import circleHelp from 'lucide-static/icons/circle-question-mark.svg?raw';
import circleStop from 'lucide-static/icons/circle-stop.svg?raw';
import clipboardPen from 'lucide-static/icons/clipboard-pen.svg?raw';
import clock from 'lucide-static/icons/clock.svg?raw';
import cloudOff from 'lucide-static/icons/cloud-off.svg?raw';
import columns from 'lucide-static/icons/columns-2.svg?raw';
import copy from 'lucide-static/icons/copy.svg?raw';
import database from 'lucide-static/icons/database.svg?raw';
import download from 'lucide-static/icons/download.svg?raw';
import ear from 'lucide-static/icons/ear.svg?raw';
import ellipsis from 'lucide-static/icons/ellipsis.svg?raw';
import fileBadge from 'lucide-static/icons/file-badge.svg?raw';
import flag from 'lucide-static/icons/flag.svg?raw';
import flask from 'lucide-static/icons/flask-conical.svg?raw';
import gitFork from 'lucide-static/icons/git-fork.svg?raw';
import gripVertical from 'lucide-static/icons/grip-vertical.svg?raw';
import history from 'lucide-static/icons/history.svg?raw';
import hourglass from 'lucide-static/icons/hourglass.svg?raw';
import inbox from 'lucide-static/icons/inbox.svg?raw';
import keyboard from 'lucide-static/icons/keyboard.svg?raw';
import layoutGrid from 'lucide-static/icons/layout-grid.svg?raw';
import link from 'lucide-static/icons/link.svg?raw';
import listChecks from 'lucide-static/icons/list-checks.svg?raw';
import listTree from 'lucide-static/icons/list-tree.svg?raw';
import lock from 'lucide-static/icons/lock.svg?raw';
import mail from 'lucide-static/icons/mail.svg?raw';
import maximize from 'lucide-static/icons/maximize.svg?raw';
import merge from 'lucide-static/icons/merge.svg?raw';
import messageSquare from 'lucide-static/icons/message-square.svg?raw';
import minus from 'lucide-static/icons/minus.svg?raw';
import network from 'lucide-static/icons/network.svg?raw';
import play from 'lucide-static/icons/play.svg?raw';
import plus from 'lucide-static/icons/plus.svg?raw';
import printer from 'lucide-static/icons/printer.svg?raw';
import redo from 'lucide-static/icons/redo-2.svg?raw';
import refresh from 'lucide-static/icons/refresh-cw.svg?raw';
import route from 'lucide-static/icons/route.svg?raw';
import scale from 'lucide-static/icons/scale.svg?raw';
import search from 'lucide-static/icons/search.svg?raw';
import settings from 'lucide-static/icons/settings-2.svg?raw';
import shuffle from 'lucide-static/icons/shuffle.svg?raw';
import split from 'lucide-static/icons/split.svg?raw';
import stamp from 'lucide-static/icons/stamp.svg?raw';
import trash from 'lucide-static/icons/trash-2.svg?raw';
import triangleAlert from 'lucide-static/icons/triangle-alert.svg?raw';
import undo from 'lucide-static/icons/undo-2.svg?raw';
import upload from 'lucide-static/icons/upload.svg?raw';
import userCheck from 'lucide-static/icons/user-round-check.svg?raw';
import users from 'lucide-static/icons/users-round.svg?raw';
import vote from 'lucide-static/icons/vote.svg?raw';
import workflow from 'lucide-static/icons/workflow.svg?raw';
import x from 'lucide-static/icons/x.svg?raw';

const svgFiles = {
  arrowLeft,
  bookOpen,
  check,
  chevronDown,
  chevronRight,
  chevronUp,
  circleCheck,
  circleHelp,
  circleStop,
  clipboardPen,
  clock,
  cloudOff,
  columns,
  copy,
  database,
  download,
  ear,
  ellipsis,
  fileBadge,
  flag,
  flask,
  gitFork,
  gripVertical,
  history,
  hourglass,
  inbox,
  keyboard,
  layoutGrid,
  link,
  listChecks,
  listTree,
  lock,
  mail,
  maximize,
  merge,
  messageSquare,
  minus,
  network,
  play,
  plus,
  printer,
  redo,
  refresh,
  route,
  scale,
  search,
  settings,
  shuffle,
  split,
  stamp,
  trash,
  triangleAlert,
  undo,
  upload,
  userCheck,
  users,
  vote,
  workflow,
  x,
} as const;
export type IconName = keyof typeof svgFiles;

/** An icon by the name that Lucide gives it: "clipboard-pen". */
export const iconNamed = (name: string): IconName => {
  const camelName = name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  return camelName in svgFiles ? (camelName as IconName) : 'circleHelp';
};

/** The content of each SVG file. React parses it again whenever it gets a new object, so each is made once. */
const svgContents = Object.fromEntries(
  Object.entries(svgFiles).map(([name, svg]) => [
    name,
    { __html: svg.slice(svg.indexOf('>', svg.indexOf('<svg')) + 1, svg.lastIndexOf('</svg>')) },
  ]),
) as Record<IconName, { readonly __html: string }>;

/** The shapes of an icon, in a square of 24 units. */
export const iconMarkupOf = (name: IconName): string => svgContents[name].__html;

/** Screen readers skip the icon. Put text beside it, or give its button a name. */
export const Icon = ({ name, size = 18 }: { readonly name: IconName; readonly size?: number }) => (
  <svg
    className="icon"
    width={size}
    height={size}
    viewBox="0 0 24 24"
    fill="none"
    stroke="currentColor"
    strokeWidth={2}
    strokeLinecap="round"
    strokeLinejoin="round"
    aria-hidden
    focusable={false}
    dangerouslySetInnerHTML={svgContents[name]}
  />
);
