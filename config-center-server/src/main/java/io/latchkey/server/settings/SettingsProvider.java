package io.latchkey.server.settings;

import java.util.List;
import java.util.ServiceLoader;

/**
 * Adds the settings of an optional module to {@link Settings#ALL}. Implementations are found with {@link ServiceLoader}
 * while {@link Settings} is initialized, so their own initialization must not use that class.
 */
public interface SettingsProvider {
    List<Setting<?>> settings();
}
