// Loads what a confirmation depends on, and submits it. Each write is conditional on the displayed versions.
import { useMemo, useState } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled, useSubmit } from '../hooks/requests.js';
import { formatNumber, t } from '../i18n.js';
import { awaitSignIn, me } from '../identity.js';
import { affectedWork, hasUnseen } from '../logic/affected-work.js';
import { decide, policyOf, routeOf } from '../logic/confirmation.js';
import { ABSENT } from '../logic/draft.js';
import { author, toast } from '../state.js';
import { stepsTo } from './change.js';
import { remoteClusters } from './namespaces.js';
import { useRecipients } from './recipients.js';
import { usePlanPreview } from './rollout-plan.js';
import { publish, saveDrafts } from './submit-change.js';
import { useFindings } from './validation.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Form } from '../logic/confirmation.js' */
/** @import { Step } from '../logic/plan.js' */
/** @import { Change } from './change.js' */
/** @import { Result } from './submit-change.js' */

/** Pending work is checked again on submission, so the dialog need not change while the user reads it. */
const RELOAD_S = 3600;

/** @param {string} ns @return {Promise<{drafts: Schema<'Draft'>[], rollouts: Schema<'Rollout'>[]}>} */
async function loadPending(ns) {
  const [{ drafts }, rollouts] = await Promise.all([
    api.drafts(ns).catch(api.orIfAbsent({ drafts: [] })),
    // The full list can be an audited read, but a remote cluster offers no other.
    ns.includes('/') ? api.rollouts(ns) : api.attention(ns).then(answer => answer.rollouts),
  ]);
  return { drafts, rollouts };
}

/** @param {string} ns */
async function loadNamespace(ns) {
  const [settings, pending] = await Promise.all([api.settings(ns).catch(api.orIfAbsent({})), loadPending(ns)]);
  return { policy: policyOf(settings), ...pending };
}

/** Returns the name under which the namespace's cluster records the user's changes. @param {string} ns */
function userIn(ns) {
  const remote = remoteClusters.value.find(cluster => ns.startsWith(`${cluster.name}/`));
  /** @type {{name?: string|null}|null|undefined} */
  const identity = remote ? remote.identity : me.value;
  return identity?.name || author.value;
}

/** The result for values that the server already has, as after a lost response. @param {Step[]} steps @return {Result} */
function earlierResult(steps) {
  const changes = steps
    .flatMap(step => step.before ?? [])
    .sort((a, b) => Number(BigInt(b.zxid ?? 0) - BigInt(a.zxid ?? 0)));
  return { ...changes[0], changes };
}

