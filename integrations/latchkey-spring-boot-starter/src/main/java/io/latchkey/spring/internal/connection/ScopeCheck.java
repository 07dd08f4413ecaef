package io.latchkey.spring.internal.connection;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Fails the startup if an application's own client bean ignores {@code latchkey.scope}, because it would silently share
 * locks with other environments.
 */
public final class ScopeCheck implements BeanPostProcessor {
    private final String scope;

    /** @param scope empty for none */
    public ScopeCheck(String scope) {
        this.scope = scope;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!scope.isEmpty() && isOutsideScope(bean)) {
            throw new IllegalStateException(ClientOptionsMapper.SCOPE + " is '" + scope + "', so the bean '" + name
                    + "' must use that scope; call ClientOptions.Builder.scope(\"" + scope
                    + "\"), or remove the property");
        }
        return bean;
    }

    private boolean isOutsideScope(Object bean) {
        return (bean instanceof ClientOptions options && !options.hasScope(scope))
                || (bean instanceof LockClient client && !client.hasScope(scope));
    }
}
