/**
 * Progressive rollouts and scheduled releases. A rollout is one gray release and one replicated {@link Rollout} record.
 * On the leader, {@link RolloutDriver} passes the delivery status through an {@link EvidenceCollector} to the pure
 * function {@link RolloutPolicy#decide}, and commits each decision as one transaction that is conditional on the record.
 * Only the code that assembles the server and its routes depends on this package.
 */
@NullMarked
package io.latchkey.server.rollout;

import org.jspecify.annotations.NullMarked;
