package io.latchkey.server.http.admin;

import io.latchkey.server.audit.AuditRecord;
import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.zab.tree.DataTree;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tokens whose secrets the holder of a login may have obtained by rotating them. Only the audit log records
 * who rotated a token. Not thread-safe, and must not run on an event loop.
 */
final class RotatedTokens {
    private final DataTree tree;
    private final TokenLineage lineage;
    private final List<Token> rotated;
    private @Nullable Map<String, List<AuditRecord>> rotationsByTarget;

    RotatedTokens(DataTree tree, AccessPolicy policy, TokenLineage lineage) {
        this.tree = tree;
        this.lineage = lineage;
        this.rotated = policy.tokens().stream()
                .filter(token -> !token.ended() && token.rotatedMs() != 0)
                .toList();
    }

    /**
     * Returns the valid tokens that outlive a login and that its user rotated during its lifetime, directly or with a
     * token created during it. A token whose audit records have been evicted is included.
     *
     * @param login a personal token; for any other token, the result is empty
     */
    List<Token> during(Token login) {
        if (login.user().isEmpty()) {
            return List.of();
        }
        Set<Token> endWithLogin = lineage.withDescendants(List.of(login));
        Set<String> principals = new HashSet<>(Set.of(login.user()));
        lineage.createdDuring(login)
                .forEach(token -> principals.add(Identity.token(token.id()).toString()));
        long endMs = login.ended() ? login.expiresMs() : Long.MAX_VALUE;
        return rotated.stream()
                .filter(token -> token.rotatedMs() >= login.madeMs() && !endWithLogin.contains(token))
                .filter(token -> rotations(token).isEmpty()
                        || rotations(token).stream()
                                .anyMatch(record -> principals.contains(record.principal())
                                        && record.timeMs() >= login.madeMs()
                                        && record.timeMs() <= endMs))
                .toList();
    }

    private List<AuditRecord> rotations(Token token) {
        if (rotationsByTarget == null) {
            rotationsByTarget = AuditTrail.newest(tree, RotatedTokens::isRotation, Integer.MAX_VALUE).stream()
                    .collect(Collectors.groupingBy(AuditRecord::target));
        }
        return rotationsByTarget.getOrDefault(Identity.token(token.id()).toString(), List.of());
    }

    private static boolean isRotation(AuditRecord record) {
        return record.action().equals("rotate");
    }
}
