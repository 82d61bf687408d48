// node calendar.mjs FILE prints the events of a calendar as ical.js reads them, one on each line.
import { readFileSync } from 'node:fs';
import process from 'node:process';
import ICAL from 'ical.js';

const calendar = new ICAL.Component(ICAL.parse(readFileSync(process.argv[2], 'utf8')));
for (const component of calendar.getAllSubcomponents('vevent')) {
  const event = new ICAL.Event(component);
  process.stdout.write(`${event.startDate.toString()} | ${event.summary} | ${event.location ?? ''}\n`);
}
