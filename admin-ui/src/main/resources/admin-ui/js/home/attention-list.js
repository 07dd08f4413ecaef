// The problems and pending work on Home.
/** @import { Children } from '../../vendor/ui.js' */
/** @import { Schema } from '../api/types.js' */
/** @import { Item, Warning } from '../logic/attention.js' */
import { html } from '../../vendor/ui.js';
import { attention } from '../attention.js';
import { Age } from '../components/age.js';
import { Icon } from '../components/icon.js';
import { KeyName } from '../components/key-name.js';
import { CrashNotice } from '../config/crash-notice.js';
import { DraftState, RolloutCause, rolloutName, RolloutState } from '../config/rollout-summary.js';
import { formatNumber, formatZonedTime, t } from '../i18n.js';
import { withoutCliAdvice } from '../logic/advice.js';
import { needsAttention } from '../logic/attention.js';
import { isScheduled } from '../logic/rollout.js';
import { link } from '../state.js';
import { keyNames } from './release-summary.js';

/** @typedef {{icon?: string, href?: string, name?: string, details: Children}} Line */

/** @param {string[]} keys */
const keyList = keys => html`<span class="mono"><${KeyName} name=${keyNames({ changed: keys.length, keys })} /></span>`;

/** @param {Schema<'Rollout'>} rollout */
function progressOf(rollout) {
  const { outcome, at, active, step, steps = [] } = rollout;
  if (rollout.state === 'paused' && isScheduled(rollout)) return t('rollout.event.held');
  // The outcome describes the moment of the pause, and an instance may have connected since.
  if (rollout.lacksInstances) return t('rollout.needsInstance');
  if (outcome?.cause) return html`<${RolloutCause} event=${outcome} />`;
  if (isScheduled(rollout)) return at ? formatZonedTime(Date.parse(at)) : t('rollout.queued');
  return active && step > 0 && t('rollout.step', { n: step, all: steps.length });
}

/** @param {Warning} warning */
function warningText({ kind, message }) {
  const key = `warning.${kind}`;
  return html`<span><strong>${t(key) === key ? t('warning.other') : t(key)}</strong>${' '}
    <span lang="en">${withoutCliAdvice(message)}</span></span>`;
}

/** @param {Item} item @return {Line} */
function lineOf(item) {
  switch (item.kind) {
    case 'crash': {
      const { namespace, release, keys } = item.crash;
      return {
        icon: 'error',
        href: `${link('config', namespace)}?tab=releases&release=${release}`,
        name: namespace,
        details: html`${keyList(keys)}<${CrashNotice} crash=${item.crash} />`,
      };
    }
    case 'rollout': {
      const { rollout } = item;
      return {
        icon: isScheduled(rollout) ? 'wait' : 'gray',
        href: link('config', rollout.namespace),
        name: `${rollout.namespace}: ${rolloutName({ steps: [], ...rollout })}`,
        details: html`<${RolloutState} rollout=${rollout} />${keyList(rollout.keys.map(one => one.key))}
          <span>${progressOf(rollout)}</span>`,
      };
    }
    case 'rejected': {
      const { namespace, key, instances } = item.rejected;
      return {
        icon: 'refused',
        href: `${link('config', namespace, key)}?tab=delivery`,
        name: `${namespace}/${key}`,
        details: html`<span>${t('home.rejected', { n: formatNumber(instances) })}</span>`,
      };
    }
    case 'review': {
      const { namespace, author, drafts, comment } = item.review;
      return {
        icon: 'review',
        href: `${link('config', namespace)}?tab=drafts`,
        name: t('home.review', { ns: namespace, author, n: drafts }),
        details: html`<${DraftState} draft=${item.review} />${comment && html`<span>“${comment}”</span>`}`,
      };
    }
    case 'gray': {
      const { namespace, number, keys, timeMs } = item.gray;
      return {
        icon: 'gray',
        href: link('config', namespace),
        name: `${namespace}: ${t('gray.name', { n: number })}`,
        details: html`${keyList(keys)}<${Age} ms=${timeMs} />`,
      };
    }
    case 'omitted': {
      const { namespace, count } = item;
      return {
        href: link('config', namespace),
        name: namespace,
        details: html`<span>${t('home.omitted', { n: formatNumber(count) })}</span>`,
      };
    }
    case 'members': {
      const { word, values } = item.verdict;
      return { details: t(word === 'down' ? 'home.down' : `health.${word}`, values) };
    }
    case 'deadlocks': {
      const { word, values } = item.verdict;
      const text = t(word === 'deadlocks' ? 'home.deadlocks' : 'home.possibleDeadlocks', values);
      return { details: html`<span>${text} <a href=${link('locks')}>${t('home.see')}</a></span>` };
    }
    case 'warning':
      return { details: warningText(item.warning) };
    case 'unknown':
      return { details: t('rollout.outdated', { reason: item.error.message }) };
  }
}

/** @param {Item} item */
function listItem(item) {
  const { icon = 'warning', href, name, details } = lineOf(item);
  return html`<li class=${item.tone}><${Icon} name=${icon} />
    <div>${href && html`<a href=${href}><${KeyName} name=${name} /></a>`}${details}</div></li>`;
}

/** @param {string} id @param {string} title @param {Item[]} items */
const section = (id, title, items) =>
  items.length > 0 &&
  html`<section class="panel" id=${id} aria-label=${title}>
    <h2>${title}</h2><ul class="attention">${items.map(listItem)}</ul></section>`;

export function AttentionList() {
  const items = attention.value ?? [];
  const pending = items.filter(item => !needsAttention(item));
  return [
    section('attention', t('home.attention'), items.filter(needsAttention)),
    section('in-progress', t('home.progress'), pending),
  ];
}