/** @param {Change} change @param {(result: Result|null) => void} onResult receives null if there is no outcome to show */
export function useConfirmation(change, onResult) {
  const { ns, restore, stored, endsRollouts } = change;
  const [steps, setSteps] = useState(change.steps);
  const [left, setLeft] = useState(/** @type {string[]} */ ([]));
  const [form, setForm] = useState(change.form ?? {});
  const [override, setOverride] = useState(false);
  const [canaryRefused, setCanaryRefused] = useState(false);
  const [storedCount, setStoredCount] = useState(0);
  // Both the user and the browser resend a request whose response was lost.
  const [attempt] = useState(() => crypto.getRandomValues(new Uint32Array(4)).join('-'));
  /** @param {Form} part */
  const update = part => {
    setForm({ ...form, ...part });
    change.onForm?.({ ...form, ...part });
  };
  /** @param {Step[]} edited */
  const replaceSteps = edited => setSteps(old => old.map(step => edited.find(one => one.key === step.key) ?? step));
  const differing = useMemo(() => steps.filter(step => step.kind !== 'same'), [steps]);
  const chosen = useMemo(() => differing.filter(step => !left.includes(step.key)), [differing, left]);
  const keys = chosen.map(step => step.key);

  const { answer: namespace, error: loadError, refresh } = usePolled(() => loadNamespace(ns), RELOAD_S);
  const policy = namespace?.policy ?? null;
  const situation = { steps: chosen, restores: Boolean(restore), stored, policy, form, override };
  const route = routeOf(situation);
  const { first, plan } = route;
  const recipients = useRecipients(ns, keys, { audience: first, except: stored?.gray });
  const preview = usePlanPreview(ns, keys, plan, override);
  const validation = useFindings(ns, differing);
  const findings = validation.findings.filter(finding => keys.includes(finding.key));
  const decision = decide(situation, {
    loaded: validation.known && recipients.ready,
    rejected: validation.enforced && findings.length > 0,
    startable: preview.ready,
  });
  const { action } = decision;
  const intent = { action, keys, user: userIn(ns), stored, saved: form.saved, endsRollouts };
  const { replaced, fromDraft, splits, warnings } = affectedWork(namespace ?? { drafts: [], rollouts: [] }, intent);

  /** @param {boolean} asDraft @return {Promise<Result>} */
  const write = async asDraft => {
    const signed = { author: author.value, comment: form.comment ?? '', ...(override && { override }) };
    if (stored) return stored.send(signed, chosen, plan);
    // Under review, the server never publishes a part of a request.
    const direct = !fromDraft || (splits && policy?.review);
    if (!asDraft && direct)
      return restore ? restore(signed, chosen) : publish(ns, signed, chosen, { first, plan, attempt });
    const saved = await saveDrafts(ns, signed, chosen, { first, plan, replaced }).finally(refresh);
    if (asDraft) return saved;
    // The server publishes and removes a draft in one transaction, which is why the edits were saved to it.
    const [{ key, version }] = saved.drafts;
    update({ saved: saved.drafts[0] });
    return api.publishRelease(ns, { ...signed, drafts: [{ key, version }], rollout: false });
  };

  /** Shows the current versions after a conflict. Rethrows it if they do not explain it. @param {unknown} conflict */
  const rebase = async conflict => {
    const current = await stepsTo(
      ns,
      steps.map(step => [step.key, step.after, step.base ?? step.before?.version ?? 0]),
    );
    const sent = current.filter(step => keys.includes(step.key));
    if (sent.every(step => step.kind === 'same')) return earlierResult(sent);
    if (current.every((step, i) => step.before?.version === steps[i].before?.version)) throw conflict;
    if (change.onConflict) change.onConflict(current[0].before ?? ABSENT);
    else setSteps(current.map((step, i) => ({ ...step, late: step.late || steps[i].late })));
    refresh();
    return null;
  };

  /** Returns null if the dialog has something new to confirm. @param {SubmitEvent} event */
  const send = async event => {
    const asDraft = action === 'propose' || event.submitter?.getAttribute('name') === 'draft';
    const pending = await loadPending(ns);
    // Another user may have signed in, in another tab or while the read was waiting.
    if (me.value?.name) await awaitSignIn();
    if (hasUnseen(affectedWork(pending, intent).warnings, warnings)) {
      refresh();
      return null;
    }
    const result = await write(asDraft).catch((/** @type {Error & {storedBefore?: number}} */ e) => {
      setStoredCount(count => count + (e.storedBefore ?? 0));
      if (api.isRefusedByCanary(e)) setCanaryRefused(true);
      if (!api.isVersionConflict(e) || (stored && !stored.conditional)) throw e;
      return rebase(e);
    });
    if (result) change.onDone?.(result, keys);
    return result;
  };

  /** Returns the message that replaces the outcome if no instance receives anything. @param {Result} result */
  const summaryOf = result => {
    if (result.rollout || result.gray) return null;
    if (action === 'approve') return 'drafts.done.approve';
    if (result.drafts) return policy?.review ? 'carry.proposed' : 'carry.drafted';
    return !result.zxid || (recipients.known && !recipients.subscribers.length) ? 'carry.done' : null;
  };

  const { submit, busy, error } = useSubmit(send, (/** @type {Result|null} */ result) => {
    if (!result) return;
    const summary = summaryOf(result);
    if (summary) toast(t(summary, { n: formatNumber(keys.length), to: ns }));
    onResult(summary ? null : result);
  });

  return {
    steps,
    differing,
    chosen,
    replaceSteps,
    left,
    setLeft,
    form,
    update,
    override,
    setOverride,
    canaryRefused,
    storedCount,
    policy,
    route,
    recipients,
    preview,
    findings,
    decision,
    warnings,
    submit,
    busy,
    error: error ?? loadError,
  };
}
