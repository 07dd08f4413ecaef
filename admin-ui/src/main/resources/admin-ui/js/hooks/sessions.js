// Who is connected, for pages that name them.
import { useMemo } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from './requests.js';
import { usePermission } from './permission.js';

const POLL_S = 10;

/** The sessions by id; none for those who may not know who is connected. @return {Map<string, import('../logic/instance-names.js').Session>} */
export function useSessions() {
  const mayRead = usePermission('read', 'server').allowed;
  const { answer } = usePolled(mayRead ? api.sessions : null, POLL_S, [mayRead]);
  return useMemo(() => new Map((answer?.sessions ?? []).map(session => [session.id, session])), [answer]);
}
