package dev.anvil.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassFileUpgraderTest {
    @RunsIn(Level.CI)
    @Test
    void allClassesHaveTheNewVersionAndPassTheVerifier(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("picocli.jar");
        ClassFileUpgrader.main(new String[] {jar.toString()});
        ClassFile classes = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofClassLoading(getClass().getClassLoader())));
        try (ZipFile upgraded = new ZipFile(jar.toFile())) {
            assertThat(upgraded.getEntry("picocli/CommandLine.class")).isNotNull();
            for (ZipEntry entry : Collections.list(upgraded.entries())) {
                ClassModel type = classes.parse(upgraded.getInputStream(entry).readAllBytes());
                assertThat(type.majorVersion()).isEqualTo(ClassFile.JAVA_8_VERSION);
                assertThat(classes.verify(type)).as(entry.getName()).isEmpty();
            }
        }
    }
}
