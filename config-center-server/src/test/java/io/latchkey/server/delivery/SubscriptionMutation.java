package io.latchkey.server.delivery;

/** Mistakes that somebody might make around the feeds. Each is made on purpose, to see that a follower notices it. */
enum SubscriptionMutation {
    NONE,
    /** What was changed meanwhile is told without its oldest change. */
    HISTORY_INCOMPLETE,
    /** What was changed meanwhile is read from the newest tree, not from the one that the follower is brought to. */
    HISTORY_TOO_NEW,
    /** A server says that it has everything without asking its leader. */
    SYNCED_ALONE,
    /** Feeds do not hear that their server has missed transactions. */
    LOSS_NOT_TOLD,
    /** A transaction is played twice. */
    PLAYED_TWICE,
    /** A follower that reads slowly is sent changes that find no room. */
    ROOM_NOT_ASKED,
    /** A follower's values count as those of one moment before it has all of them. */
    HALF_SHOWN,
    /** A backup is restored, and the tree does not say so. */
    RESTORED_IN_SILENCE
}
