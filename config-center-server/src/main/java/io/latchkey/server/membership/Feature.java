package io.latchkey.server.membership;

/**
 * A feature that changes stored data or its rules, and is therefore available only when every member supports it. To add
 * one, give it a level above that of the last release. Released levels never change.
 */
public enum Feature {
    /** Older servers would expose password hashes and accept unauthenticated writes. */
    USERS(1, "creating users"),
    /** Older servers ignore reviews, or accept one approval where two are required. */
    REVIEWS(2, "reviewing drafts"),
    /** Older leaders evict deleted keys that an undo still needs. */
    UNDO_RETENTION(3, "retaining deleted keys for undo"),
    /** Older servers do not serve such a gray release, and would publish such a draft to all instances. */
    INSTANCE_TARGETING(4, "selecting instances by name"),
    /** Older servers neither restrict access to the records by namespace nor account for their memory. */
    GRAY_HISTORY(4, "recording the history of gray releases"),
    /** Older leaders neither record nor deliver events. */
    WEBHOOKS(4, "adding webhooks"),
    /** An older leader does not advance or roll back a rollout. */
    ROLLOUTS(4, "starting a rollout or scheduling a release"),
    /** Older servers cannot load such paths, and cannot journal or receive such transactions. */
    LARGE_ZNODES(4, "storing a path above 4096 characters or a znode above 1 MiB"),
    /** Older servers derive a draft's version from its znode, and would show reviewers another number. */
    DRAFT_VERSIONS(5, "numbering drafts without reuse"),
    /** Older servers would let a disconnected client keep the keys of a purged namespace. */
    NAMESPACE_PURGE(5, "purging deleted namespaces completely"),
    /** Older servers ignore the applications that a rollout excludes, and its rules for one application. */
    APPLICATION_RULES(5, "excluding applications from a rollout"),
    /** Older leaders neither record nor deliver the events of such a webhook. */
    WEBHOOK_FORMATS(5, "adding a webhook with a format or an authorization header"),
    /** Older servers would publish directly where a rollout is required, and cannot read gates or repeated steps. */
    ROLLOUT_POLICIES(5, "using a rollout policy, a gate or a repeated step"),
    /** An older leader would cancel a key's later schedules when it publishes the first. */
    KEY_SCHEDULES(5, "scheduling several changes to one key"),
    /** Older servers would show a declined draft as waiting for review. */
    DRAFT_DECLINES(5, "declining a draft"),
    /** Older servers renew a session without checking its credential. */
    SESSION_BINDING(5, "binding sessions to credentials"),
    /** Older servers grant nothing for these roles. */
    SCOPE_ROLES(6, "assigning a scope: or reader: role"),
    /** Older servers would show such a rollout as healthy, and an older leader would wait for evidence again. */
    UNVERIFIED_ROLLOUTS(6, "allowing unverified rollouts"),
    /** An older server would not find the entry of a campaign that is retried there, and would queue it twice. */
    RANKED_CAMPAIGNS(6, "making Curator's latches wait for HTTP candidates"),
    /** Older servers would publish directly to an overlay. */
    ROLLOUT_OVERLAYS(6, "requiring rollouts in overlay namespaces"),
    /** Older servers reject a change that is conditional on a claim. */
    KEY_CLAIMS(6, "claiming keys"),
    /** Older servers neither restrict access to descriptions by key nor account for their memory. */
    KEY_DESCRIPTIONS(6, "describing keys"),
    /** Older servers reject a previous secret during its overlap, and do not end its sessions afterwards. */
    TOKEN_ROTATION(6, "rotating an access token"),
    /** Older servers grant nothing for this rule. */
    BACKUP_RULE(6, "granting the backup permission"),
    /** An older leader grants the lock again before the minimum hold has elapsed. */
    MIN_HOLD(6, "a minimum hold");

    /** The level that this release supports. */
    public static final int SUPPORTED_LEVEL = TOKEN_ROTATION.level;

    public final int level;
    final String description;

    Feature(int level, String description) {
        this.level = level;
        this.description = description;
    }
}
