package io.latchkey.testing.model;

import java.util.Set;

/**
 * The author of a change, and the checks that they were allowed to skip.
 *
 * @param approved whether the values may be delivered under review
 * @param overridden whether review or a required rollout was bypassed
 * @param waived whether the values may be delivered without a required rollout
 * @param check the requested validation level, or null
 */
record Origin(
        String author,
        Set<String> draftedBy,
        Set<String> approvedBy,
        boolean approved,
        boolean overridden,
        boolean waived,
        String check) {
    /** Returns the origin of a later request that acts on values with this origin. */
    Origin continuedBy(Origin request) {
        return new Origin(
                request.author,
                draftedBy,
                approvedBy,
                approved || request.approved,
                overridden || request.overridden,
                waived || request.waived,
                request.check == null ? check : request.check);
    }

    /** Returns the origin of a retry, which can inherit an approval, but never an override. */
    Origin retriedBy(Origin request, boolean keepsApproval) {
        return keepsApproval && !overridden
                ? new Origin("", draftedBy, approvedBy, approved, false, false, null).continuedBy(request)
                : request;
    }
}
