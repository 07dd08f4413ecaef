// Session lookup for pages that display client names.
import { useMemo } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePermission } from './permission.js';
import { usePolled } from './requests.js';

const POLL_S = 10;

/** Returns the sessions by ID. The map is empty if the user may not view them. @return {Map<string, import('../logic/instance-names.js').Session>} */
export function useSessions() {
  const mayRead = usePermission('read', 'server').allowed;
  const { answer } = usePolled(mayRead ? api.sessions : null, POLL_S, [mayRead]);
  return useMemo(() => new Map((answer?.sessions ?? []).map(session => [session.id, session])), [answer]);
}
