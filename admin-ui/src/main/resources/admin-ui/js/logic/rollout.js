// Rollout plans and progress.
import { toInputValue } from './point-in-time.js';

/** A plan in API form. Without steps, it is a scheduled release. @typedef {{steps?: string[], holdMs?: number, onHarm?: string, exclude?: string[], allowUnverified?: boolean, at?: string}} Plan */
/**
 * The state of the plan form. `at` is in local time.
 * @typedef {{stepped: boolean, steps: string, hold: string, unit: keyof typeof UNIT_MS, onHarm: string, exclude: string[], allowUnverified?: boolean, scheduled: boolean, at: string}} PlanForm
 */

export const UNIT_MS = { seconds: 1000, minutes: 60_000, hours: 3_600_000 };

/** Publishes immediately to all instances. The other fields are the suggested plan. @type {PlanForm} */
export const NO_PLAN = { stepped: false, steps: '1, 25%, all', hold: '5', unit: 'minutes', onHarm: 'rollback', exclude: [], scheduled: false, at: '' };

const STEPS_MAX = 10;
const STEP = /^(all|gate|[1-9]\d{0,5}|([1-9]\d?|100)%)$/;

/** Returns the steps, ending with `all`, or null if the text is invalid. @param {string} text */
export function parseSteps(text) {
  const given = text.toLowerCase().replaceAll('％', '%').split(/[\s,，、]+/).filter(Boolean);
  const steps = given.at(-1) === 'all' || given.at(-1) === '100%' ? given.slice(0, -1) : given;
  const valid = given.length > 0 && steps.length < STEPS_MAX && steps.every(step => STEP.test(step) && step !== 'all');
  return valid ? [...steps, 'all'] : null;
}

/** Whether a local time exists. One that daylight saving time skips would silently become a later one. @param {string} at */
export const isLocalTime = at => !Number.isNaN(Date.parse(at)) && toInputValue(Date.parse(at)).startsWith(at.replace(/(T\d\d:\d\d).*/, '$1'));

/**
 * Returns the plan, undefined for an immediate release, or null if the form is invalid. Empty steps opt out of the plan of the namespace.
 * @param {PlanForm} form @return {Plan|undefined|null}
 */
export function planOf(form) {
  if (!form.stepped && !form.scheduled) return undefined;
  const steps = form.stepped ? parseSteps(form.steps) : [];
  if (!steps || (form.scheduled && !isLocalTime(form.at))) return null;
  return {
    steps,
    ...(form.stepped ? { holdMs: holdMsOf(form), onHarm: form.onHarm } : {}),
    ...(form.stepped && form.exclude.length ? { exclude: form.exclude } : {}),
    ...(form.stepped && form.allowUnverified !== undefined ? { allowUnverified: form.allowUnverified } : {}),
    ...(form.scheduled ? { at: new Date(form.at).toISOString() } : {}),
  };
}

/** @param {PlanForm} form */
const holdMsOf = form => Math.round(Number(form.hold) * UNIT_MS[form.unit]);

/** Returns the largest unit in which a duration is a whole number. @param {number} ms @return {keyof typeof UNIT_MS} */
export const unitOf = ms => (ms % UNIT_MS.hours === 0 ? 'hours' : ms % UNIT_MS.minutes === 0 ? 'minutes' : 'seconds');

/** @param {Plan|undefined} plan @return {PlanForm} */
export function formOf({ steps = [], holdMs = 0, onHarm = NO_PLAN.onHarm, exclude = [], allowUnverified, at } = {}) {
  const unit = unitOf(holdMs);
  return {
    ...NO_PLAN,
    ...(steps.length ? { stepped: true, steps: steps.join(', '), hold: String(holdMs / UNIT_MS[unit]), unit, onHarm, exclude, allowUnverified } : {}),
    ...(at ? { scheduled: true, at: toInputValue(Date.parse(at)) } : {}),
  };
}

/** Whether an active rollout has yet to start. A schedule is paused after a backup is restored. @param {{active: boolean, gray?: number}} rollout */
export const isScheduled = ({ active, gray }) => active && !gray;

/** Formats a remaining time as M:SS or H:MM:SS, rounding up. @param {number} ms */
export function formatCountdown(ms) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return (hours ? [hours, minutes, seconds % 60] : [minutes, seconds % 60]).map((part, i) => String(part).padStart(i ? 2 : 1, '0')).join(':');
}

/**
 * Inserts rollouts into one page of the release history, which is sorted newest first. A rollout replaces the events of its gray release.
 * @param {any[]} rows @param {any[]} rollouts
 * @param {{fromMs: number, toMs: number}} page the period that the page covers, excluding `toMs`
 */
export function withRollouts(rows, rollouts, { fromMs, toMs }) {
  const merged = rows.filter(row => !row.action || !rollouts.some(rollout => rollout.number === row.rollout));
  for (const rollout of rollouts) {
    const timeMs = rollout.outcome?.timeMs ?? rollout.timeMs;
    if (timeMs < fromMs || timeMs >= toMs) continue;
    const place = merged.findIndex(row => row.timeMs <= timeMs);
    merged.splice(place < 0 ? merged.length : place, 0, { summary: rollout, timeMs });
  }
  return merged;
}
