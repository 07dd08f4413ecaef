import { html } from '../../vendor/ui.js';
import * as api from '../api.js';
import { t } from '../i18n.js';
import { ConfirmDialog } from '../components/confirm-dialog.js';
import { toast } from '../state.js';

export async function abortGrayRelease(ns, number) {
  await api.abortGray(ns, number);
  toast(t('gray.aborted'));
}

/** Confirms aborting a gray release. */
export const AbortGrayDialog = ({ ns, number, onClose, onDone = onClose }) => html`<${ConfirmDialog} danger title=${t('gray.abort.title', { n: number })} text=${t('gray.abort.text')}
  go=${t('gray.abort')} act=${() => abortGrayRelease(ns, number)} onClose=${onClose} onDone=${onDone} />`;
