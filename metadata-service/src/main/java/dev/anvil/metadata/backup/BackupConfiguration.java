package dev.anvil.metadata.backup;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
@EnableConfigurationProperties(BackupAccessSettings.class)
class BackupConfiguration {}
