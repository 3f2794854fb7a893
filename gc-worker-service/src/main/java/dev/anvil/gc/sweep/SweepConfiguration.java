package dev.anvil.gc.sweep;

import dev.anvil.runtime.background.BackgroundTask;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SweepSettings.class)
class SweepConfiguration {
    @Bean
    BackgroundTask sweepTask(GarbageSweep sweep, SweepSettings settings, DriveAssignment drives, InstantSource clock) {
        RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
        SweepScheduler schedule = new SweepScheduler(sweep, drives, settings.every(), clock, random);
        return new BackgroundTask("sweeps", () -> {
            schedule.sweepDueDrives();
            return schedule.pause();
        });
    }
}
