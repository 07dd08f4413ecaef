package io.latchkey.spring.internal.beans;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.latchkey.spring.internal.environment.PropertyChanges;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A {@link DataSource} with the properties beans that configure it. Its address cannot change while it runs, and
 * credentials belong to an address, so new credentials are held back while a new address waits for a restart.
 */
final class ConnectionPoolTarget implements RefreshTarget, PropertiesBeanTarget.SlotPolicy {
    private static final boolean HIKARI_PRESENT =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", ConnectionPoolTarget.class.getClassLoader());

    private static final String USERNAME = "username";
    private static final String PASSWORD = "password";
    private static final Set<String> CREDENTIALS = Set.of(USERNAME, "user", PASSWORD);
    private static final Set<String> ADDRESS =
            Set.of("url", "jdbcurl", "jndiname", "datasourceproperties", "datasourcejndi");

    private final BeanRecord record;

    /** The pool itself, if it is a {@code @ConfigurationProperties} bean. */
    private final @Nullable PropertiesBeanTarget own;

    /** Spring Boot's {@code DataSourceProperties} beans that the pool depends on. */
    private final List<PropertiesBeanTarget> settings;

    private final @Nullable Hikari hikari;

    /** The member of {@link #settings} from which the pool got its address and credentials. */
    private final @Nullable PropertiesBeanTarget origin;

    ConnectionPoolTarget(
            BeanRecord record,
            DataSource pool,
            @Nullable PropertiesBeanTarget own,
            List<PropertiesBeanTarget> settings) {
        this.record = record;
        this.own = own;
        this.settings = settings;
        this.hikari = HIKARI_PRESENT ? Hikari.of(pool) : null;
        this.origin = settings.stream().filter(this::isOrigin).findFirst().orElse(null);
        settings.forEach(each -> each.policies.add(this));
        if (own != null) {
            own.policies.add(this);
        }
    }

    /** The class is in a different package in Spring Boot 3 and 4, so it is recognized by its methods. */
    static boolean isDataSourceProperties(Object bean) {
        return ClassUtils.hasMethod(bean.getClass(), "determinePassword")
                && ClassUtils.hasMethod(bean.getClass(), "determineUsername")
                && ClassUtils.hasMethod(bean.getClass(), "determineUrl");
    }

    private static @Nullable String determine(PropertiesBeanTarget settings, String what) {
        Method method = ClassUtils.getMethod(settings.bean.getClass(), "determine" + what);
        return (String) ReflectionUtils.invokeMethod(method, settings.bean);
    }

    private boolean isOrigin(PropertiesBeanTarget candidate) {
        try {
            return hikari != null
                    && Objects.equals(hikari.pool.getJdbcUrl(), determine(candidate, "Url"))
                    && isCopied(USERNAME, hikari.pool.getUsername(), determine(candidate, "Username"))
                    && isCopied(PASSWORD, hikari.pool.getPassword(), determine(candidate, "Password"));
        } catch (RuntimeException e) {
            return false; // These settings have no URL, so the pool was not built from them.
        }
    }

    private boolean isCopied(String credential, @Nullable String actual, @Nullable String configured) {
        PropertySlot slot = own == null ? null : own.slot(credential);
        return Objects.equals(slot == null ? actual : slot.unbound, configured);
    }

    private static String nameOf(PropertySlot slot) {
        return slot.name.getLastElement(Form.UNIFORM);
    }

    @Override
    public @Nullable String blocker(PropertiesBeanTarget bean, PropertySlot slot, ReconciliationRound round) {
        if (CREDENTIALS.contains(nameOf(slot))) {
            return isAddressWaiting(round)
                    ? "the address of pool '" + record.name + "' has also changed, so it keeps its credentials"
                    : null;
        }
        boolean fixed = ADDRESS.contains(nameOf(slot))
                || (hikari != null && bean.equals(own) && hikari.isRunning() && !Hikari.isAdjustable(slot));
        return fixed ? "pool '" + record.name + "' cannot change it while running" : null;
    }

    /** A pool's own reads during creation, such as a {@code @Value} parameter, may also have supplied its address. */
    private boolean isAddressWaiting(ReconciliationRound round) {
        PropertyChanges changes = round.since(record.snapshot());
        return !changes.affecting(record.direct).isEmpty()
                || record.expressions.stream()
                        .anyMatch(each -> !changes.affecting(each.lookups()).isEmpty())
                || (own != null && hasNewAddress(own, changes))
                || settings.stream().anyMatch(each -> hasNewAddress(each, changes));
    }

    private static boolean hasNewAddress(PropertiesBeanTarget bean, PropertyChanges changes) {
        return bean.slots().stream()
                .anyMatch(slot ->
                        ADDRESS.contains(nameOf(slot)) && !slot.inputs(changes).isEmpty());
    }

    @Override
    public boolean confirms(PropertiesBeanTarget bean, PropertySlot slot) {
        return hikari != null && (bean.equals(own) || (bean.equals(origin) && CREDENTIALS.contains(nameOf(slot))));
    }

    @Override
    public void prepare(ReconciliationRound round) {
        if (hikari != null) {
            round.write(() -> {
                if (origin != null && !isSetOnPool(USERNAME, round)) {
                    hikari.pool.setUsername(determine(origin, "Username"));
                }
                if (origin != null && !isSetOnPool(PASSWORD, round)) {
                    hikari.pool.setPassword(determine(origin, "Password"));
                }
                hikari.evictIfCredentialsChanged();
            });
        }
    }

    /** Returns whether a property of the pool itself, such as {@code spring.datasource.hikari.password}, applies. */
    private boolean isSetOnPool(String credential, ReconciliationRound round) {
        if (own == null) {
            return false;
        }
        PropertySlot slot = own.slot(credential);
        ConfigurationPropertyName name = own.prefix.append(credential);
        return (slot != null && slot.blocked != null) || round.isDefinedAtOrUnder(name);
    }

    /** Isolates the optional HikariCP dependency. */
    private static final class Hikari {
        final HikariDataSource pool;
        private List<@Nullable String> credentials;

        private Hikari(HikariDataSource pool) {
            this.pool = pool;
            this.credentials = Arrays.asList(pool.getUsername(), pool.getPassword());
        }

        static @Nullable Hikari of(DataSource source) {
            try {
                return source.isWrapperFor(HikariDataSource.class)
                        ? new Hikari(source.unwrap(HikariDataSource.class))
                        : null;
            } catch (SQLException | RuntimeException e) {
                return null; // It cannot be unwrapped, so it is treated like any other pool.
            }
        }

        boolean isRunning() {
            return pool.getHikariPoolMXBean() != null;
        }

        /** HikariCP declares the settings that can change at run time in its management interface. */
        static boolean isAdjustable(PropertySlot slot) {
            Method setter = slot.property.setter();
            return setter != null
                    && ClassUtils.hasMethod(HikariConfigMXBean.class, setter.getName(), setter.getParameterTypes());
        }

        /** Connections with the old credentials are closed as soon as they are idle. */
        void evictIfCredentialsChanged() {
            List<@Nullable String> now = Arrays.asList(pool.getUsername(), pool.getPassword());
            HikariPoolMXBean running = pool.getHikariPoolMXBean();
            if (running != null && !now.equals(credentials)) {
                running.softEvictConnections();
            }
            credentials = now;
        }
    }
}
