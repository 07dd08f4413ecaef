// Translations and locale-aware formatting. The language defaults to the browser's.
import { signal } from '../vendor/ui.js';
import { assetUrl } from './asset-url.js';
import { interpolate } from './logic/interpolate.js';

const LANGUAGES = { en: 'English', zh: '中文' };
const STORED = 'latchkey.language';

export const language = signal(initial());
const messages = signal(/** @type {Record<string, string>} */ ({}));

function initial() {
  const stored = localStorage.getItem(STORED);
  if (stored && stored in LANGUAGES) return stored;
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}

export const languages = Object.entries(LANGUAGES);

let asked;

/** Loads and activates a language. The previous one stays active while loading. */
export async function setLanguage(code) {
  asked = code;
  const response = await fetch(assetUrl(`i18n/${code}.json`));
  const loaded = await response.json();
  if (asked !== code) return;
  messages.value = loaded;
  language.value = code;
  localStorage.setItem(STORED, code);
  document.documentElement.lang = code;
}

/** Returns the message for `key`, with each `{name}` replaced by `values.name`. */
export const t = (key, values = {}) => interpolate(messages.value[key] ?? key, values);

/** Intl formatters are expensive to create, so they are cached by type, language and options. */
const formats = new Map();

function format(kind, options) {
  const name = `${language.value} ${kind.name} ${JSON.stringify(options)}`;
  if (!formats.has(name)) formats.set(name, new kind(language.value, options));
  return formats.get(name);
}

export const formatMinute = ms => format(Intl.DateTimeFormat, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }).format(ms);

/** Formats epoch milliseconds as a date and time. */
export const formatDateTime = ms => format(Intl.DateTimeFormat, { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' }).format(ms);

export const formatZonedTime = ms => format(Intl.DateTimeFormat, { dateStyle: 'medium', timeStyle: 'long', hourCycle: 'h23' }).format(ms);

/** The browser's time zone, such as Asia/Shanghai. */
export const timeZone = () => format(Intl.DateTimeFormat, {}).resolvedOptions().timeZone;

export const formatDate = ms => format(Intl.DateTimeFormat, { dateStyle: 'medium' }).format(ms);

export const formatTime = ms => format(Intl.DateTimeFormat, { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' }).format(ms);

const DAY_MS = 86_400_000;

/** Formats a time of day, including the date if it is more than a day old. */
export function formatRecent(ms) {
  return Date.now() - ms < DAY_MS ? formatTime(ms) : format(Intl.DateTimeFormat, { month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }).format(ms);
}

/** Formats a relative time, such as "5 minutes ago". */
export function formatAge(ms, now) {
  const seconds = Math.round((ms - now) / 1000);
  const relative = format(Intl.RelativeTimeFormat, { numeric: 'auto' });
  for (const [unit, size] of /** @type {const} */ ([['day', 86400], ['hour', 3600], ['minute', 60]])) {
    if (Math.abs(seconds) >= size) return relative.format(Math.trunc(seconds / size), unit);
  }
  return relative.format(seconds, 'second');
}

/** Formats a duration in the largest unit that fits. */
export function formatDuration(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [unit, size] = [['day', 86400], ['hour', 3600], ['minute', 60]].find(([, fits]) => seconds >= Number(fits)) ?? ['second', 1];
  return format(Intl.NumberFormat, { style: 'unit', unit, unitDisplay: 'long' }).format(Math.floor(seconds / Number(size)));
}

/** Formats a measured duration, such as "12 ms" or "4.2 min". */
export function formatElapsed(ms) {
  const [unit, size] = [['day', DAY_MS], ['hour', 3_600_000], ['minute', 60_000], ['second', 1000]].find(([, fits]) => ms >= Number(fits)) ?? ['millisecond', 1];
  return format(Intl.NumberFormat, { style: 'unit', unit, maximumFractionDigits: 1 }).format(ms / Number(size));
}

export const formatNumber = n => format(Intl.NumberFormat, {}).format(n);
