package dev.anvil.standalone.service;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.core.io.Resource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;

/**
 * The metadata of the classes that Spring examines at a start. All services of the process share it, because each of
 * them examines the same classes of Spring Boot.
 *
 * <p>It is read with ASM. Spring's default on recent JVMs is the Class-File API, which the JVM spends seconds
 * compiling.
 */
public final class ClassMetadataCache extends SimpleMetadataReaderFactory {
    /** The name of the bean that Spring Boot uses if it exists, and otherwise creates. */
    static final String NAME = "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private final Map<String, MetadataReader> byClass = new ConcurrentHashMap<>();

    @Override
    public MetadataReader getMetadataReader(String className) throws IOException {
        MetadataReader known = byClass.get(className);
        return known == null ? super.getMetadataReader(className) : known;
    }

    @Override
    public MetadataReader getMetadataReader(Resource resource) throws IOException {
        MetadataReader read = super.getMetadataReader(resource);
        byClass.put(read.getClassMetadata().getClassName(), read);
        return read;
    }

    /** Makes a context that Spring Boot does not prepare use this cache. */
    public void useIn(AnnotationConfigApplicationContext context) {
        context.getBeanDefinition(AnnotationConfigUtils.CONFIGURATION_ANNOTATION_PROCESSOR_BEAN_NAME)
                .getPropertyValues()
                .add("metadataReaderFactory", this);
    }

    void clear() {
        byClass.clear();
    }
}
