package io.latchkey.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory copy of all keys under a prefix, kept up to date by the servers. Reads never block on the network.
 *
 * <p>While the client is disconnected, the view returns the last known values and {@link #state} is {@link
 * State#STALE}. After reconnecting it catches up and notifies listeners of the changes that it missed.
 *
 * <p>The view always has one whole release. If a new value cannot be decrypted, or a getter, handle or record that the
 * application has used cannot convert it, the view keeps all previous values and reports the changes as refused. They
 * arrive together once no published value is unusable. A record constructor or factory method that blocks does not
 * endanger the session: after half a second, the client continues, and only this view's changes wait.
 *
 * <p>Only a deletion or a restored backup removes a key. If the client may no longer read one of the view's keys, or
 * the cluster has lost it, the view keeps all values and is stale; see {@link #staleCause}.
 *
 * <p>Key names are relative to the prefix. A getter with a {@code fallback} returns it if the key does not exist.
 * Thread-safe.
 */
public interface ConfigView extends AutoCloseable {

    /** Freshness of the values. */
    enum State {
        /** The initial load has not completed. */
        LOADING,
        /** Values are up to date, apart from propagation delay. */
        LIVE,
        /** The view returns the last known values; {@link ConfigView#staleCause} has the reason. */
        STALE,
        /** The view is closed; values no longer change. */
        CLOSED
    }

    /** Returns the prefix, for example {@code orders} or {@code orders/db}. */
    String prefix();

    /** Returns the current freshness of the values. */
    State state();

    /** Returns why the view is {@link State#STALE} or cannot complete its initial load, and otherwise empty. */
    Optional<StaleCause> staleCause();

    /**
     * Returns the time of the local snapshot in use, or empty once a server has sent values. While a snapshot is in
     * use, {@link #state} is {@link State#STALE}. See {@link ClientOptions.Builder#snapshotDir}.
     */
    Optional<Instant> snapshotTime();

    /** Returns the sorted keys whose values come from the {@link ClientOptions.Builder#failoverFile failover file}. */
    Set<String> overridden();

    /**
     * Blocks until the initial load completes. If no server responds in time and the client has a {@link
     * ClientOptions.Builder#snapshotDir}, the view loads the local snapshot instead. It also does so if the keys of
     * the snapshot are denied or lost.
     *
     * @param atMost the maximum time to wait
     * @return this view
     * @throws ServiceUnavailableException if the wait times out or the client is closed. A missing read permission
     *     fails the first call immediately; further calls wait for it to be granted
     * @throws ConfigFormatException if a value is unusable, such as an encrypted one without a cipher
     * @throws InterruptedException if the thread is interrupted
     */
    ConfigView ready(Duration atMost) throws InterruptedException;

    /**
     * Like {@link #ready}, but without a local snapshot it keeps waiting while the transfer makes progress.
     *
     * @param interval the wait fails after one such interval without progress
     */
    ConfigView readyUnlessStalled(Duration interval) throws InterruptedException;

    /** Returns a {@code CompletionStage} that completes on the client's executor after the initial load. */
    CompletionStage<Void> readyAsync();

    /**
     * Returns a key's value, or empty if the key does not exist. The value is decoded as UTF-8, or as UTF-16 if it
     * starts with a byte order mark. A single line loses the line breaks at its end.
     *
     * @throws ConfigFormatException if the value is not text
     */
    Optional<String> get(String key);

    /**
     * Returns a key's value with its version, or empty if the key does not exist.
     *
     * @throws ConfigFormatException if the value is not text
     */
    Optional<ConfigEntry> entry(String key);

    /** Returns a key's raw bytes as published, or empty if the key does not exist. */
    Optional<byte[]> getBytes(String key);

    /**
     * Returns a consistent copy of all text values, sorted by key. Values that are not text, such as files in ISO
     * 8859-1 or GBK, are omitted and logged once; read them with {@link #getBytes}.
     */
    Map<String, String> snapshot();

    /** Returns a sorted copy of all keys, including keys whose values are not text. */
    Set<String> keys();

    /**
     * Returns a key's value converted to {@code type}. From then on, the view refuses a release in which the key
     * cannot be converted to that type.
     *
     * @param type String, Integer, Long, Double, Boolean, Duration, {@link ByteSize}, Path, URI, an enum, or a class
     *     with a static {@code of}, {@code valueOf} or {@code parse} method that accepts text, such as LocalDate
     * @param fallback the result if the key does not exist; may be null
     * @throws ConfigFormatException if the value is invalid when it is first read, unless the view has {@link ViewOptions#withLastGood}
     */
    <T extends @Nullable Object> T get(String key, Class<T> type, T fallback);

    /** Returns a key's value as a string. */
    default String getString(String key, String fallback) {
        return get(key, String.class, fallback);
    }

    /** Returns a key's value as a 32-bit integer. */
    default int getInt(String key, int fallback) {
        return get(key, Integer.class, fallback);
    }

    /** Returns a key's value as a 64-bit integer. */
    default long getLong(String key, long fallback) {
        return get(key, Long.class, fallback);
    }

    /** Returns a key's value as a floating-point number. */
    default double getDouble(String key, double fallback) {
        return get(key, Double.class, fallback);
    }

    /** Returns a key's value as a boolean: {@code true} or {@code false}, ignoring case. */
    default boolean getBoolean(String key, boolean fallback) {
        return get(key, Boolean.class, fallback);
    }

    /**
     * Returns a key's value as a duration: {@code 250ms}, {@code 2s}, {@code 5m}, {@code 1h}, {@code 7d}, or ISO 8601
     * ({@code PT1M30S}).
     */
    default Duration getDuration(String key, Duration fallback) {
        return get(key, Duration.class, fallback);
    }

    /** Returns a key's value as an enum constant, ignoring case. */
    default <E extends Enum<E>> E getEnum(String key, E fallback) {
        return get(key, fallback.getDeclaringClass(), fallback);
    }

    /**
     * Returns a key's value as a size: {@code 512} (bytes), {@code 64KB}, {@code 10MB} or {@code 2GB}. One KB is 1,024
     * bytes.
     */
    default ByteSize getSize(String key, ByteSize fallback) {
        return get(key, ByteSize.class, fallback);
    }

    /** Returns a comma-separated value, such as {@code a, b}, as a list. An empty value is an empty list. */
    default List<String> getList(String key, List<String> fallback) {
        return getList(key, String.class, fallback);
    }

    /** Returns a comma-separated value as a list, converting each element like {@link #get(String, Class, Object)}. */
    <E> List<E> getList(String key, Class<E> type, List<E> fallback);

    /**
     * Returns a live handle to a key's value, converted like {@link #get(String, Class, Object)}.
     *
     * @throws ConfigFormatException if the current value is invalid
     */
    <T extends @Nullable Object> ConfigValue<T> value(String key, Class<T> type, T fallback);

    /**
     * Returns a key's value as a document, with live handles to its entries:
     *
     * <pre>{@code
     * ConfigValue<Integer> max = orders.value("app.yaml").at("db.pool.max", int.class, 20);
     * }</pre>
     *
     * <p>YAML scalars keep their text and are converted only to the requested type: {@code 020} is 20 as an integer,
     * and {@code NO} and {@code 1.10} are unchanged as strings. Spring Boot reads them as 16, false and 1.1; quoted
     * values are the same for both.
     *
     * @param key a key ending in {@code .properties}, {@code .yaml}, {@code .yml} or {@code .json}; YAML and JSON
     *     require {@code org.yaml:snakeyaml}
     * @throws ConfigFormatException if the current value cannot be parsed
     * @throws IllegalArgumentException if the key has another extension
     * @throws IllegalStateException if SnakeYAML is required and not on the class path
     */
    ConfigDocument value(String key);

    /**
     * Binds the keys under a prefix to a live record. The record is replaced atomically, including when one release
     * changes several keys:
     *
     * <pre>{@code
     * record Pool(@ConfigDefault("20") int maxSize, @ConfigDefault("2s") Duration timeout, List<String> hosts) {}
     *
     * ConfigValue<Pool> pool = orders.bind("pool", Pool.class);
     * pool.get().maxSize();                                // the key pool.max-size
     * }</pre>
     *
     * <p>A component can be any type that {@link #get(String, Class, Object)} supports, another record, or a {@code
     * List}, {@code Set}, {@code Map} or {@code Optional} of these. If its key does not exist, a component gets its
     * {@link ConfigDefault} or the value from the record's no-argument constructor. Otherwise {@code Optional} and
     * collections are empty, a component with an annotation named {@code Nullable} is null, and any other component
     * fails the binding.
     *
     * <p>In key names, {@code .} and {@code /} separate levels. Case, {@code -} and {@code _} are ignored: {@code
     * maxSize} matches {@code max-size}, {@code max_size} and {@code maxSize}, but not {@code max.size}.
     *
     * <p>If new values cannot be bound, or the constructor throws, the view refuses the release. The failure is logged
     * once, without the values.
     *
     * @param prefix for example {@code pool}, or the empty string for all keys of the view
     * @throws ConfigFormatException if the current values cannot be bound
     * @throws IllegalArgumentException if the record has a component of an unsupported type
     */
    <T> ConfigValue<T> bind(String prefix, Class<T> type);

    /**
     * Reports that the application rejects the current value of a key and continues with another value. Non-blocking.
     *
     * <p>The report lasts until the value changes, or until {@link #accept}, {@link #markUnconfirmed} or {@link
     * #markUnread} replaces it. Until then, the local snapshot keeps the previous release. Values that cannot be converted, and changes for which a listener throws, are reported
     * automatically.
     *
     * @param reason shown to publishers, so it must not contain the value
     */
    default void refuse(String key, String reason) {
        refuse(key, WhyUnused.REFUSED.because(reason));
    }

    /**
     * Like {@link #refuse(String, String)}, but the kind of the reason determines the delivery status: {@code refused},
     * {@code overridden} or {@code restart}.
     */
    void refuse(String key, UnusedReason reason);

    /**
     * Reports that the application has the current value of a key, but may still use something built from the previous
     * value. The delivery status is {@code unconfirmed}: {@code latchkey put --wait} succeeds with a warning, and fails
     * with {@code --strict}. Call {@link #accept} to confirm the value.
     *
     * <p>Non-blocking. Replaces an earlier report, and lasts as long as one from {@link #refuse}.
     *
     * @param reason shown to publishers, so it must not contain the value
     */
    void markUnconfirmed(String key, String reason);

    /**
     * Warns publishers that the application has never read the given key, which usually indicates a typo. The delivery
     * status remains {@code applied}.
     *
     * <p>Non-blocking. Replaces an earlier report, and lasts as long as one from {@link #refuse}.
     *
     * @param reason shown to publishers, so it must not contain the value
     */
    void markUnread(String key, String reason);

    /**
     * Withdraws a report made with {@link #refuse}, {@link #markUnconfirmed} or {@link #markUnread}. Non-blocking and
     * idempotent.
     */
    void accept(String key);

    /** Returns the zxid of the last transaction that this view reflects, or 0 if it is unknown. */
    long zxid();

    /** Returns the keys whose current values are not in use, with the reasons. */
    Map<String, UnusedReason> unused();

    /** Like {@link #unused}, with only the text of each reason. */
    default Map<String, String> refused() {
        Map<String, String> texts = new TreeMap<>();
        unused().forEach((key, reason) -> texts.put(key, reason.text()));
        return texts;
    }

    /** Returns the keys whose current values come from a gray release or a rollout. Omits keys that one has deleted. */
    Set<String> grayKeys();

    /** Returns whether a gray release or a rollout currently sets or deletes any key for this instance. */
    boolean hasGrayChanges();

    /**
     * Reports that the application has become unhealthy, which rolls back a rollout that has selected this instance.
     * Non-blocking.
     *
     * <p>The report rejects all gray values and deletions until their gray release ends. It has no effect if there are
     * none, so it is safe to call on every failure of a health check.
     *
     * @param reason shown to publishers, so it must not contain a value
     */
    void reportUnhealthy(String reason);

    /**
     * Reports that the instance is out of service, for example since an earlier rollout. Until {@link #reportReady}, its
     * gray values are {@code unconfirmed}, so it neither passes nor fails a step of a rollout. Non-blocking.
     *
     * @param reason shown to publishers, so it must not contain a value
     */
    void reportNotReady(String reason);

    /** Withdraws a report made with {@link #reportNotReady}. Non-blocking and idempotent. */
    void reportReady();

    /**
     * Reads from a server the value that instances outside a gray release have. Placeholders are not resolved.
     *
     * @return a CompletionStage with the text, which is empty if the key does not exist or is not text. It fails with
     *     {@link ServiceUnavailableException} if the read is denied or exceeds the request timeout
     */
    CompletionStage<Optional<String>> readPublished(String key);

    /** Returns the keys reported with {@link #markUnconfirmed}, with the reasons. */
    Map<String, String> unconfirmed();

    /**
     * Registers a listener for changes after the initial load. Changes arrive in order, but rapid changes to one key
     * may be coalesced. Listeners run one at a time on the client's executor. If a listener blocks for 10 to 20
     * seconds, it is logged and the other listeners stop waiting for it.
     *
     * @return the registration; close it to remove the listener
     */
    Registration onChange(ConfigListener listener);

    /**
     * Registers a listener like {@link #onChange(ConfigListener)}, but calls it, one change at a time, on {@code
     * executor}.
     */
    Registration onChange(ConfigListener listener, Executor executor);

    /**
     * Stops updating the view. The last values remain readable. Non-blocking and idempotent. The last change is written
     * to the local snapshot, if there is one; closing the client waits for that.
     */
    @Override
    void close();
}
