package dev.anvil.runtime.setting;

import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.context.ApplicationListener;

/** Warns of misspelt variables when a service starts as a process of its own. */
public final class UnknownSettingLogger implements ApplicationListener<ApplicationContextInitializedEvent> {
    @Override
    public void onApplicationEvent(ApplicationContextInitializedEvent event) {
        for (UnknownSetting unknown : UnknownSetting.among(
                event.getApplicationContext().getEnvironment().getSystemEnvironment())) {
            LoggerFactory.getLogger(UnknownSettingLogger.class).warn("Unknown variable: {}", unknown.message());
        }
    }
}
